package io.synod.simulation.segment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.file.StoreFiles;
import io.synod.node.learner.record.LogRecords;
import io.synod.node.learner.segment.LogChange;
import io.synod.node.learner.segment.LogTable;
import io.synod.node.learner.segment.SegmentedCopy;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.simulation.disk.SimulatedFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rewrites, files that come back (rule G5), and copies. The segments begin with the instances 1, 7 and 13. */
public class LogUpkeepTests {

    private final DamagedLog rig = new DamagedLog();
    private final ModelledLog log = rig.log;

    public LogUpkeepTests() throws IOException {}

    private List<Long> instancesOfRemnants() throws IOException {
        List<Long> instances = new ArrayList<>();
        for (Path remnant : log.remnants) {
            try (SegmentedCopy copy = SegmentedCopy.open(remnant)) {
                LongStream.rangeClosed(copy.load().first(), copy.load().last())
                        .filter(instance -> isReadable(copy, instance)).forEach(instances::add);
            }
        }
        return instances;
    }

    private static boolean isReadable(SegmentedCopy copy, long instance) {
        try {
            return copy.read(instance).length > 0;
        } catch (IOException _) {
            return false;
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    public void aFileThatComesBackAfterAnErasureIsNeverServed(boolean restarts)
            throws IOException, InterruptedException {
        log.rewrite(2);
        log.rewriteSnapshot(3);
        for (StoredFile file : rig.files) {
            if (!Files.exists(file.path)) {
                file.putBack();
            }
        }

        if (restarts) {
            log.open();
        } else {
            log.table.sortOutStrays();
        }

        log.requireWhole();
        log.requirePurged();
        assertThat(instancesOfRemnants()).containsExactly(1L, 2L, 3L, 4L, 5L, 6L);
        assertThat(ModelledLog.contentOf(log.remnants.getFirst()).notes()).as("lacks erasures").containsOnlyKeys(1L);
    }

    @Test
    public void anErasedFileDoesNotStandInForTheFileThatReplacedIt() throws IOException, InterruptedException {
        log.rewrite(2);
        log.changes().and(new LogChange.ErasuresDropped(0, 9)).commit();
        Files.delete(log.segments().getFirst());
        rig.segment(0).putBack();

        log.open();

        assertThat(log.table.read(2)).as("G5: an erased record").isEmpty();
        assertThat(instancesOfRemnants()).contains(2L);
    }

    @Test
    public void formerBytesUnderTheNewNameAreNoRecords() throws IOException, InterruptedException {
        log.rewrite(2);
        Files.write(log.segments().getFirst(), rig.segment(0).bytes);

        log.open();

        assertThatThrownBy(() -> log.table.read(2), "G2: an erased record").hasMessageContaining("is damaged");
    }

    @Test
    public void filesThatComeBackAfterATruncationAreNeverServed() throws IOException, InterruptedException {
        log.changes().truncate(4).commit();
        log.append(1);
        for (int index = 0; index < 3; index++) {
            rig.segment(index).putBack();
        }

        log.open();

        log.requireWhole();
        log.requirePurged();
        assertThat(instancesOfRemnants()).hasSize(14);
    }

    @Test
    void aCutFileThatComesBackIsDeletedAndOneWithAKeptInstanceIsNot() throws IOException, InterruptedException {
        log.changes().and(new LogChange.Cut(11)).commit();
        log.purge();
        List<Path> purged = log.segments();
        rig.segment(0).putBack();
        rig.segment(1).putBack();

        log.purge();

        assertThat(instancesOfRemnants()).containsExactly(7L, 8L, 9L, 10L, 11L, 12L);
        assertThat(log.segments()).as("a second purge rewrites nothing").isEqualTo(purged);
    }

    @Test
    void twoVersionsOfAFileBecomeTwoRemnants() throws IOException, InterruptedException {
        log.rewrite(2);
        StoredFile second = new StoredFile(log.segments().getFirst());
        log.rewrite(2);
        second.putBack();
        rig.segment(0).putBack();

        log.purge();

        assertThat(log.remnants).hasSize(2);
    }

    @Test
    void aRewriteTouchesOnlyTheFilesOfItsInstances() throws IOException, InterruptedException {
        log.rewrite(6, 14);
        log.table.rewriteDamaged(new Range(1, 14));
        log.table.rewrite(log.freshSnapshot(5));
        log.append(1);

        assertThat(log.segments()).hasSize(3).contains(rig.segment(1).path);
        log.requireWhole();
        log.requirePurged();
    }

    @Test
    public void aDamagedFileIsKeptWhenItsRecordIsLeftOut() throws IOException, InterruptedException {
        rig.segment(1).flip(rig.segment(1).records.get(1).start());

        log.table.rewriteDamaged(new Range(1, 14));

        assertThat(log.lost).isEqualTo(InstanceRanges.of(8, 8));
        assertThat(instancesOfRemnants()).as("K13: the remnant").containsExactly(7L, 9L, 10L, 11L, 12L);
        assertThat(log.table.check(8).what()).startsWith("no file in ").endsWith("instance 8");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, -1, -20})
    void aCheckRepairsAFileThatHasLostNoRecord(int at) throws IOException, InterruptedException {
        StoredFile file = rig.segment(1);
        file.flip(Math.floorMod(at, file.bytes.length));

        LogTable.Checked checked = log.table.check(9);

        assertThat(checked.covered()).isEqualTo(new Range(7, 12));
        assertThat(checked.bytes()).isEqualTo(file.bytes.length);
        assertThat(checked.what()).startsWith(file.path + " is damaged");
        log.requireWhole();
        assertThat(log.remnants).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 9, 11})
    void aFileThatIsCutShortIsFilledWithoutAMending(int first) throws IOException, InterruptedException {
        rig.segment(1).cutTo(rig.segment(1).records.get(1).start());
        log.open();

        log.insert(first, 12);

        assertThat(log.segments()).hasSize(first == 8 ? 3 : 4);
        assertThat(log.scrub(new ArrayList<>())).isEqualTo(InstanceRanges.of(8, first - 1));
    }

    @Test
    void aPartIsReadAndCheckedWithoutTheRestOfItsRecord() throws IOException {
        byte[] record = LogRecords.record(log.model.kept(2));
        int length = record.length;
        assertThat(log.table.readPart(2, length, length)).isEqualTo(record);
        assertThat(log.table.readPart(2, length - 1_000, 50)).isEqualTo(Arrays.copyOfRange(record, 1_000, 1_050));
        assertThat(log.table.readPart(2, length + 1, 1)).isEmpty();
        assertThat(log.table.readPart(2, 1, 2)).isEmpty();

        rig.segment(0).flip(rig.segment(0).records.get(1).start() + StoredFile.HEAD_BYTES);

        assertThat(log.table.readPart(2, length - 1_024, 9)).isEqualTo(Arrays.copyOfRange(record, 1_024, 1_033));
        assertThatThrownBy(() -> log.table.readPart(2, length - 1_023, 9)).hasMessageContaining("is damaged");
    }

    @Test
    void aTableOfSeveralChunksFindsEachRecord() throws IOException, InterruptedException {
        ModelledLog large = new ModelledLog(rig.disk.getPath("/large"), 1 << 20);
        large.append(128);
        large.append(128);
        var _ = large.copy(1);
        large.changes().inLog(8).append(1).commit();
        // A scan would find the damage, and then have no record for instance 1.
        new StoredFile(large.segments().getFirst()).flip(100);

        for (long instance = 2; instance <= 257; instance++) {
            assertThat(large.table.read(instance)).isEqualTo(LogRecords.record(large.model.kept(instance)));
        }

        assertThatThrownBy(() -> large.table.read(1)).hasMessageContaining("is damaged in the record at offset 56");
    }

    @Test
    void aFullDiskFailsARewriteAndNeitherTheCommitsNorACopy() throws IOException, InterruptedException {
        rig.disk.setFreeBytes(0);
        assertThatThrownBy(() -> log.rewrite(14)).hasMessageContaining("No space");
        assertThatThrownBy(() -> log.rewriteSnapshot(3)).hasMessageContaining("No space");
        assertThat(log.files(".forming")).isEmpty();
        rig.disk.setFreeBytes(SimulatedFileSystem.UNLIMITED_BYTES);

        log.append(1);
        log.rewrite(14);
        log.purge();

        log.requireWhole();
    }

    @Test
    void upkeepEndsWithAnInterruptAndWithTheStore() throws IOException {
        assertThatThrownBy(() -> log.table.insert(log.fresh(14, 15))).isInstanceOf(IllegalArgumentException.class);
        Thread.currentThread().interrupt();
        assertThatThrownBy(log.table::purge).isInstanceOf(InterruptedException.class);
        log.table.stopUpkeep();
        assertThatThrownBy(log.table::purge).hasMessage("the store is closed");
        log.append(1);
        log.table.close();
        assertThatThrownBy(() -> log.append(1)).hasMessageContaining("the store is closed");
        assertThatThrownBy(log.table::sortOutStrays).hasMessageContaining("the store is closed");
        assertThat(rig.disk.openChannels()).isZero();
    }

    @Test
    void aCopyHasTheSegmentsFromAnInstanceOnAndNeverChanges() throws IOException, InterruptedException {
        Content before = log.model;
        Path copy = log.copy(12);
        log.append(1);
        log.rewrite(7, 14);

        Content copied = ModelledLog.contentOf(copy);

        assertThat(copied.first()).isEqualTo(7);
        assertThat(copied.records()).isEqualTo(before.records().tailMap(7L));
        assertThat(copied.snapshots()).isEqualTo(before.snapshots());
        assertThat(StoreFiles.list(copy)).hasSize(6);
    }

    private static void requireWhole(Path copy, InstanceRanges holes, boolean reads) throws IOException {
        try (SegmentedCopy reader = SegmentedCopy.open(copy)) {
            reader.requireWhole(holes, _ -> reads);
        }
    }

    @Test
    void theCheckOfACopyNamesEachFileThatHasLostSomething() throws IOException {
        log.table.close();
        requireWhole(log.directory, InstanceRanges.NONE, true);
        for (StoredFile file : rig.files.stream().filter(one -> !one.records.isEmpty()).toList()) {
            StoredFile.Span last = file.records.getLast();
            file.flip(last.end() - 1);
            assertThatThrownBy(() -> requireWhole(log.directory, InstanceRanges.NONE, true))
                    .hasMessageContaining(file.path.toString());
            if (file.isSnapshot() || last.instance() < 14) {
                requireWhole(log.directory, InstanceRanges.NONE, false);
            }
            if (!file.isSnapshot()) {
                requireWhole(log.directory, InstanceRanges.of(last.instance(), last.instance()), true);
            }
            Files.delete(file.path);
            assertThatThrownBy(() -> requireWhole(log.directory, InstanceRanges.NONE, false))
                    .hasMessageContaining(file.isSnapshot() ? "missing" : "no file has");
            file.putBack();
        }
        Files.delete(log.directory.resolve("state-a"));
        Files.delete(log.directory.resolve("state-b"));
        assertThatThrownBy(() -> requireWhole(log.directory, InstanceRanges.NONE, false))
                .hasMessageContaining("both copies");
        assertThat(rig.disk.openChannels()).isZero();
    }
}
