package io.synod.node.learner.storage;

import static io.synod.node.learner.storage.FileSearch.filled;
import static io.synod.node.learner.storage.FileSearch.holding;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.node.learner.record.LogRecords;
import io.synod.node.learner.record.RecordWindow;
import io.synod.protocol.Bytes;
import io.synod.retention.Retention.Mark;
import io.synod.storage.RocksEngine;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a learner's engine leaves in its files after a rewrite and a purge. */
class LogPurgeTests {

    private static final StoreIdentity IDENTITY = StoreRig.identity("test", 0);
    private static final String SECRET = "<secret>";
    private static final String KEPT = "<kept>";
    private static final Mark MARK = new Mark(1, 1);
    /** Four instances of this size go to an SST file of their own. */
    private static final int MUCH = 530_000;
    private static final int LITTLE = 100;

    @TempDir
    private Path temporary;

    private Path store;
    private RocksLogTable table;
    private long commits;
    private long last;

    @BeforeEach
    void make() throws IOException {
        store = Files.createDirectory(temporary.resolve("store"));
        RocksLogTable.make(store.resolve("engine"), IDENTITY);
        table = open(store);
    }

    @AfterEach
    void close() {
        table.close();
    }

    private static RocksLogTable open(Path directory) throws IOException {
        RocksLogTable opened = RocksLogTable.open(directory.resolve("engine"), IDENTITY);
        var unused = opened.load();
        return opened;
    }

    private RocksEngine openEngine() throws IOException {
        return RocksEngine.open(store.resolve("engine"), IDENTITY,
                "log".getBytes(StandardCharsets.US_ASCII), "snapshots".getBytes(StandardCharsets.US_ASCII));
    }

    private static Delivered instance(long instance, String marker, int bytes) {
        return new Delivered(instance, Bytes.wrap(filled(marker, bytes)), List.of());
    }

    private static LearnerSnapshot snapshot(long instance, String marker, int bytes) {
        return new LearnerSnapshot(instance, StoreRig.LOG, Bytes.wrap(filled(marker, bytes)));
    }

    private static List<Delivered> erased(long... instances) {
        return Arrays.stream(instances).mapToObj(at -> instance(at, "<erased>", LITTLE)).toList();
    }

    private void commit(LogChange... changes) throws IOException {
        table.commit(++commits, List.of(changes));
    }

    private List<LogChange> nextFour(int bytes, LongPredicate isSecret) {
        List<LogChange> changes = new ArrayList<>();
        RecordWindow window = new RecordWindow(last + 1, 1, 1);
        for (int i = 0; i < 4; i++) {
            last++;
            window.append(instance(last, isSecret.test(last) ? SECRET : KEPT, bytes), 0);
            changes.add(new LogChange.Appended(window, last, StoreRig.LOG));
        }
        return changes;
    }

    private void appendFour(int bytes, LongPredicate isSecret) throws IOException {
        table.commit(++commits, nextFour(bytes, isSecret));
    }

    private List<Path> sortedFiles(long bytesMin) throws IOException {
        try (Stream<Path> files = Files.list(store.resolve("engine"))) {
            return files.filter(file -> file.toString().endsWith(".sst") && file.toFile().length() >= bytesMin)
                    .sorted().toList();
        }
    }

    private void requireThatAPurgeRemovesTheSecret() throws IOException, InterruptedException {
        assertThat(holding(store, SECRET)).isNotEmpty();
        var unused = table.upkeep().purge();
        assertThat(holding(store, SECRET)).isEmpty();
        LogTable.Loaded loaded = table.load();
        assertThat(loaded.last()).isEqualTo(last);
        assertThat(loaded.commit()).isEqualTo(commits);
        table.requireReadable(loaded.first(), last);
    }

    /** Compression would hide the bytes, and every search of these tests would pass in vain. */
    @Test
    void theSearchFindsWholeValuesInSortedFiles() throws Exception {
        appendFour(LITTLE, _ -> true);
        appendFour(MUCH, _ -> true);
        table.settle();

        assertThat(holding(store, SECRET.repeat(4))).filteredOn(file -> file.toString().endsWith(".sst"))
                .hasSizeGreaterThanOrEqualTo(2);
    }

    @Test
    void theFormerRecordsOfRewrittenInstancesAreInNoFile() throws Exception {
        for (int bytes : new int[] {LITTLE, MUCH, LITTLE}) {
            appendFour(bytes, at -> at % 4 == 2);
        }
        table.upkeep().rewrite(erased(10, 6, 2));
        assertThat(LogRecords.read(6, table.read(6))).isEqualTo(erased(6).getFirst());
        appendFour(LITTLE, at -> at == 14);
        table.upkeep().rewrite(erased(14));
        var unused = table.upkeep().purge();

        assertThat(holding(store, SECRET)).isEmpty();
        assertThat(LogRecords.read(7, table.read(7))).isEqualTo(instance(7, KEPT, MUCH));
        assertThat(LogRecords.read(14, table.read(14))).isEqualTo(erased(14).getFirst());
    }

    @Test
    void cutInstancesLeaveTheFileThatTheyShareWithKeptOnes() throws Exception {
        for (int bytes : new int[] {LITTLE, MUCH, MUCH}) {
            appendFour(bytes, at -> at <= 10);
        }
        commit(new LogChange.Cut(10));
        table.upkeep().reclaim(11);
        table.upkeep().rewrite(erased(9, 2));

        requireThatAPurgeRemovesTheSecret();
        assertThat(table.read(9)).isEmpty();
        assertThat(table.upkeep().purge()).as("the next purge has nothing to rewrite").isZero();
    }

    @Test
    @Timeout(60)
    void aPurgeDoesNotWaitForFilesThatAreNotTheEngines() throws Exception {
        appendFour(LITTLE, at -> at == 1);
        commit(new LogChange.Cut(1));
        Files.createFile(store.resolve("engine").resolve("copy.sst"));
        Files.createFile(store.resolve("engine").resolve("notes.log"));

        requireThatAPurgeRemovesTheSecret();
    }

    @Test
    void aPurgeWaitsUntilABackupLetsTheEngineDeleteItsFiles() throws Exception {
        appendFour(LITTLE, at -> at == 1);
        commit(new LogChange.Cut(1));
        table.close();
        try (RocksEngine engine = openEngine()) {
            engine.db().disableFileDeletions();
            engine.purge().deleteBelow(engine.family(1), 2);
            FutureTask<Long> finished = new FutureTask<>(engine.purge()::finish);
            Thread purging = new Thread(finished);
            purging.start();
            await().until(() -> purging.getState() == Thread.State.TIMED_WAITING || finished.isDone());
            assertThat(finished.isDone()).isFalse();
            engine.db().enableFileDeletions();
            assertThat(finished.get()).isPositive();
            assertThat(holding(store, SECRET)).isEmpty();
        }
        table = open(store);
    }

    @Test
    void aLogThatAPeersSnapshotReplacedIsInNoFile() throws Exception {
        for (int bytes : new int[] {LITTLE, MUCH, LITTLE}) {
            appendFour(bytes, _ -> true);
            commit(new LogChange.SnapshotTaken(snapshot(last, SECRET, LITTLE), MARK));
        }
        last = 5_000_000_000L;
        commit(new LogChange.Replaced(snapshot(last, KEPT, LITTLE), MARK));
        appendFour(LITTLE, _ -> false);

        requireThatAPurgeRemovesTheSecret();
    }

    @Test
    void theTruncatedEndOfALogIsInNoFile() throws Exception {
        for (int bytes : new int[] {LITTLE, MUCH, MUCH, LITTLE}) {
            appendFour(bytes, at -> at > 6);
        }
        commit(new LogChange.SnapshotTaken(snapshot(last, SECRET, LITTLE), MARK));
        last = 6;
        commit(new LogChange.Truncated(last));
        appendFour(LITTLE, _ -> false);

        requireThatAPurgeRemovesTheSecret();
    }

    @Test
    void rewrittenAndDroppedSnapshotsAreInNoFileAndStayDropped() throws Exception {
        for (int i = 0; i < 3; i++) {
            appendFour(MUCH, _ -> false);
            commit(new LogChange.SnapshotTaken(snapshot(last, SECRET, LITTLE), MARK));
        }
        commit(new LogChange.SnapshotDropped(8));
        for (long at : new long[] {4, 8, 12}) {
            table.upkeep().rewrite(snapshot(at, KEPT, LITTLE));
        }
        appendFour(LITTLE, _ -> false);
        commit(new LogChange.SnapshotTaken(snapshot(last, SECRET, LITTLE), MARK));
        commit(new LogChange.SnapshotDropped(last));

        requireThatAPurgeRemovesTheSecret();
        assertThat(table.load().snapshots()).containsOnlyKeys(4L, 12L);
        assertThat(LogRecords.snapshot(4, table.readSnapshot(4))).isEqualTo(snapshot(4, KEPT, LITTLE));
    }

    @Test
    void scatteredInstancesRewriteOnlyTheirOwnFiles() throws Exception {
        appendFour(LITTLE, _ -> false);
        for (int i = 0; i < 18; i++) {
            appendFour(MUCH, at -> at % 12 == 6);
        }
        commit(new LogChange.SnapshotTaken(snapshot(last, KEPT, 4 * MUCH), MARK));
        var unused = table.upkeep().purge();
        List<Path> before = sortedFiles(MUCH);
        appendFour(LITTLE, _ -> false);

        table.upkeep().rewrite(erased(66, 54, 42, 30, 18, 6));

        assertThat(table.upkeep().purge()).isBetween(6 * 4L * MUCH, 7 * 4L * MUCH);
        assertThat(holding(store, SECRET)).isEmpty();
        assertThat(before).hasSize(19).filteredOn(Files::notExists).hasSize(6);
    }

    @Test
    void neitherAStreamThatIsEverywhereNorFrequentErasuresMultiplyTheFiles() throws Exception {
        for (int i = 0; i < 2 * 8 + 4; i++) {
            appendFour(LITTLE, _ -> true);
            table.upkeep().rewrite(erased(LongStream.range(0, last).map(back -> last - back).limit(6).toArray()));
            var unused = table.upkeep().purge();
        }

        assertThat(holding(store, SECRET)).isEmpty();
        assertThat(holding(store, "<erased>")).hasSizeBetween(1, 8);
    }

    /** The steps ask for the free space, so that is where this test copies the files. */
    @Test
    void aPurgeAfterACrashAtAnyStepRemovesWhatWasLeft() throws Exception {
        for (int bytes : new int[] {LITTLE, MUCH, LITTLE}) {
            appendFour(bytes, at -> at == 1 || at == 6 || at == 10);
        }
        commit(new LogChange.Cut(1));
        List<Path> crashes = new ArrayList<>();
        table.measureRoomBy(() -> {
            crashes.add(crash());
            return Long.MAX_VALUE;
        });
        table.upkeep().rewrite(erased(10, 6));
        int duringRewrite = crashes.size();
        var unused = table.upkeep().purge();

        assertThat(duringRewrite).isPositive().isLessThan(crashes.size());
        for (int step = 0; step < crashes.size(); step++) {
            Path crashed = crashes.get(step);
            Files.write(crashed.resolve("sorted.forming"), filled(SECRET, LITTLE));
            Files.write(crashed.resolve("patch.forming"), filled(SECRET, LITTLE));
            try (RocksLogTable restarted = open(crashed)) {
                if (step < duringRewrite) {
                    restarted.upkeep().rewrite(erased(10, 6));
                }
                unused = restarted.upkeep().purge();
                assertThat(holding(crashed, SECRET)).as("after step %d", step).isEmpty();
                restarted.requireReadable(2, 12);
            }
        }
    }

    /** A checkpoint of the engine is consistent even while RocksDB compacts in the background. */
    private Path crash() {
        try {
            Path copy = Files.createTempDirectory(temporary, "crashed");
            table.copyTo(copy.resolve("engine"));
            return copy;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The new record is durable, so the eraser finds nothing to rewrite after the restart. */
    @Test
    void aPurgeFindsAPatchThatWasNeverMerged() throws Exception {
        appendFour(LITTLE, _ -> false);
        appendFour(MUCH, at -> at == 6);
        Delivered erased = erased(6).getFirst();
        table.close();
        try (RocksEngine engine = openEngine()) {
            assertThatThrownBy(() -> engine.purge().replace(engine.family(1), new TreeSet<>(List.of(6L)), _ -> {
                engine.purge().stop();
                return LogRecords.record(erased);
            }, new ReentrantLock(), _ -> true)).hasMessageContaining("Incomplete");
        }
        table = open(store);

        assertThat(LogRecords.read(6, table.read(6))).isEqualTo(erased);
        requireThatAPurgeRemovesTheSecret();
    }

    @Test
    void aDiskThatIsFullAtAnyStepHarmsNothingAndTheCallCanBeRepeated() throws Exception {
        for (int bytes : new int[] {LITTLE, MUCH, LITTLE}) {
            appendFour(bytes, at -> at == 1 || at == 6);
        }
        commit(new LogChange.Cut(1));
        int failures = 0;
        while (true) {
            AtomicInteger stepsWithRoom = new AtomicInteger(failures);
            table.measureRoomBy(() -> stepsWithRoom.getAndDecrement() > 0 ? Long.MAX_VALUE : 1_000);
            try {
                table.upkeep().rewrite(erased(6));
                var unused = table.upkeep().purge();
                break;
            } catch (IOException e) {
                assertThat(e).hasMessageContaining("has 1000 bytes free");
                failures++;
                appendFour(LITTLE, _ -> false);
            }
        }

        assertThat(failures).isGreaterThan(2);
        assertThat(holding(store, SECRET)).isEmpty();
        table.requireReadable(2, last);
    }

    @Test
    void aRewriteMendsADamagedFile() throws Exception {
        appendFour(LITTLE, _ -> false);
        appendFour(MUCH, at -> at == 8);
        Path file = sortedFiles(MUCH).getFirst();
        StoreRig.flipBit(file, MUCH + MUCH / 2);

        table.upkeep().rewrite(erased(8));
        table.upkeep().purge();
        assertThat(holding(store, SECRET)).isEmpty();
        assertThat(table.upkeep().check(8).unreadable()).hasToString("6");
        appendFour(LITTLE, _ -> false);
        appendFour(MUCH, _ -> false);
    }

    @Test
    void theInstanceOfAnErasureIsNeverDurableBeforeItsNote() throws Exception {
        appendFour(LITTLE, _ -> false);
        List<LogChange> changes = nextFour(MUCH, _ -> true);
        changes.add(3, new LogChange.ErasureBegun(last, Bytes.ofUtf8("<note>")));
        table.commit(++commits, changes);

        assertThat(holding(store, SECRET)).hasSize(1).isEqualTo(holding(store, "<note>"));
    }
}
