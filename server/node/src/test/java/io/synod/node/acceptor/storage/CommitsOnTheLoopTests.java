package io.synod.node.acceptor.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.acceptor.state.AcceptorWrite;
import io.synod.protocol.Ballot;
import io.synod.protocol.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which commits a {@link DurableAcceptorStore} leaves to the loop's thread, and what else may happen meanwhile. */
class CommitsOnTheLoopTests {

    @TempDir
    private Path temporary;

    private Path directory() {
        return temporary.resolve("acceptor-0");
    }

    @Test
    void theLoopCommitsWhileTheDiskIsQuick() {
        AtomicLong clock = new AtomicLong();
        AtomicLong commitNanos = new AtomicLong(2_000_000);
        try (StoreBench bench = StoreBench.open(directory(), table -> table, -1,
                () -> clock.getAndAdd(commitNanos.get()))) {
            assertThat(bench.commitHere(StoreBench.accepted(1, 10))).isTrue();
            commitNanos.set(2_000_001);
            assertThat(bench.commitHere(StoreBench.accepted(2, 10))).isTrue();
            commitNanos.set(1_000);
            assertThat(bench.commitHere(StoreBench.accepted(3, 10))).as("after a slow one").isFalse();
            assertThat(List.of(bench.nextReport(), bench.nextReport(), bench.nextReport()))
                    .containsExactly("committed 1", "committed 2", "committed 3");
            assertThat(bench.commitHere(new AcceptorWrite.TrimAdvanced(1))).as("after a quick one").isTrue();
            assertThat(bench.nextReport()).isEqualTo("committed 4");
            assertThat(bench.commitHere(StoreBench.accepted(4, 10))).isTrue();
            assertThat(bench.nextReport()).isEqualTo("committed 5");
            assertThat(bench.commitHere(new AcceptorWrite.Promised(StoreBench.BALLOT))).isTrue();
            bench.handOver(StoreBench.accepted(5, 10));
        }
        try (StoreBench bench = StoreBench.open(directory())) {
            assertThat(bench.recovered.accepted()).as("with what was left when the loop ended").hasSize(4);
        }
    }

    @Test
    void theTableIsClosedOnceTheLoopIsDoneWithIt() throws Exception {
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch durable = new CountDownLatch(1);
        AtomicBoolean closed = new AtomicBoolean();
        IOException never = new IOException();
        StoreBench bench = StoreBench.open(directory(),
                table -> new FailingTable(table, 0, never) {
                    @Override
                    public void commit(List<AcceptorWrite> writes) throws IOException {
                        begun.countDown();
                        try {
                            durable.await();
                        } catch (InterruptedException e) {
                            throw new IOException(e);
                        }
                        super.commit(writes);
                    }

                    @Override
                    public void close() {
                        closed.set(true);
                        super.close();
                    }
                }, -1, () -> 0);
        Thread loop = Thread.ofPlatform().start(() -> bench.commitHere(StoreBench.accepted(1, 10)));
        begun.await();
        Thread closer = Thread.ofPlatform().start(bench::close);
        await().until(() -> closer.getState() == Thread.State.TIMED_WAITING);
        assertThat(closed).isFalse();
        durable.countDown();
        loop.join();
        closer.join();
        assertThat(closed).isTrue();
        assertThat(bench.nextReport()).isEqualTo("committed 1");
    }

    @Test
    void aLoopThatLeadsDoesNotWaitForTheDisk() {
        try (StoreBench bench = StoreBench.open(directory(), table -> table, StoreBench.BALLOT.proposerId(),
                () -> 0)) {
            assertThat(bench.commitHere(new AcceptorWrite.Promised(StoreBench.BALLOT))).isTrue();
            assertThat(bench.commitHere(StoreBench.accepted(1, 10))).isFalse();
            assertThat(List.of(bench.nextReport(), bench.nextReport())).containsExactly("committed 1", "committed 2");
            Ballot others = new Ballot(9, StoreBench.BALLOT.proposerId() + 1, 1);
            assertThat(bench.commitHere(new AcceptorWrite.BatchAccepted(2, others, Bytes.ofUtf8("x")))).isTrue();
        }
    }
}
