package io.synod.node.acceptor.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.node.BitFlips;
import io.synod.node.FileKind;
import io.synod.node.UnfinishedFlush;
import io.synod.storage.EngineFiles;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** F30: a damaged store of an earlier format is converted whole, or is refused by name and left unchanged. */
// A thread that spins inside RocksDB cannot be interrupted.
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class OldStoreFlipsTests {

    private static final AcceptorRecovery WRITTEN = StoreBench.after(OldStores.small());

    @TempDir
    private Path directory;
    private Path killed;

    @BeforeEach
    void unpack() throws IOException {
        killed = OldStores.unpack("killed", directory);
        Files.writeString(killed.resolve("lock"), "process 1");
        // A restart would leave this file, but also one more SST file.
        Files.writeString(killed.resolve("store/reached"), "1\n");
    }

    private static List<Path> logs(Path store) throws IOException {
        return EngineFiles.files(store.resolve("store/engine"), ".log");
    }

    private Path manifest() throws IOException {
        return EngineFiles.manifest(killed.resolve("store/engine"));
    }

    private static void requireState(Path store, AcceptorRecovery expected) {
        try (StoreBench bench = StoreBench.open(store)) {
            assertThat(bench.recovered).isEqualTo(expected);
        }
    }

    private static void start(BitFlips.Flip flip) throws IOException {
        Map<Path, Integer> before = StoreBench.checksums(flip.directory());
        try {
            requireState(flip.directory(), WRITTEN);
        } catch (StoreUnusableException e) {
            flip.requireNamedIn(e, "rejoin acceptor");
            assertThat(StoreBench.checksums(flip.directory())).isEqualTo(before);
        }
    }

    @Test
    void aFlipInAnyKindOfFileIsRefusedByNameOrChangesNothing() throws IOException {
        new BitFlips(killed, OldStoreFlipsTests::start).inEach(FileKind.OF_A_STORE);
    }

    @Test
    void aWriteAheadLogThatComesBackAfterARefusedStartIsUsed() throws IOException {
        Path log = logs(killed).getLast();
        Path away = Files.move(log, directory.resolve("away"));
        assertThatThrownBy(() -> StoreBench.open(killed).close()).isInstanceOf(StoreUnusableException.class);

        Files.move(away, log);

        requireState(killed, WRITTEN);
    }

    /** RocksDB would replay the newer log alone, and the acceptor would forget the votes in the older log. */
    @Test
    void theOlderOfTwoWriteAheadLogsIsMissed() throws IOException {
        Path flushing = OldStores.unpack("flushing", directory);
        Path older = flushing.resolve(killed.relativize(logs(killed).getLast()));

        UnfinishedFlush.requireRefusedWithout(older, () -> StoreBench.open(flushing).close());

        requireState(flushing, StoreBench.after(OldStores.small(), OldStores.LATER));
    }

    /** RocksDB would forget an SST file and its votes, and still find the last commit in its write-ahead log. */
    @Test
    void aDamagedRecordOfTheManifestIsNotTakenForItsTornEnd() throws IOException {
        new BitFlips(killed, OldStoreFlipsTests::start).inLastHeaders(manifest(), 4);
    }

    @Test
    void aTornEndOfTheManifestIsNoDamage() throws IOException {
        byte[] tornRecord = {1, 2, 3, 4, 100, 0, 1, 42, 42};
        for (byte[] end : List.of(tornRecord, new byte[] {1, 2, 3}, new byte[100])) {
            Path torn = BitFlips.copy(killed, directory.resolve("torn-" + end.length));
            Files.write(torn.resolve(killed.relativize(manifest())), end, StandardOpenOption.APPEND);
            requireState(torn, WRITTEN);
        }
    }

    @Test
    void aFirstCommitOfWhichOnlyTheLaterPagesReachedTheDiskIsNoDamage() throws IOException {
        Path torn = OldStores.unpack("restarted", directory);
        Files.delete(torn.resolve("store/synced"));
        Files.write(logs(torn).getLast(), new byte[4_096], StandardOpenOption.WRITE);

        requireState(torn, WRITTEN);
    }

    @Test
    void theStoresOwnTextsAreNamedWhateverAFlipMakesOfThem() throws IOException {
        BitFlips flips = new BitFlips(killed, OldStoreFlipsTests::start);
        Path identity = killed.resolve("store/identity.properties");
        String text = Files.readString(identity);
        flips.at(identity, Stream.of("format=", "cluster=", "acceptor=", "tag.low=")
                .mapToLong(key -> 8L * (text.indexOf(key) + key.length())).toArray());
        flips.at(identity, 7);
        // The first bit makes the number much higher, and the second makes the file no text.
        Path reached = Files.writeString(killed.resolve("store/reached"), "10\n");
        flips.at(reached, 3, 7);
    }

    /** Only the file {@code synced} tells the last commit from a torn commit, and no earlier version synced it. */
    @Test
    void afterAPowerCutOnlyAFlipInTheLastCommitLooksLikeATornTail() throws IOException {
        Path log = logs(killed).getLast();
        int commits = OldStores.small().size();
        long inLast = bitAfterMark(log, commits);
        new BitFlips(killed, OldStoreFlipsTests::start).at(log, inLast);

        Files.delete(killed.resolve("store/synced"));
        new BitFlips(killed, OldStoreFlipsTests::start).at(log, bitAfterMark(log, commits - 1));
        AcceptorRecovery beforeLast = StoreBench.after(OldStores.small().subList(0, commits - 1));
        new BitFlips(killed, flip -> requireState(flip.directory(), beforeLast)).at(log, inLast);
    }

    /** The length of a reused log does not tell where its commits are. */
    private static long bitAfterMark(Path log, long commit) throws IOException {
        String mark = new String(StoreBench.IDENTITY.tag().mark(commit), StandardCharsets.ISO_8859_1);
        int at = Files.readString(log, StandardCharsets.ISO_8859_1).indexOf(mark);
        assertThat(at).isPositive();
        return 8L * (at + mark.length());
    }
}
