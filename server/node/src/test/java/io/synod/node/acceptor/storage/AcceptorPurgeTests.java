package io.synod.node.acceptor.storage;

import static io.synod.node.acceptor.storage.StoreBench.marked;
import static io.synod.node.learner.storage.FileSearch.holding;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.acceptor.state.AcceptorWrite;
import io.synod.node.BitFlips;
import io.synod.node.acceptor.wal.SegmentSizes;
import io.synod.node.acceptor.wal.WriteAheadLog;
import io.synod.protocol.message.AcceptedEntry;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an acceptor's store leaves in its files after a purge. */
class AcceptorPurgeTests {

    private static final String SECRET = "<secret>";
    private static final String KEPT = "<kept>";

    @TempDir
    private Path temporary;

    private Path directory() {
        return temporary.resolve("acceptor-0");
    }

    @Test
    void trimmedAndOverwrittenBatchesAreInNoSegmentAndNoSpare() throws Exception {
        Path wal = temporary.resolve("wal");
        SegmentSizes sizes = new SegmentSizes(64 << 10, 64 << 10, 16 << 10);
        WriteAheadLog.create(wal, StoreBench.IDENTITY, AcceptorRecovery.empty(StoreBench.STORAGE), sizes);
        try (WriteAheadLog log = WriteAheadLog.open(wal, StoreBench.IDENTITY, sizes)) {
            for (int instance = 1; instance <= 6; instance++) {
                log.commit(List.of(marked(instance, SECRET, 40_000)));
            }
            log.commit(List.of(marked(6, KEPT, 100), marked(7, KEPT, 100), new AcceptorWrite.TrimAdvanced(5)));
            // The trimmed segments become spares, with all their bytes.
            log.maintain();
            assertThat(holding(wal, SECRET)).hasSizeGreaterThan(2);

            log.purge(() -> {});

            assertThat(holding(wal, SECRET)).isEmpty();
            assertThat(log.read(1, Integer.MAX_VALUE)).map(AcceptedEntry::instance).containsExactly(6L, 7L);
        }
    }

    @Test
    void votesGoOnDuringPurgesAndNoneIsLost() throws Exception {
        long last = 1;
        try (StoreBench bench = StoreBench.open(directory())) {
            bench.commit(marked(1, SECRET, 100_000), new AcceptorWrite.TrimAdvanced(1));
            FutureTask<Boolean> purges = new FutureTask<>(() -> {
                bench.purge();
                bench.purge();
                return true;
            });
            new Thread(purges).start();
            do {
                assertThat(bench.commit(marked(++last, KEPT, 100))).startsWith("committed");
            } while (!purges.isDone());
            assertThat(purges.get()).isTrue();
            assertThat(holding(directory(), SECRET)).isEmpty();
        }
        try (StoreBench bench = StoreBench.open(directory())) {
            assertThat(bench.stored.read(2, Integer.MAX_VALUE)).map(AcceptedEntry::instance)
                    .isEqualTo(LongStream.rangeClosed(2, last).boxed().toList());
        }
    }

    @Test
    void aRestartedAcceptorPurgesWhatItsFormerLifeLeft() throws Exception {
        Path killed = temporary.resolve("killed");
        try (StoreBench bench = StoreBench.open(directory())) {
            bench.commit(marked(1, SECRET, 100), marked(2, KEPT, 100));
        }
        try (StoreBench bench = StoreBench.open(directory())) {
            bench.commit(new AcceptorWrite.TrimAdvanced(1));
            BitFlips.copy(directory(), killed);
        }
        try (StoreBench bench = StoreBench.open(killed)) {
            assertThat(holding(killed, SECRET)).isNotEmpty();
            bench.purge();
            assertThat(holding(killed, SECRET)).isEmpty();
            assertThat(holding(killed, KEPT)).isNotEmpty();
        }
    }

    @Test
    void aCommitThatIsLostAfterAPurgeIsStillNoticed() throws Exception {
        Path damaged = temporary.resolve("damaged");
        try (StoreBench bench = StoreBench.open(directory())) {
            bench.commit(marked(1, SECRET, 100), new AcceptorWrite.TrimAdvanced(1));
            bench.purge();
            bench.commit(marked(2, "<lost>", 100));
            bench.commit(marked(3, KEPT, 100));
            BitFlips.copy(directory(), damaged);
        }
        StoreBench.forgetSync(damaged);
        Path segment = StoreBench.flipMarker(damaged, "<lost>");

        assertThatThrownBy(() -> StoreBench.open(damaged).close()).isInstanceOf(StoreUnusableException.class)
                .hasMessageContaining("was durable and cannot be read; the damage is in " + segment);
    }

    @Test
    void aClosedStoreRefusesAPurge() {
        StoreBench bench = StoreBench.open(directory());
        bench.close();

        assertThatThrownBy(bench::purge).isInstanceOf(IOException.class).hasMessageContaining("closed");
    }
}
