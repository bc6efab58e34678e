package io.synod.node.learner.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.synod.learner.output.Delivered;
import io.synod.learner.setup.StoreDamage;
import io.synod.node.learner.record.RecordWindow;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.LogId;
import io.synod.protocol.membership.Continuation;
import io.synod.runtime.thread.Scheduler;
import io.synod.storage.EngineFiles;
import io.synod.storage.StoreIdentity;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** K11: a store that cannot be opened gives all its sound records, and no others. */
@Timeout(120)
class StoreRebuildTests {

    private static final LogId NEXT_LOG = new LogId(0xBEEF);

    @TempDir
    private Path directory;
    private final List<Delivered> written = new ArrayList<>();

    /** Leaves a killed store with a flushed file, a file that was added whole, and commits in a write-ahead log. */
    private Path killed() {
        Path live = directory.resolve("live");
        try (StoreRig rig = StoreRig.open(live)) {
            written.addAll(rig.append(10, 100));
            rig.settle();
            written.add(rig.append(3 << 20));
            rig.snapshot();
            rig.settle();
        }
        try (StoreRig rig = StoreRig.openQuick(live, StoreRig.ALL)) {
            for (int bytes : List.of(100, 100, 100, 100, 70_000, 100)) {
                written.add(rig.append(bytes));
                rig.settle();
            }
            return StoreRig.copy(live, directory.resolve("killed"));
        }
    }

    private static void loseManifest(Path data) throws IOException {
        Files.delete(EngineFiles.manifest(data.resolve("store/engine")));
    }

    private static void rebuild(Path data, int learner, long freeBytesMin) {
        StoreRebuild.run(catchThrowableOfType(StoreUnusableException.class, () -> StoreRig.open(data).close()), data,
                StoreRig.identity("test", learner), null, freeBytesMin);
    }

    private List<Long> lackingInRemnant(Path data) throws IOException {
        try (CopyReader remnant =
                CopyReader.open(StoreCopies.remnantsIn(data).getFirst(), LogEngine.ROCKS, StoreRig.LOG, null)) {
            assertThat(written).allSatisfy(one -> assertThat(remnant.read(one.instance())).isIn(one, null));
            return written.stream().map(Delivered::instance).filter(at -> remnant.read(at) == null).toList();
        }
    }

    private void requireRebuilt(Path data) throws IOException {
        try (StoreRig rig = StoreRig.open(data)) {
            assertThat(rig.recovered.logId()).isEqualTo(StoreRig.LOG);
            assertThat(rig.state.position()).isEqualTo(11);
            assertThat(StoreDamage.holesOf(rig.store.damage())).isEqualTo(InstanceRanges.of(1, 11));
        }
        assertThat(lackingInRemnant(data)).isEmpty();
    }

    @Test
    void aFlipInTheWriteAheadLogCostsOneCommit() throws IOException {
        Path data = killed();
        StoreRig.flipBit(StoreRig.file(data, ".log"), 100);
        rebuild(data, 0, 0);
        assertThat(lackingInRemnant(data)).hasSize(1).doesNotContain(17L);
    }

    @Test
    void aWriteAheadLogThatComesBackIsUsed() throws IOException {
        Path data = killed();
        Path log = StoreRig.file(data, ".log");
        Path away = Files.move(log, directory.resolve("away"));
        rebuild(data, 0, 0);
        assertThat(lackingInRemnant(data)).contains(13L, 17L);

        Files.move(away, log);
        requireRebuilt(data);
    }

    @Test
    void aCrashBeforeOrBetweenTheRenamesLosesNothing() throws IOException {
        Path data = killed();
        loseManifest(data);
        Files.createFile(data.resolve("store/ended-0000000000000005"));
        Files.createDirectories(data.resolve("store.rebuilt/engine"));
        rebuild(data, 0, 0);

        Files.move(data.resolve("store"), data.resolve("store.rebuilt"));
        requireRebuilt(data);
        assertThat(data.resolve("store/ended-0000000000000005")).exists();
    }

    @Test
    void theRefusalStandsWithoutRoomForAnotherLearnerAndAfterADoubtOrAFailedCommit() throws IOException {
        Path data = killed();
        loseManifest(data);
        assertThatThrownBy(() -> rebuild(data, 0, Long.MAX_VALUE)).hasMessageContainingAll("no room", "MANIFEST");
        assertThatThrownBy(() -> rebuild(data, 1, 0)).hasMessageContaining("its files are those of learner 0");
        for (String name : List.of("store/doubted", "store/failed")) {
            Files.createFile(data.resolve(name));
            assertThatThrownBy(() -> rebuild(data, 0, 0)).isInstanceOf(StoreUnusableException.class);
            Files.delete(data.resolve(name));
        }
        assertThat(StoreCopies.remnantsIn(data)).isEmpty();
        rebuild(data, 0, 0);
        requireRebuilt(data);
    }

    @Test
    void withoutStateRecordsAndSnapshotsOnlyTheNoteNamesTheLog() throws IOException {
        try (StoreRig rig = StoreRig.open(directory)) {
            written.addAll(rig.append(10, 100));
            rig.settle();
        }
        assertThat(FileSearch.holding(directory.resolve("store/engine"), "commit")).isNotEmpty()
                .allSatisfy(Files::delete);
        Path note = directory.resolve("store/log-id");
        StoreRig.flipBit(note, 20);
        assertThatThrownBy(() -> rebuild(directory, 0, 0)).hasMessageContaining("of which log");

        StoreRig.flipBit(note, 20);
        rebuild(directory, 0, 0);
        assertThat(lackingInRemnant(directory)).isEmpty();
    }

    /** Releases up to 0.6.0 leave the instances that a new log has cut off in the files. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void noInstanceThatANewLogHasCutOffComesBack(boolean isCutByThisRelease) throws IOException {
        Path data = killed();
        Continuation former = new Continuation(StoreRig.LOG, 5);
        StoreIdentity identity = StoreRig.identity("test", 0);
        if (isCutByThisRelease) {
            try (var store = new DurableLearnerStore(data, identity, () -> StoreRig.ALL, _ -> {}, former,
                    LogEngine.ROCKS, Scheduler.SYSTEM)) {
                store.recover();
            }
        }
        Delivered sixth = new Delivered(6, StoreRig.batch(6, 7), List.of());
        try (LogTable table = RocksLogTable.open(data.resolve("store/engine"), identity)) {
            long commit = table.load().commit();
            if (!isCutByThisRelease) {
                table.commit(++commit, List.of(new LogChange.Truncated(5)));
            }
            RecordWindow window = new RecordWindow(6, 1, 1);
            window.append(sixth, 5);
            table.commit(commit + 1, List.of(new LogChange.Appended(window, 6, NEXT_LOG)));
        }
        loseManifest(data);

        try (CopyReader copy = CopyReader.open(data, LogEngine.ROCKS, NEXT_LOG, former)) {
            assertThat(copy.read(5)).isEqualTo(written.get(4));
            assertThat(copy.read(6)).isEqualTo(isCutByThisRelease ? sixth : null);
            assertThat(copy.read(7)).isNull();
            assertThat(copy.hasOtherInstances()).as("is set aside, not deleted").isNotEqualTo(isCutByThisRelease);
        }
        try (SalvagedLog files = new SalvagedLog(data.resolve("store"), former)) {
            assertThat(files.load().snapshots()).isEmpty();
        }
    }

    @Test
    void aFlipInTheTruncationBringsNoInstanceOfTheFormerLogBack() throws Exception {
        try (TableRig rig = new TableRig(directory.resolve("store"))) {
            rig.bytes = 1;
            rig.appendFile(8);
            rig.truncate(5);
            RecordWindow window = new RecordWindow(6, 1, 1);
            window.append(rig.instances(6, 6).getFirst(), 0);
            rig.commit(new LogChange.Appended(window, 6, NEXT_LOG));
        }
        StoreRig.flipBit(StoreRig.file(directory, ".log"), 40);
        Files.createFile(directory.resolve("store").resolve(CopyReader.DAMAGED));

        Continuation former = new Continuation(StoreRig.LOG, 5);
        try (CopyReader copy = CopyReader.open(directory, LogEngine.ROCKS, NEXT_LOG, former)) {
            assertThat(copy.read(5)).isNotNull();
            assertThat(copy.read(7)).isNull();
        }
    }

    @Test
    void aRebuiltStoreKnowsWhereItsLogEnds() throws Exception {
        Path data = killed();
        loseManifest(data);
        rebuild(data, 0, 0);

        LostCommitsTests.requireRefusedWithout(11, data);
    }
}
