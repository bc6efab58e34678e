package io.synod.runtime.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.protocol.ClusterLayout;
import io.synod.protocol.NodeType;
import io.synod.protocol.RoleType;
import io.synod.protocol.message.Message;
import io.synod.role.Effects;
import io.synod.role.Output;
import io.synod.role.Role;
import io.synod.role.Sender;
import io.synod.role.Write;
import io.synod.runtime.Node;
import io.synod.runtime.setup.NodeCounters.Count;
import io.synod.runtime.setup.NodeSettings;
import io.synod.runtime.storage.MemoryStorage;
import io.synod.runtime.storage.Storage;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EventLoopTests {

    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private record Said(String text) implements Output, Write {}

    /** A role that says when it starts, when its timer fires and when it stops. */
    private static final class Sayer implements Role {
        private long deadlineNanos = Long.MAX_VALUE;
        private int writesWhenCommitted;
        private boolean committed;

        @Override
        public void onCommitted() {
            committed = true;
        }

        @Override
        public RoleType type() {
            return RoleType.ACCEPTOR;
        }

        @Override
        public void onStart(long nowNanos, Effects effects) {
            effects.output(new Said("start"));
        }

        @Override
        public void onMessage(Sender from, Message message, long nowNanos, Effects effects) {}

        @Override
        public void onRound(long nowNanos, Effects effects) {
            if (committed && writesWhenCommitted > 0) {
                writesWhenCommitted--;
                effects.write(new Said("more"));
            }
            if (nowNanos - deadlineNanos >= 0) {
                deadlineNanos = Long.MAX_VALUE;
                effects.output(new Said("timer"));
            }
        }

        @Override
        public long nextDeadlineNanos() {
            return deadlineNanos;
        }

        @Override
        public void onStop(long nowNanos, Effects effects) {
            effects.output(new Said("stop"));
        }
    }

    private volatile long stoppedNanos;
    private final NoNetwork network = new NoNetwork();
    private final Sayer role = new Sayer();
    private final BlockingQueue<String> said = new LinkedBlockingQueue<>();
    private final BlockingQueue<Long> commits = new LinkedBlockingQueue<>();
    private Storage storage = (number, _) -> commits.add(number);
    private final Node node = new Node(
            NodeSettings.of(NodeType.ACCEPTOR, 0, 7, 1, new ClusterLayout(1, 1, 1, false), 1_472), List.of(role),
            new Storage() {
                @Override
                public void commit(long number, List<Write> writes) {
                    storage.commit(number, writes);
                }

                @Override
                public boolean leavesCommit() {
                    return storage.leavesCommit();
                }

                @Override
                public void commitHere() {
                    storage.commitHere();
                }
            }, output -> said.add(((Said) output).text()), network,
            new SplittableRandom(1));
    private final EventLoop loop = new EventLoop(node, network,
            () -> stoppedNanos == 0 ? System.nanoTime() : stoppedNanos, 4);

    @AfterEach
    void stop() throws InterruptedException {
        loop.stop();
        loop.awaitEnd(TIMEOUT_NANOS);
    }

    @Test
    void aLoopStartsItsRolesRunsCallsAndLetsThemSayGoodbye() throws Exception {
        loop.start("test-loop");
        assertThat(next()).isEqualTo("start");
        String thread = loop.call((_, _) -> Thread.currentThread().getName(), TIMEOUT_NANOS);
        assertThat(thread).isEqualTo("test-loop");
        loop.stop();
        assertThat(loop.awaitEnd(TIMEOUT_NANOS)).isTrue();
        assertThat(next()).isEqualTo("stop");
        assertThat(loop.state()).isEqualTo(EventLoop.State.STOPPED);
        assertThat(network.closed.getCount()).isZero();
    }

    @Test
    void anIdleLoopShowsThatItIsAlive() throws Exception {
        loop.start("test-loop");
        assertThat(next()).isEqualTo("start");
        long deadlineNanos = System.nanoTime() + TIMEOUT_NANOS;

        stoppedNanos = System.nanoTime() + TimeUnit.HOURS.toNanos(1);
        while (loop.sinceLastRoundNanos() > 0 && System.nanoTime() - deadlineNanos < 0) {
            network.wakeup();
            Thread.sleep(1);
        }

        assertThat(loop.sinceLastRoundNanos()).isZero();
    }

    @Test
    void aLongRoundIsTheLongestPauseAndWaitingIsNone() throws Exception {
        stoppedNanos = 1;
        loop.start("test-loop");
        network.readsBeforeFirstWait.get();
        stoppedNanos = 900_000_001;
        loop.call((_, _) -> stoppedNanos = 970_000_001, TIMEOUT_NANOS);
        loop.call((_, _) -> 0, TIMEOUT_NANOS);

        assertThat(loop.longestPauseNanos()).isEqualTo(70_000_000);
    }

    @Test
    void aLoopThatIsStoppedRightAfterItsStartEndsInOrder() throws Exception {
        loop.start("test-loop");
        loop.stop();

        assertThat(loop.awaitEnd(TIMEOUT_NANOS)).isTrue();
        assertThat(said).containsExactly("start", "stop");
        assertThatThrownBy(() -> loop.start("test-loop")).hasMessage("a loop runs once; this one is STOPPED");
    }

    @ParameterizedTest
    @CsvSource({"4, 1", "5, 2"})
    void theLoopReadsAgainBeforeItWaitsOnlyAfterABusyRound(int datagrams, int reads) throws Exception {
        network.arrived.set(datagrams);

        loop.start("test-loop");

        assertThat(network.readsBeforeFirstWait.get(TIMEOUT_NANOS, TimeUnit.NANOSECONDS)).isEqualTo(reads);
    }

    @Test
    void whatATaskRecordsIsCarriedOut() throws Exception {
        loop.start("test-loop");
        assertThat(next()).isEqualTo("start");
        assertThat(loop.execute((_, effects) -> effects.output(new Said("task")))).isTrue();
        assertThat(next()).isEqualTo("task");
    }

    @Test
    void aTimerFiresAtItsDeadlineThoughNothingArrives() throws Exception {
        loop.start("test-loop");
        assertThat(next()).isEqualTo("start");
        long before = System.nanoTime();
        loop.execute((nowNanos, _) -> role.deadlineNanos = nowNanos + 20_000_000);
        assertThat(next()).isEqualTo("timer");
        assertThat(System.nanoTime() - before).isGreaterThanOrEqualTo(20_000_000);
    }

    @Test
    void anIdleLoopWaits() throws Exception {
        loop.start("test-loop");
        assertThat(next()).isEqualTo("start");
        for (int i = 0; i < 100; i++) {
            loop.call((_, _) -> 1, TIMEOUT_NANOS);
        }
        // Each call wakes it once at most; beyond that it comes round about once a second.
        assertThat(network.waits.get()).isLessThan(250);
    }

    @Test
    void aReportFromTheStoresThreadReleasesTheNextCommit() throws Exception {
        loop.start("test-loop");
        write("1");
        assertThat(commits.poll(10, TimeUnit.SECONDS)).isEqualTo(1);
        write("2");
        loop.call((_, _) -> 1, TIMEOUT_NANOS);
        assertThat(commits).as("one commit in flight at most").isEmpty();
        loop.committed(1);
        assertThat(commits.poll(10, TimeUnit.SECONDS)).isEqualTo(2);
        loop.commitFailed(2, new IOException("EIO"));
        // A round that has begun may still run the first call before it takes the report.
        loop.call((_, _) -> 1, TIMEOUT_NANOS);
        write("3");
        Throwable failure = loop.call((_, _) -> node.storageFailure(), TIMEOUT_NANOS);
        assertThat(failure).hasMessage("EIO");
        assertThat(commits).as("nothing is handed over after a failure").isEmpty();
    }

    /** A store that leaves each commit to the loop's thread. */
    private final class OnTheLoop implements Storage {
        private final BlockingQueue<String> commits = new LinkedBlockingQueue<>();
        private final Semaphore disk;
        private volatile long left;

        OnTheLoop(int commitsAtOnce) {
            disk = new Semaphore(commitsAtOnce);
        }

        @Override
        public void commit(long number, List<Write> writes) {
            left = number;
        }

        @Override
        public boolean leavesCommit() {
            return left != 0;
        }

        @Override
        public void commitHere() {
            long number = left;
            commits.add(number + " by " + Thread.currentThread().getName() + " after " + network.flushes);
            disk.acquireUninterruptibly();
            left = 0;
            loop.committed(number);
        }
    }

    /**
     * After the datagrams of the round have left; what the report releases, and what was written meanwhile, goes on at
     * once.
     */
    @Test
    void aStoreMayCommitOnTheLoopsThread() throws Exception {
        stoppedNanos = System.nanoTime(); // or another thread might take over, if this one is held up
        OnTheLoop store = new OnTheLoop(Integer.MAX_VALUE);
        storage = store;
        loop.start("test-loop");
        assertThat(next()).isEqualTo("start");
        loop.call((_, _) -> 1, TIMEOUT_NANOS);
        role.writesWhenCommitted = 1;
        int before = loop.call((_, effects) -> {
            effects.write(new Said("1"));
            return network.flushes.get();
        }, TIMEOUT_NANOS);
        assertThat(store.commits.poll(10, TimeUnit.SECONDS)).isEqualTo("1 by test-loop after " + (before + 1));
        assertThat(store.commits.poll(10, TimeUnit.SECONDS)).isEqualTo("2 by test-loop after " + (before + 2));
        int after = loop.call((_, _) -> network.flushes.get(), TIMEOUT_NANOS);
        assertThat(after).isEqualTo(before + 3);
        assertThat(node.counters().get(Count.COMMITS)).isEqualTo(2);
    }

    /** F07: who says nothing while its disk is slow would count as gone. */
    @Test
    void anotherThreadDrivesTheNodeWhileACommitIsSlow() throws Exception {
        OnTheLoop store = new OnTheLoop(0);
        storage = store;
        loop.start("test-loop");
        for (int commit = 1; commit <= 3; commit++) {
            String driver = commit % 2 == 1 ? "test-loop" : "test-loop-2";
            String other = commit % 2 == 1 ? "test-loop-2" : "test-loop";
            write(String.valueOf(commit));
            assertThat(store.commits.poll(10, TimeUnit.SECONDS)).startsWith(commit + " by " + driver + " after");
            String drives = loop.call((_, _) -> Thread.currentThread().getName(), TIMEOUT_NANOS);
            assertThat(drives).isEqualTo(other);
            assertThat(node.counters().get(Count.COMMITS)).isEqualTo(commit - 1);
            store.disk.release();
            while (node.counters().get(Count.COMMITS) < commit) {
                loop.call((_, _) -> 1, TIMEOUT_NANOS);
            }
        }
        write("4");
        assertThat(store.commits.poll(10, TimeUnit.SECONDS)).startsWith("4 by test-loop-2");
        loop.stop();
        assertThat(loop.awaitEnd(TIMEOUT_NANOS)).as("with a disk that hangs").isTrue();
        assertThat(loop.state()).isEqualTo(EventLoop.State.STOPPED);
        store.disk.release();
    }

    @Test
    void memoryStorageReportsAtOnce() throws Exception {
        MemoryStorage memory = new MemoryStorage();
        memory.attach(loop);
        storage = memory;
        loop.start("test-loop");
        write("1");
        write("2");
        // All three may run in one round, before its end hands the writes over; the next call runs in another.
        loop.call((_, _) -> 1, TIMEOUT_NANOS);
        loop.call((_, _) -> 1, TIMEOUT_NANOS);
        assertThat(node.counters().get(Count.COMMITS)).isPositive();
        assertThat(loop.state()).isEqualTo(EventLoop.State.RUNNING);
    }

    @Test
    void aTaskThatThrowsFailsTheNodeAndCallersAreTold() throws Exception {
        loop.start("test-loop");
        CompletableFuture<Integer> answer = loop.call((_, _) -> {
            throw new IllegalStateException("broken");
        });
        assertThat(loop.awaitEnd(TIMEOUT_NANOS)).isTrue();
        assertThat(answer).isCompletedExceptionally();
        assertThat(loop.state()).isEqualTo(EventLoop.State.FAILED);
        assertThat(loop.failure()).hasMessage("broken");
        assertThat(loop.execute((_, _) -> {})).isFalse();
        assertThatThrownBy(() -> loop.call((_, _) -> 1, TIMEOUT_NANOS)).isInstanceOf(LoopUnavailableException.class)
                .hasMessageContaining("broken");
        assertThat(network.closed.getCount()).isZero();
    }

    @Test
    void callsBehindTheOneThatFailsTheNodeAreAnswered() throws Exception {
        loop.execute((_, _) -> {
            throw new IllegalStateException("broken");
        });
        CompletableFuture<Integer> behind = loop.call((_, _) -> 1);
        loop.start("test-loop");
        assertThat(loop.awaitEnd(TIMEOUT_NANOS)).isTrue();
        assertThat(behind).failsWithin(Duration.ofSeconds(10)).withThrowableOfType(ExecutionException.class)
                .withMessageContaining("the loop has failed");
    }

    @Test
    void nothingIsSentOfARoundThatFails() throws Exception {
        loop.start("test-loop");
        assertThat(next()).isEqualTo("start");
        loop.call((_, _) -> 1, TIMEOUT_NANOS);
        AtomicInteger flushes = new AtomicInteger();
        loop.execute((_, _) -> {
            flushes.set(network.flushes.get());
            throw new IllegalStateException("broken");
        });
        assertThat(loop.awaitEnd(TIMEOUT_NANOS)).isTrue();
        assertThat(network.flushes.get()).isEqualTo(flushes.get());
    }

    @Test
    void anExceptionOutsideTheRolesIsNoSilentDeath() throws Exception {
        loop.start("test-loop");
        assertThat(next()).isEqualTo("start");
        network.onReceive = new IllegalArgumentException("the flow is broken");
        network.wakeup();
        assertThat(loop.awaitEnd(TIMEOUT_NANOS)).isTrue();
        assertThat(loop.state()).isEqualTo(EventLoop.State.FAILED);
        assertThat(loop.failure()).hasMessage("the flow is broken");
    }

    @Test
    void aFullMailboxRefuses() throws Exception {
        for (int i = 0; i < 4; i++) {
            assertThat(loop.execute((_, effects) -> effects.output(new Said("waited")))).isTrue();
        }
        assertThat(loop.execute((_, _) -> {})).isFalse();
        assertThatThrownBy(() -> loop.call((_, _) -> 1, TIMEOUT_NANOS)).isInstanceOf(LoopUnavailableException.class)
                .hasMessageContaining("full: 4");
        loop.start("test-loop");
        assertThat(next()).isEqualTo("start");
        assertThat(next()).isEqualTo("waited");
    }

    @Test
    void callsThatWaitWhenTheLoopEndsAreAnswered() throws Exception {
        CompletableFuture<Integer> answer = loop.call((_, _) -> 1);
        loop.stop();
        assertThat(answer).isCompletedExceptionally();
    }

    @Test
    void aLoopRunsOnce() throws Exception {
        loop.start("test-loop");
        assertThat(next()).isEqualTo("start");
        loop.stop();
        assertThat(loop.awaitEnd(TIMEOUT_NANOS)).isTrue();
        assertThatThrownBy(loop::run).isInstanceOf(IllegalStateException.class).hasMessageContaining("STOPPED");
    }

    private void write(String text) {
        assertThat(loop.execute((_, effects) -> effects.write(new Said(text)))).isTrue();
    }

    private @Nullable String next() throws InterruptedException {
        return said.poll(TIMEOUT_NANOS, TimeUnit.NANOSECONDS);
    }
}
