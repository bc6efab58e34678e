package io.synod.node.acceptor.storage;

import static io.synod.node.acceptor.storage.StoreBench.accepted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.acceptor.state.AcceptorWrite;
import io.synod.node.acceptor.wal.SegmentSizes;
import io.synod.node.acceptor.wal.WriteAheadLog;
import io.synod.protocol.message.AcceptedEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Several threads use an acceptor's store at once, and an application may interrupt any of them. */
@Timeout(120)
class AcceptorThreadsTests {

    /** A few commits fill one of these segments. */
    private static final SegmentSizes SMALL = new SegmentSizes(16 << 10, 32 << 10, 8 << 10);

    @TempDir
    private Path directory;

    @AfterEach
    void clearTheInterrupt() {
        var _ = Thread.interrupted();
    }

    private static AcceptorWrite asWrite(AcceptedEntry entry) {
        return new AcceptorWrite.BatchAccepted(entry.instance(), entry.ballot(), entry.value());
    }

    private static AcceptorWrite vote(long instance) {
        return accepted(instance, (int) (instance * 997 % 6_000));
    }

    private static void requireVotes(WriteAheadLog log, long first, long last) throws IOException {
        assertThat(log.read(1, Integer.MAX_VALUE)).map(AcceptorThreadsTests::asWrite)
                .isEqualTo(LongStream.rangeClosed(first, last).mapToObj(AcceptorThreadsTests::vote).toList());
    }

    private WriteAheadLog create() throws IOException {
        WriteAheadLog.create(directory.resolve("wal"), StoreBench.IDENTITY, AcceptorRecovery.empty(StoreBench.STORAGE),
                SMALL);
        return open();
    }

    private WriteAheadLog open() throws IOException {
        return WriteAheadLog.open(directory.resolve("wal"), StoreBench.IDENTITY, SMALL);
    }

    @Test
    void anInterruptedThreadMakesConvertsAndOpensAStore() throws IOException {
        Path old = OldStores.unpack("killed", directory);
        for (Path store : List.of(directory.resolve("new"), old, old)) {
            Thread.currentThread().interrupt();
            try (StoreBench bench = StoreBench.open(store)) {
                assertThat(Thread.interrupted()).isTrue();
                assertThat(bench.recovered)
                        .isEqualTo(StoreBench.after(store.equals(old) ? OldStores.small() : List.of()));
            }
        }
    }

    @Test
    void anInterruptEndsAPurgeOrAScrubAndNoCommitOrRead() throws Exception {
        // With a clock that stands still, this thread makes every commit.
        try (StoreBench bench = StoreBench.open(directory, table -> table, -1, () -> 0)) {
            Thread.currentThread().interrupt();
            for (int instance = 1; instance <= 3; instance++) {
                assertThat(bench.commitHere(accepted(instance, 200_000))).isTrue();
                assertThat(bench.stored.read(instance, 1)).hasSize(1);
            }
            assertThatThrownBy(bench::purge).isInstanceOf(InterruptedException.class);
            Thread.currentThread().interrupt();
            assertThatThrownBy(bench::scrub).isInstanceOf(InterruptedException.class);

            assertThat(List.of(bench.nextReport(), bench.nextReport(), bench.nextReport()))
                    .containsExactly("committed 1", "committed 2", "committed 3");
            bench.purge();
            assertThat(bench.commit(accepted(4, 10))).isEqualTo("committed 4");
            assertThat(bench.stored.read(1, Integer.MAX_VALUE)).hasSize(4);
        }
    }

    @Test
    void theStoresOwnThreadOutlivesAnInterrupt() {
        try (StoreBench bench = StoreBench.open(directory, table -> new FailingTable(table, 0, new IOException()) {
            @Override
            public void commit(List<AcceptorWrite> writes) throws IOException {
                Thread.currentThread().interrupt();
                super.commit(writes);
            }
        }, StoreBench.BALLOT.proposerId(), System::nanoTime)) {
            assertThat(bench.commit(accepted(1, 10))).isEqualTo("committed 1");
            assertThat(bench.commit(accepted(2, 10))).isEqualTo("committed 2");
        }
    }

    @Test
    void anInterruptedThreadClosesAStoreWithItsLastCommit() {
        StoreBench bench = StoreBench.open(directory);
        bench.handOver(accepted(1, 10));

        Thread.currentThread().interrupt();
        bench.close();

        assertThat(Thread.interrupted()).isTrue();
        try (StoreBench again = StoreBench.open(directory)) {
            assertThat(again.recovered.accepted()).hasSize(1);
        }
    }

    /** A segment that the closed store still made could replace one in which the next store has voted. */
    @Test
    void theDirectoryStaysLockedWhileASegmentIsBeingMade() throws InterruptedException {
        CompletableFuture<Boolean> begun = new CompletableFuture<>();
        CompletableFuture<Boolean> diskAnswers = new CompletableFuture<>();
        StoreBench bench = StoreBench.open(directory, table -> new FailingTable(table, 0, new IOException()) {
            @Override
            public void maintain() throws IOException {
                begun.complete(true);
                diskAnswers.join();
                super.maintain();
            }
        });
        begun.join();
        Thread closing = Thread.ofPlatform().start(bench::close);
        try {
            // Other tasks are given a second to end.
            assertThat(closing.join(Duration.ofMillis(1_200))).isFalse();
        } finally {
            diskAnswers.complete(true);
            closing.join();
        }
        StoreBench.open(directory).close();
    }

    /** No spare segment is ready, so commits also make segments and sync their names. */
    @Test
    void interruptsInTheMiddleOfCallsFailNoCommitAndNoRead() throws Exception {
        int instances = 200;
        AtomicLong done = new AtomicLong();
        try (WriteAheadLog log = create()) {
            FutureTask<Boolean> votes = new FutureTask<>(() -> {
                for (long instance = 1; instance <= instances; instance = done.incrementAndGet() + 1) {
                    log.commit(List.of(vote(instance)));
                    assertThat(log.read(instance, 1)).hasSize(1);
                    var _ = Thread.interrupted();
                }
                log.purge(() -> {});
                return true;
            });
            Thread voter = Thread.ofPlatform().daemon().start(votes);
            SplittableRandom random = new SplittableRandom(1);
            // One interrupt for each commit lets even a slow disk make progress.
            for (long interrupted = -1; !votes.isDone(); LockSupport.parkNanos(random.nextLong(500_000))) {
                if (interrupted < done.get()) {
                    interrupted = done.get();
                    voter.interrupt();
                }
            }
            assertThat(votes.get()).isTrue();
        }
        try (WriteAheadLog log = open()) {
            requireVotes(log, 1, instances);
        }
    }

    @Test
    void commitsReadsMaintenancePurgesAndScrubsGoOnAtOnce() throws Exception {
        int kept = 10;
        AtomicLong durable = new AtomicLong();
        AtomicLong purges = new AtomicLong();
        CompletableFuture<Boolean> end = new CompletableFuture<>();
        try (WriteAheadLog log = create()) {
            List<FutureTask<Boolean>> others = new ArrayList<>();
            others.add(repeat(end, () -> {
                log.maintain();
                return true;
            }));
            others.add(repeat(end, () -> {
                long last = durable.get();
                List<AcceptedEntry> read = log.read(1, Integer.MAX_VALUE);
                for (int i = 0; i < read.size(); i++) {
                    assertThat(asWrite(read.get(i))).isEqualTo(vote(read.getFirst().instance() + i));
                }
                return last == 0 || read.getLast().instance() >= last;
            }));
            others.add(repeat(end, () -> {
                // Between purges, segments grow to the size at which they are used again.
                for (long until = durable.get() + 60; durable.get() < until && !end.isDone();) {
                    assertThat(log.scrub(() -> {})).isEmpty();
                }
                log.purge(() -> {});
                return purges.incrementAndGet() > 0;
            }));
            try {
                for (long next = 1; purges.get() < 4 && others.stream().noneMatch(FutureTask::isDone); next++) {
                    log.commit(List.of(vote(next), new AcceptorWrite.TrimAdvanced(Math.max(0, next - kept))));
                    durable.set(next);
                }
            } finally {
                end.complete(true);
            }
            for (FutureTask<Boolean> other : others) {
                assertThat(other.get()).isTrue();
            }
        }
        try (WriteAheadLog log = open()) {
            requireVotes(log, durable.get() - kept + 1, durable.get());
        }
    }

    /** Repeats a step on a thread of its own, until the end or until the step returns false. */
    private static FutureTask<Boolean> repeat(CompletableFuture<Boolean> end, Callable<Boolean> step) {
        FutureTask<Boolean> task = new FutureTask<>(() -> {
            while (!end.isDone()) {
                if (!step.call()) {
                    return false;
                }
                LockSupport.parkNanos(100_000);
            }
            return true;
        });
        Thread.ofPlatform().daemon().start(task);
        return task;
    }
}
