package io.synod.node.acceptor.storage;

import static io.synod.storage.BlockFile.BLOCK_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.acceptor.state.AcceptorWrite;
import io.synod.node.BitFlips;
import io.synod.node.FileKind;
import io.synod.protocol.Ballot;
import io.synod.protocol.LogId;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** F30: after a flipped bit an acceptor has all its promises and votes, or refuses to start and names the file. */
class AcceptorFlipsTests {

    private static final String REMEDY = "rejoin acceptor";

    @TempDir
    private Path directory;

    private final List<AcceptorWrite> writes = new ArrayList<>();
    private Path stopped;

    /** Leaves a store whose first segment is nearly full. The second has one vote, and then two promises. */
    @BeforeEach
    void stopAStore() {
        writes.add(new AcceptorWrite.LogFormed(new LogId(7)));
        for (int instance = 1; instance <= 6; instance++) {
            writes.add(StoreBench.accepted(instance, instance <= 5 ? 48_000 : 3_000 + 4 * BLOCK_BYTES));
        }
        writes.add(new AcceptorWrite.Promised(new Ballot(8, 0, 1)));
        writes.add(new AcceptorWrite.Promised(new Ballot(9, 0, 1)));
        stopped = directory.resolve("stopped");
        try (StoreBench bench = StoreBench.open(stopped)) {
            writes.forEach(write -> assertThat(bench.commit(write)).startsWith("committed"));
        }
    }

    private static void requireState(Path store, List<AcceptorWrite> after) {
        try (StoreBench bench = StoreBench.open(store)) {
            AcceptorRecovery expected = StoreBench.after(after);
            assertThat(bench.recovered.accepted()).as("votes").hasSameSizeAs(expected.accepted());
            assertThat(bench.recovered).isEqualTo(expected);
        }
    }

    private void start(BitFlips.Flip flip) throws IOException {
        Map<Path, Integer> before = StoreBench.checksums(flip.directory());
        try {
            requireState(flip.directory(), writes);
        } catch (StoreUnusableException e) {
            flip.requireNamedIn(e, REMEDY);
            assertThat(StoreBench.checksums(flip.directory())).isEqualTo(before);
        }
    }

    @Test
    void aFlipInAnyKindOfFileIsRefusedByNameOrChangesNothing() throws IOException {
        BitFlips flips = new BitFlips(stopped, this::start);
        flips.inEach(FileKind.OF_AN_ACCEPTOR);
        // A random bit is mostly one of the zeros behind the mark or behind the last commit.
        flips.at(stopped.resolve("store/wal/synced"), 0, 8 * 20, 8 * 31);
        flips.at(StoreBench.segment(stopped, 1), 0, 8 * 100_000);
        flips.at(StoreBench.segment(stopped, 2), 0, 8 * 1_000);
    }

    @Test
    void aSegmentThatIsMissingOrCutShortIsNamedAndIsUsedWhenItComesBack() throws IOException {
        StoreBench.forgetSync(stopped);
        for (Path segment : List.of(StoreBench.segment(stopped, 1), StoreBench.segment(stopped, 2))) {
            byte[] bytes = Files.readAllBytes(segment);
            Files.delete(segment);
            requireRefused(segment + " is missing");
            for (int length : new int[] {0, bytes.length / 2}) {
                Files.write(segment, Arrays.copyOf(bytes, length));
                requireRefused(segment.toString());
            }
            Files.write(segment, bytes);
        }
        requireState(stopped, writes);
    }

    private void requireRefused(String words) {
        assertThatThrownBy(() -> StoreBench.open(stopped).close()).isInstanceOf(StoreUnusableException.class)
                .hasMessageContainingAll(words, "put it back", REMEDY);
    }

    @Test
    void theStoresIdentityIsNamedWhateverAFlipMakesOfIt() throws IOException {
        BitFlips flips = new BitFlips(stopped, this::start);
        Path identity = stopped.resolve("store/identity.properties");
        String text = Files.readString(identity);
        flips.at(identity, Stream.of("format=", "cluster=", "acceptor=", "storage.random=", "tag.low=")
                .mapToLong(key -> 8L * (text.indexOf(key) + key.length())).toArray());
        flips.at(identity, 7);
    }

    /**
     * The last commit is told from a torn commit only by the file {@code synced}, which is written a little later. So a
     * flip there goes unnoticed if a crash has come in between. No earlier commit is lost like this.
     */
    @Test
    void afterAPowerCutOnlyAFlipInTheLastCommitLooksLikeATornTail() throws IOException {
        Path segment = StoreBench.segment(stopped, 2);
        long inLast = 8 * (6L * BLOCK_BYTES + 100);
        new BitFlips(stopped, this::start).at(segment, inLast);

        StoreBench.forgetSync(stopped);
        new BitFlips(stopped, this::start).at(segment, inLast - 8 * BLOCK_BYTES);
        new BitFlips(stopped, flip -> requireState(flip.directory(), writes.subList(0, writes.size() - 1)))
                .at(segment, inLast);
    }
}
