package io.synod.node.learner.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.learner.output.Delivered;
import io.synod.node.learner.record.LogRecords;
import io.synod.node.learner.record.RecordWindow;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RocksLogTableTests {

    private static final StoreIdentity IDENTITY = StoreRig.identity("test", 0);
    private static final int MUCH = 1_000_000;
    private static final int LITTLE = 100;

    @TempDir
    private Path temporary;

    private Path engine;
    private long commits = 1;
    private long instances;

    @BeforeEach
    void make() throws IOException {
        engine = temporary.resolve("engine");
        RocksLogTable.make(engine, IDENTITY);
    }

    private static Delivered instance(long instance, int bytes) {
        byte[] batch = new byte[bytes];
        new SplittableRandom(instance).nextBytes(batch);
        return new Delivered(instance, Bytes.wrap(batch), List.of());
    }

    private void append(LogTable table, int bytes) throws IOException {
        List<LogChange> changes = new ArrayList<>();
        RecordWindow window = new RecordWindow(instances + 1, 1, 1);
        for (int i = 0; i < 4; i++) {
            window.append(instance(++instances, bytes), 0);
            changes.add(new LogChange.Appended(window, instances, StoreRig.LOG));
        }
        table.commit(commits++, changes);
    }

    private static void requireInstances(LogTable table, long first, long last, int... bytes) throws IOException {
        for (long at = first; at <= last; at++) {
            Delivered written = instance(at, bytes[(int) (at - 1) / 4]);
            assertThat(LogRecords.read(at, table.read(at))).isEqualTo(written);
        }
    }

    private static long logged(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".log")).mapToLong(file -> file.toFile().length())
                    .sum();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Much at a time is written once, to a file of its own; the next life finds that and the little before and after
     * it.
     */
    @Test
    void muchIsWrittenOnceAndIsThereAfterAKill() throws IOException {
        int[] bytes = {LITTLE, MUCH, LITTLE, MUCH, MUCH, LITTLE};
        Path killed = temporary.resolve("killed");
        try (LogTable table = RocksLogTable.open(engine, IDENTITY)) {
            for (int each : bytes) {
                append(table, each);
            }
            requireInstances(table, 1, 24, bytes);
            assertThat(logged(engine)).isLessThan(MUCH);
            StoreRig.copy(engine, killed);
        }
        try (LogTable table = RocksLogTable.open(killed, IDENTITY)) {
            LogTable.Loaded loaded = table.load();
            assertThat(loaded.last()).isEqualTo(24);
            assertThat(loaded.commit()).isEqualTo(6);
            requireInstances(table, 1, 24, bytes);
            append(table, MUCH);
            assertThat(LogRecords.read(28, table.read(28))).isEqualTo(instance(28, MUCH));
        }
    }

    @Test
    void whatIsCutOrTruncatedStaysSoWhenMuchFollows() throws IOException {
        try (LogTable table = RocksLogTable.open(engine, IDENTITY)) {
            append(table, LITTLE);
            append(table, MUCH);
            table.commit(commits++, List.of(new LogChange.Cut(2), new LogChange.Truncated(6)));
            instances = 6;
            append(table, MUCH);
        }
        try (LogTable table = RocksLogTable.open(engine, IDENTITY)) {
            LogTable.Loaded loaded = table.load();
            assertThat(loaded.first()).isEqualTo(3);
            assertThat(loaded.last()).isEqualTo(10);
            requireInstances(table, 3, 10, LITTLE, MUCH, MUCH);
            table.commit(commits++, List.of(new LogChange.Truncated(8)));
        }
        try (LogTable table = RocksLogTable.open(engine, IDENTITY)) {
            assertThat(table.load().last()).isEqualTo(8);
            table.commit(commits++, List.of(new LogChange.Cut(8)));
            assertThat(table.load().first()).isEqualTo(9);
            assertThat(table.load().last()).isEqualTo(8);
        }
    }

    @Test
    void theRoomOfWhatIsCutIsGivenBack() throws IOException {
        try (LogTable table = RocksLogTable.open(engine, IDENTITY)) {
            append(table, LITTLE);
            append(table, MUCH);
            append(table, MUCH);
            List<Path> files = sortedFiles();
            assertThat(files).hasSize(2);
            table.commit(commits++, List.of(new LogChange.Cut(8)));
            table.upkeep().reclaim(9);
            assertThat(sortedFiles()).containsExactly(files.getLast());
        }
    }

    /** The large ones, by age. */
    private List<Path> sortedFiles() throws IOException {
        try (Stream<Path> files = Files.list(engine)) {
            return files.filter(file -> file.toString().endsWith(".sst") && file.toFile().length() > MUCH).sorted()
                    .toList();
        }
    }

    /** A kill may leave a second name of a file that the engine has taken over. */
    @Test
    void aFileOfTheEnginesIsNotOverwritten() throws IOException {
        try (LogTable table = RocksLogTable.open(engine, IDENTITY)) {
            append(table, LITTLE);
            append(table, MUCH);
            try (Stream<Path> files = Files.list(engine)) {
                Path sorted = files.filter(file -> file.toFile().length() > MUCH).findFirst().orElseThrow();
                Files.createLink(engine.resolveSibling("sorted.forming"), sorted);
            }
            append(table, MUCH);
            requireInstances(table, 1, 12, LITTLE, MUCH, MUCH);
        }
    }

    @Test
    void aFileThatIsWrittenAtOnceReadsLikeOneThatIsWrittenInSteps() throws IOException {
        try (LogTable table = RocksLogTable.open(engine, IDENTITY)) {
            append(table, LITTLE);
            append(table, MUCH);
            append(table, 2 * MUCH);
        }
        try (LogTable table = RocksLogTable.open(engine, IDENTITY)) {
            assertThat(table.load().last()).isEqualTo(12);
            requireInstances(table, 1, 12, LITTLE, MUCH, 2 * MUCH);
        }
    }

    /** F04: an engine that has lost a file without noticing does not pass for one that never had it. */
    @Test
    void aLostFileIsNotTakenForTheEndOfTheLog() throws IOException {
        Path lost = temporary.resolve("lost");
        try (LogTable table = RocksLogTable.open(engine, IDENTITY)) {
            append(table, LITTLE);
            append(table, MUCH);
            String manifest = Files.readString(engine.resolve("CURRENT")).strip();
            Path before = Files.copy(engine.resolve(manifest), temporary.resolve("before"));
            append(table, MUCH);
            StoreRig.copy(engine, lost);
            Files.copy(before, lost.resolve(manifest), StandardCopyOption.REPLACE_EXISTING);
        }
        try (LogTable table = RocksLogTable.open(lost, IDENTITY)) {
            assertThatThrownBy(table::load).isInstanceOf(IOException.class)
                    .hasMessage("its log ends with instance 8, and was durable up to 12");
        }
    }

    @Test
    void anotherLogIsNamedBeforeMuchOfItIsWritten() throws IOException {
        try (LogTable table = RocksLogTable.open(engine, IDENTITY)) {
            append(table, MUCH);
        }
        try (LogTable table = RocksLogTable.open(engine, IDENTITY)) {
            assertThat(table.load().logId()).isEqualTo(StoreRig.LOG).isNotEqualTo(LogId.UNKNOWN);
            requireInstances(table, 1, 4, MUCH);
        }
    }
}
