package io.synod.node.acceptor.storage;

import static io.synod.node.acceptor.storage.StoreBench.marked;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.acceptor.state.AcceptorWrite;
import io.synod.acceptor.state.UnreadableBatchException;
import io.synod.node.BitFlips;
import io.synod.node.Logged;
import io.synod.storage.DamagedStoreException;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule K10: an acceptor's store that has passed a scrub starts whole after a kill. */
class AcceptorScrubTests {

    private final List<AcceptorWrite> writes = new ArrayList<>();

    @TempDir
    private Path temporary;
    private Path directory;
    private StoreBench bench;
    private int kills;

    @BeforeEach
    void vote() {
        directory = temporary.resolve("acceptor-0");
        bench = StoreBench.open(directory);
        List.of(marked(1, "<trimmed>", 100), marked(2, "<overwritten>", 100), marked(2, "<second>", 100),
                marked(3, "<live>", 100), new AcceptorWrite.TrimAdvanced(1)).forEach(this::commit);
    }

    @AfterEach
    void close() {
        bench.close();
    }

    private void commit(AcceptorWrite write) {
        assertThat(bench.commit(write)).startsWith("committed");
        writes.add(write);
    }

    private void requireWholeAfterAKill() throws IOException {
        try (StoreBench after = StoreBench.open(BitFlips.copy(directory, temporary.resolve("killed-" + ++kills)))) {
            assertThat(after.recovered).isEqualTo(StoreBench.after(writes));
        }
    }

    @Test
    void aSoundStoreIsLeftAsItIs() throws Exception {
        bench.scrub();

        assertThat(StoreBench.segment(directory, 1)).exists();
    }

    @ParameterizedTest
    @ValueSource(strings = {"<trimmed>", "<overwritten>"})
    void damageToADeadBatchIsRepaired(String marker) throws Exception {
        Path damaged = StoreBench.flipMarker(directory, marker);
        assertThatThrownBy(this::requireWholeAfterAKill).isInstanceOf(StoreUnusableException.class);

        try (Logged logged = new Logged("io.synod.node.acceptor")) {
            bench.scrub();
            assertThat(logged.text()).contains("ERROR", damaged.toString());
        }

        assertThat(damaged).doesNotExist();
        requireWholeAfterAKill();
    }

    @Test
    void aChangedIdentityAndALostMarkAreWrittenAnew() throws Exception {
        Path identity = directory.resolve("store/identity.properties");
        Files.writeString(identity, Files.readString(identity).replace("tag.low=9", "tag.low=8"));
        assertThatThrownBy(this::requireWholeAfterAKill).isInstanceOf(StoreUnusableException.class);
        StoreBench.forgetSync(directory);

        bench.scrub();

        assertThat(directory.resolve("store/wal/synced")).exists();
        requireWholeAfterAKill();
    }

    @Test
    void damageToALiveBatchIsNamedWithTheWayOutUntilATrimEndsIt() throws Exception {
        Path damaged = StoreBench.flipMarker(directory, "<live>");

        for (int scrub = 0; scrub < 2; scrub++) {
            assertThatThrownBy(bench::scrub).isInstanceOf(DamagedStoreException.class)
                    .hasMessageContainingAll(damaged + " has lost the batch of instance 3", "rejoin acceptor 0");
        }
        assertThatThrownBy(() -> bench.stored.read(3, 1)).isInstanceOf(UnreadableBatchException.class)
                .hasMessageContaining(damaged.toString());

        commit(marked(4, "<later>", 100));
        commit(new AcceptorWrite.TrimAdvanced(3));
        bench.scrub();
        requireWholeAfterAKill();
    }

    /** Learners ask for a purge every few seconds, for as long as their erasure waits. */
    @Test
    void purgesThatKeepMeetingALiveDamagedBatchDoNotFillTheDisk() throws Exception {
        Path damaged = StoreBench.flipMarker(directory, "<live>");

        for (int purge = 0; purge < 10; purge++) {
            assertThatThrownBy(bench::purge).hasMessageContaining(damaged.toString());
        }

        assertThat(StoreBench.segments(directory)).hasSizeLessThanOrEqualTo(4);
        commit(marked(3, "<again>", 100));
        bench.purge();
        requireWholeAfterAKill();
    }
}
