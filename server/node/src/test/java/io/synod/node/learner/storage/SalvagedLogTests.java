package io.synod.node.learner.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.synod.file.StoreFiles;
import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.node.learner.record.LogRecords;
import io.synod.protocol.Bytes;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.LogId;
import io.synod.protocol.membership.Continuation;
import io.synod.retention.Retention.Mark;
import io.synod.storage.EngineFiles;
import io.synod.storage.StoreDirectory;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.EnvOptions;
import org.rocksdb.Options;
import org.rocksdb.SstFileWriter;

/** K11: the bounds, snapshots, marks and erasures that are found in a store's files, and that a rebuilt store gets. */
class SalvagedLogTests {

    @TempDir
    private Path data;

    private Path store() {
        return data.resolve("store");
    }

    /** Opens a table with eight instances and snapshots at 2, 4 and 6, all in its write-ahead log. */
    private TableRig filled() throws IOException {
        TableRig rig = new TableRig(store());
        Files.write(store().resolve(StoreDirectory.IDENTITY), TableRig.IDENTITY.toLines());
        rig.append(8);
        for (int at : List.of(2, 4, 6)) {
            rig.commit(new LogChange.SnapshotTaken(TableRig.snapshot(at), new Mark(at, at)));
        }
        return rig;
    }

    private void loseFilesWith(String text) throws IOException {
        assertThat(FileSearch.holding(store().resolve("engine"), text)).filteredOn(f -> f.toString().endsWith(".sst"))
                .isNotEmpty().allSatisfy(Files::delete);
    }

    private TableRig rebuilt() throws IOException {
        StoreUnusableException refusal;
        try (StoreDirectory opened = StoreDirectory.open(data, TableRig.IDENTITY, RocksLogTable::make)) {
            refusal = opened.damaged("a commit is lost", null);
        }
        StoreRebuild.run(refusal, data, TableRig.IDENTITY, null, 0);
        return new TableRig(store());
    }

    @Test
    void aRebuiltStoreKeepsItsCutItsMarksAndItsUnfinishedErasures() throws IOException {
        try (TableRig rig = filled()) {
            Bytes stale = Bytes.ofUtf8("of a former log");
            rig.commit(new LogChange.Cut(4), new LogChange.ErasureBegun(6, stale));
            rig.commit(new LogChange.ErasureBegun(7, stale));
        }
        try (TableRig rig = rebuilt()) {
            assertThat(rig.loaded.logId()).isEqualTo(StoreRig.LOG);
            assertThat(rig.loaded.first()).isEqualTo(5);
            assertThat(rig.loaded.last()).isEqualTo(6);
            assertThat(rig.loaded.commit()).as("one for each snapshot, and one for the rest").isEqualTo(3);
            assertThat(rig.loaded.marks()).isEqualTo(Map.of(4L, new Mark(4, 4), 6L, new Mark(6, 6)));
            assertThat(rig.loaded.snapshots()).containsOnlyKeys(4L, 6L);
            assertThat(rig.table.readSnapshot(4)).isEqualTo(LogRecords.record(TableRig.snapshot(4)));
            assertThat(rig.loaded.erasures()).isEqualTo(Map.of(6L, rig.instances(6, 6).getFirst().batch()));
        }
        try (CopyReader remnant =
                CopyReader.open(StoreCopies.remnantsIn(data).getFirst(), LogEngine.ROCKS, StoreRig.LOG, null)) {
            assertThat(remnant.isSalvaged()).as("although RocksDB would open it").isTrue();
        }
    }

    @Test
    void aSingleInstanceBeforeTheSnapshotIsAHoleToo() throws IOException {
        try (TableRig rig = filled()) {
            rig.commit(new LogChange.Cut(5));
        }
        try (TableRig rig = rebuilt()) {
            assertThat(rig.loaded.last()).isEqualTo(6);
            assertThat(StoreNotes.holesIn(store())).isEqualTo(InstanceRanges.of(6, 6));
        }
    }

    @Test
    void withoutItsMarksTheLogCountsAsNewAndAsNoLargerThanItsFiles() throws IOException {
        try (TableRig rig = filled()) {
            rig.table.settle();
        }
        loseFilesWith("commit");
        long bytesOfOne = StoreFiles.bytesBelow(store().resolve("engine")) / 9;
        long yesterday = System.currentTimeMillis() - TimeUnit.DAYS.toMillis(1);

        try (TableRig rig = rebuilt()) {
            assertThat(rig.loaded.first()).isOne();
            assertThat(rig.loaded.marks()).containsOnlyKeys(2L, 4L, 6L).allSatisfy((at, mark) -> {
                assertThat(mark.timeMillis()).isGreaterThan(yesterday);
                assertThat(mark.bytes()).isEqualTo(at * bytesOfOne);
            });
        }
    }

    @Test
    void aLogOfWhichOnlySnapshotsAreLeftBeginsAfterTheNewest() throws IOException {
        try (TableRig rig = filled()) {
            rig.table.settle();
        }
        loseFilesWith("commit");
        loseFilesWith("<value 1>");
        Files.delete(store().resolve(SalvagedLog.LOG_ID));

        try (SalvagedLog files = new SalvagedLog(store(), null)) {
            LogTable.Loaded found = files.load();
            assertThat(found.logId()).isEqualTo(StoreRig.LOG);
            assertThat(found.first()).isEqualTo(7);
            assertThat(found.snapshots()).containsOnlyKeys(6L);
        }
    }

    @Test
    void aLostFirstFileIsNoCutAndSnapshotsAreFoundOnBothSidesOfDamage() throws IOException {
        try (TableRig rig = filled()) {
            rig.commit(new LogChange.SnapshotTaken(TableRig.snapshot(7), TableRig.MARK));
            rig.table.settle();
            rig.flip("<snapshot 4>");
        }
        loseFilesWith("<value 1>");

        try (SalvagedLog files = new SalvagedLog(store(), null)) {
            LogTable.Loaded found = files.load();
            assertThat(found.first()).isOne();
            assertThat(found.last()).isEqualTo(8);
            assertThat(found.snapshots()).containsKeys(2L, 7L).doesNotContainKey(4L);
        }
    }

    @Test
    void aSnapshotInAFileWithoutAColumnFamilyIsNotTakenForAnInstance() throws Exception {
        LearnerSnapshot erased = new LearnerSnapshot(6, StoreRig.LOG, Bytes.ofUtf8("erased"));
        try (TableRig rig = filled()) {
            rig.table.settle();
        }
        try (EnvOptions environment = new EnvOptions();
                Options options = new Options();
                SstFileWriter writer = new SstFileWriter(environment, options)) {
            writer.open(store().resolve("engine/000999.sst").toString());
            writer.put(LogRecords.number(6), LogRecords.record(erased));
            writer.finish();
        }
        loseFilesWith("<snapshot 6>");
        loseFilesWith("<value 6>");

        try (SalvagedLog files = new SalvagedLog(store(), null)) {
            assertThat(files.load().snapshots()).containsOnlyKeys(6L);
            assertThat(files.readSnapshot(6)).isEqualTo(LogRecords.record(erased));
            assertThat(files.read(6)).isEmpty();
        }
    }

    @Test
    void aNewLogHasItsOwnSnapshotsAndThoseThatItTakesOver() throws IOException {
        LearnerSnapshot own = new LearnerSnapshot(6, new LogId(0xBEEF), Bytes.ofUtf8("of the new log"));
        try (TableRig rig = filled()) {
            rig.table.settle();
            // RocksDB may merge the former files away at any time, so they are put back afterwards.
            for (Path file : FileSearch.holding(rig.engine, "<snapshot 6>")) {
                Files.copy(file, data.resolve(file.getFileName()));
            }
            rig.truncate(2);
            rig.append(4);
            rig.commit(new LogChange.SnapshotTaken(own, TableRig.MARK));
            rig.table.settle();
        }
        for (Path file : EngineFiles.files(data, ".sst")) {
            StoreFiles.move(file, store().resolve("engine").resolve(file.getFileName()));
        }
        try (SalvagedLog files = new SalvagedLog(store(), new Continuation(StoreRig.LOG, 2))) {
            LogTable.Loaded found = files.load();
            assertThat(found.logId()).isEqualTo(own.logId());
            assertThat(found.snapshots()).containsOnlyKeys(2L, 6L);
            assertThat(files.readSnapshot(6)).isEqualTo(LogRecords.record(own));
        }
    }

    @Test
    void aTruncationInAnSstFileMakesTheLaterInstancesAmbiguous() throws IOException {
        Continuation former = new Continuation(StoreRig.LOG, 5);
        try (TableRig rig = filled()) {
            rig.table.settle();
        }
        try (SalvagedLog files = new SalvagedLog(store(), former)) {
            assertThat(files.load().last()).isEqualTo(8);
            assertThat(files.read(1)).isNotEmpty();
            assertThat(files.read(8)).isNotEmpty();
        }
        // A file of another store has the truncation, since this store's engine could merge it away.
        try (TableRig other = new TableRig(data.resolve("other"))) {
            other.append(6);
            other.truncate(5);
            other.table.settle();
            Files.copy(other.fileWith(other.marker(5)), store().resolve("engine/000999.sst"));
        }
        try (SalvagedLog files = new SalvagedLog(store(), former)) {
            var _ = files.load();
            assertThat(files.unambiguousThrough()).isEqualTo(5);
        }
    }

    @Test
    void aFileThatIsDamagedAtBothEndsGivesTheInstancesBetween() throws IOException {
        Delivered second;
        try (TableRig rig = filled()) {
            rig.table.settle();
            rig.flip(rig.marker(1));
            rig.flip(rig.marker(8));
            second = rig.instances(2, 2).getFirst();
        }
        try (SalvagedLog files = new SalvagedLog(store(), null)) {
            assertThat(files.load().last()).isEqualTo(8);
            assertThat(files.read(2)).isEqualTo(LogRecords.record(second));
        }
    }

    @Test
    void aFileThatTheHostDoesNotOpenIsNotTakenForDamaged() throws IOException {
        assumeFalse(StoreFiles.IS_WINDOWS);
        filled().close();
        Path loop = store().resolve("engine/000999.sst");
        Files.createSymbolicLink(loop, loop);

        try (SalvagedLog files = new SalvagedLog(store(), null)) {
            assertThatThrownBy(files::load).isInstanceOf(IOException.class).hasMessageContaining("cannot read a file");
        } finally {
            Files.delete(loop);
        }
    }

    @Test
    void theNewestSnapshotIsFoundRightBehindDamage() throws IOException {
        try (TableRig rig = filled()) {
            rig.table.settle();
            rig.flip("<snapshot 4>");
        }
        try (SalvagedLog files = new SalvagedLog(store(), null)) {
            assertThat(files.load().snapshots()).containsOnlyKeys(2L, 6L);
        }
    }
}
