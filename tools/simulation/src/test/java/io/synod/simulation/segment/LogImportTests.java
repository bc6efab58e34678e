package io.synod.simulation.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.file.StoreFiles;
import io.synod.node.learner.record.LogRecords;
import io.synod.node.learner.segment.LogImport;
import io.synod.node.learner.segment.LogReader;
import io.synod.node.learner.segment.SegmentedLog;
import io.synod.protocol.LogId;
import io.synod.retention.Retention.Mark;
import io.synod.simulation.disk.SimulatedFileSystem;
import io.synod.simulation.random.SeededRandom;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Writes a whole log at once, as a conversion does. */
class LogImportTests {

    private final SimulatedFileSystem disk = new SimulatedFileSystem();
    private final ModelledLog log = new ModelledLog(disk.getPath("/volume"), 4_500);
    private final Path imported = log.volume.resolve("imported");

    LogImportTests() throws IOException {}

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void anImportIsDurableAndHasTheContentWithItsHoles(int seed) throws IOException, InterruptedException {
        log.changes().append(3).snapshot().append(11).note(9).commit();
        log.model.records().remove(9L);
        try (LogImport copy = new LogImport(imported, ModelledLog.IDENTITY, log.table.load(), 4_500)) {
            for (long instance : log.model.records().keySet()) {
                copy.add(instance, log.table.read(instance));
                if (instance == 11) {
                    copy.add(LogRecords.snapshot(3, log.table.readSnapshot(3)));
                }
            }
            copy.finish();
        }
        log.table.close();
        assertThat(disk.openChannels()).isZero();
        StoreFiles.syncDirectory(log.volume);

        disk.cutPower(log.volume, new SeededRandom(seed));

        assertThat(ModelledLog.contentOf(imported)).isEqualTo(log.model);
        assertThat(StoreFiles.list(imported).stream().map(file -> String.valueOf(file.getFileName()))
                .filter(name -> name.endsWith(".segment")).map(name -> name.replaceAll("^0+|-[^-]*$", "")))
                .as("a full segment, a hole and a snapshot each end a file")
                .containsExactly("1-1", "7-2", "10-3", "12-4");
        try (SegmentedLog opened = SegmentedLog.open(imported, ModelledLog.IDENTITY, log, 4_500)) {
            assertThat(Content.of(opened)).isEqualTo(log.model);
            assertThat(opened.check(1).what()).as("a full segment has its table").isEmpty();
        }
    }

    @Test
    void anImportThatIsGivenUpLeavesNoFileOpen() throws IOException {
        log.append(1);
        try (LogImport copy = new LogImport(imported, ModelledLog.IDENTITY, log.table.load(), 4_500)) {
            copy.add(1, log.table.read(1));
        }
        log.table.close();

        assertThat(disk.openChannels()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"1,0,0,0,true", "1,9,0,0,true", "2,9,0,0,false", "5,9,4,4,true", "5,9,3,3,false", "5,9,9,4,true",
            "5,9,10,4,false", "5,9,6,7,false"})
    void aLogNeedsASnapshotAndAMarkFromWhichItCanBeReplayed(long first, long last, long snapshot, long mark,
            boolean isSound) {
        LogReader.Loaded loaded = new LogReader.Loaded(new LogId(7), first, last,
                new TreeMap<>(mark == 0 ? Map.of() : Map.of(mark, new Mark(0, 0))),
                new TreeMap<>(snapshot == 0 ? Map.of() : Map.of(snapshot, 1)), new TreeMap<>());

        assertThat(loaded.fault()).isEqualTo(isSound ? ""
                : "it keeps instances " + first + " to " + last + ", and the newest snapshot is at " + snapshot);
    }
}
