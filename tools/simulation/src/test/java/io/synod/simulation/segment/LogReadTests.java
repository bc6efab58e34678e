package io.synod.simulation.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.learner.output.Delivered;
import io.synod.node.learner.record.LogRecords;
import io.synod.node.learner.record.RecordWindow;
import io.synod.node.learner.segment.LogChange;
import io.synod.node.learner.segment.LogTable;
import io.synod.node.learner.segment.SegmentedLog;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.protocol.LogId;
import io.synod.simulation.disk.SimulatedFileSystem;
import io.synod.simulation.store.MarkedBatches;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What reads cost, and what becomes of a sector that the disk cannot read. */
class LogReadTests {

    private static final int RECORDS = 300;

    private final SimulatedFileSystem disk = new SimulatedFileSystem();
    private final ModelledLog log = new ModelledLog(disk.getPath("/volume"), 1 << 20);

    LogReadTests() throws IOException {}

    /** Makes one full segment whose table has three chunks. */
    private StoredFile fullSegment() throws IOException {
        for (int done = 0; done < RECORDS; done += 50) {
            log.append(50);
        }
        log.changes().inLog(8).append(1).commit();
        return new StoredFile(log.segments().getFirst());
    }

    private void requireRecord(long instance) throws IOException {
        assertThat(log.table.read(instance)).isEqualTo(LogRecords.record(log.model.kept(instance)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"written", "copied", "checked", "opened"})
    void t22APartCostsOneReadOfItsChunk(String before) throws IOException, InterruptedException {
        var _ = fullSegment();
        switch (before) {
            case "copied" -> assertThat(log.copy(1)).isDirectory();
            case "checked" -> log.requireWhole();
            case "opened" -> log.open();
            default -> {}
        }
        long sinceBytes = disk.bytesRead();
        for (long instance : List.of(2L, 140L, 296L)) {
            requireRecord(instance);
        }
        assertThat(disk.bytesRead() - sinceBytes).as("three records and the table").isLessThan(8_000);

        for (long instance : List.of(290L, 8L, 146L, 14L)) {
            int length = LogRecords.length(log.model.kept(instance));
            long reads = disk.reads();
            long bytes = disk.bytesRead();

            assertThat(log.table.readPart(instance, length - 1_000, 24)).hasSize(24);

            assertThat(disk.reads() - reads).isOne();
            assertThat(disk.bytesRead() - bytes).isEqualTo(StoredFile.CHUNK_BYTES + Integer.BYTES);
        }
    }

    @Test
    void consecutiveRecordsShareTheirReadsAndOthersCostOnlyTheirOwnBytes() throws IOException {
        StoredFile file = fullSegment();
        long reads = disk.reads();
        for (long instance = 1; instance <= RECORDS; instance++) {
            requireRecord(instance);
        }
        assertThat(disk.reads() - reads).isLessThan(RECORDS / 10);

        for (StoredFile.Span record : file.records.reversed()) {
            long bytes = disk.bytesRead();
            reads = disk.reads();
            requireRecord(record.instance());
            assertThat(disk.reads() - reads).isOne();
            assertThat(disk.bytesRead() - bytes).isEqualTo(record.end() - record.start());
        }
    }

    @Test
    void aScanReadsEachByteAboutOnce() throws IOException, InterruptedException {
        StoredFile file = fullSegment();
        long reads = disk.reads();
        long bytes = disk.bytesRead();

        assertThat(log.table.check(1).what()).isEmpty();

        assertThat(disk.bytesRead() - bytes).isBetween((long) file.bytes.length, file.bytes.length * 21L / 20);
        assertThat(disk.reads() - reads).isLessThan(10);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 16, 17, 40})
    void aBadSectorCostsOnlyTheRecordsInItsBlock(int block) throws IOException, InterruptedException {
        StoredFile file = fullSegment();
        int start = block * 4_096;
        InstanceRanges touched = new InstanceRanges(file.records.stream()
                .filter(record -> record.start() < start + 4_096 && record.end() > start)
                .map(record -> new Range(record.instance(), record.instance())).toList());
        disk.makeUnreadable(file.path, start + 4_000);
        for (long instance = 1; instance < touched.first(); instance++) {
            requireRecord(instance);
        }

        LogTable.Checked checked = log.table.check(1);
        log.table.rewriteDamaged(new Range(1, 1));

        assertThat(checked.unreadable()).isEqualTo(touched);
        assertThat(checked.what()).startsWith(file.path + " cannot be read at offset " + start + ": ")
                .endsWith("Input/output error");
        assertThat(log.lost).isEqualTo(touched);
        assertThat(log.remnants).as("K13: a later read may succeed").hasSize(1);
        requireRecord(touched.first() - 1);
        requireRecord(touched.last() + 1);
    }

    @Test
    void aFileWithABadSectorIsKeptAlthoughOthersGaveItsRecords() throws IOException, InterruptedException {
        StoredFile file = fullSegment();
        disk.makeUnreadable(file.path, 100);

        log.insert(1, 6);

        log.requireWhole();
        assertThat(log.remnants).hasSize(1);
    }

    @Test
    void anErasedRecordIsNotServedFromWhatWasReadAhead() throws IOException, InterruptedException {
        var _ = fullSegment();
        requireRecord(1);
        requireRecord(2);

        log.rewrite(3);

        requireRecord(3);
        assertThat(log.table.read(RECORDS + 2)).isEmpty();
        assertThat(log.table.readPart(3, 1, 0)).isEmpty();
    }

    /** The first record moves the others past every offset at which the writer's buffer may end. */
    @Test
    void aHeadAChunkAndAFooterMayEachMeetTheEndOfTheBuffer() throws IOException {
        for (int length = 3_800; length < 4_100; length += 4) {
            Path directory = disk.getPath("/log-" + length);
            SegmentedLog.create(directory, ModelledLog.IDENTITY);
            RecordWindow window = new RecordWindow(1, 4, 1 << 20);
            try (SegmentedLog table = SegmentedLog.open(directory, ModelledLog.IDENTITY, log, 4_096)) {
                List<LogChange> changes = new ArrayList<>();
                List<byte[]> records = new ArrayList<>();
                for (int instance = 1; instance <= 3; instance++) {
                    Delivered delivered =
                            new Delivered(instance, MarkedBatches.of(instance, instance == 2 ? 8 : length), List.of());
                    window.append(delivered, 0);
                    records.add(LogRecords.record(delivered));
                    // Another log ends the segment, so every other length is followed by a table.
                    LogId logId = new LogId(length % 8 == 0 ? 1 : instance);
                    LogChange.Appended appended = new LogChange.Appended(window, instance, logId);
                    assertThat(appended.length()).isEqualTo(records.getLast().length);
                    changes.add(appended);
                }
                table.commit(changes);
                for (int instance = 1; instance <= 3; instance++) {
                    assertThat(table.read(instance)).isEqualTo(records.get(instance - 1));
                }
            } finally {
                window.release(Long.MAX_VALUE);
            }
        }
    }
}
