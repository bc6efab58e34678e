package io.synod.system.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.synod.Codec;
import io.synod.Entry;
import io.synod.Log;
import io.synod.LogReader;
import io.synod.Position;
import io.synod.RefusedException;
import io.synod.Replicated;
import io.synod.Snapshots;
import io.synod.Synod;
import io.synod.SynodException;
import io.synod.UnknownOutcomeException;
import io.synod.lock.Lease;
import io.synod.lock.Locks;
import io.synod.system.support.Await;
import io.synod.system.support.Counter;
import io.synod.system.support.ProcessCluster;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The library of applications against a cluster of real processes. Each subclass has its own transport. */
@Isolated("its locks have short leases")
abstract class LibraryScenarios {

    private static final Duration SOON = Duration.ofSeconds(30);

    @TempDir
    private static Path directory;

    private static ProcessCluster cluster;

    @BeforeAll
    static void start() {
        cluster = ProcessCluster.up(directory, "--memory", "--proposers", "2", "--learners", "2");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /** Connects to the cluster in a data directory. */
    abstract Synod connectTo(Path data);

    private Synod connect() {
        return connectTo(cluster.synod().data());
    }

    @Test
    void valuesAreReadInTheOrderInWhichTheyWereAppended() throws Exception {
        try (Synod synod = connect()) {
            Log<String> log = synod.log(Codec.TEXT);
            Position before = synod.position().get();
            List<CompletableFuture<Position>> appended =
                    IntStream.range(0, 5_000).mapToObj(i -> log.append("value " + i)).toList();
            List<Position> positions = appended.stream().map(CompletableFuture::join).toList();
            try (LogReader<String> reader = log.follow(before)) {
                for (int i = 0; i < positions.size(); i++) {
                    assertThat(reader.poll(SOON)).isEqualTo(new Entry<>(positions.get(i), "value " + i));
                }
            }
            assertThat(log.append("once", "a-key").join()).isEqualTo(log.append("once", "a-key").join());
            assertThatThrownBy(() -> log.append("another", "a-key").join())
                    .hasCauseInstanceOf(RefusedException.class).hasMessageContaining("another value");
        }
    }

    @Test
    void whatFollowsOnAnOutcomeMayCallAndAfterTheEndEachCallStillHasAnOutcome() throws Exception {
        Log<String> log;
        try (Synod synod = connect();
                Replicated<Counter> counter = synod.replicate("followed", Counter.class, new Counter.InMemory())) {
            log = synod.log(Codec.TEXT);
            Log<String> open = log;
            CompletableFuture<Long> counted = log.append("first").thenApply(_ -> {
                var _ = open.append("second");
                counter.call().increment();
                return counter.read().count();
            });
            assertThat(counted.get(SOON.toSeconds(), TimeUnit.SECONDS)).isEqualTo(1);
        }
        assertThatThrownBy(() -> log.append("late").get(SOON.toSeconds(), TimeUnit.SECONDS))
                .hasCauseInstanceOf(RefusedException.class).hasMessageContaining("closed");
    }

    @Test
    void valuesThatFollowOnOneOutcomeKeepTheirOrderAndOneThatIsTooLargeIsRefusedAlone() throws Exception {
        try (Synod synod = connect()) {
            Log<String> log = synod.log(Codec.TEXT);
            List<CompletableFuture<Position>> appended = log.append("first")
                    .thenApply(_ -> List.of(log.append("a"), log.append("x".repeat(2 << 20)), log.append("b"),
                            log.append("c", "key-of-c"), log.append("d")))
                    .get(SOON.toSeconds(), TimeUnit.SECONDS);
            assertThatThrownBy(appended.get(1)::join).hasMessageContaining("largest size");
            assertThat(IntStream.of(0, 2, 3, 4).mapToObj(i -> appended.get(i).join()).toList()).doesNotHaveDuplicates()
                    .isSortedAccordingTo(
                            Comparator.comparingLong(Position::instance).thenComparingInt(Position::index));
        }
    }

    @Test
    void aLockIsFreeRightAfterItsReleaseAndAfterItsHolderWasClosed() throws Exception {
        for (int process = 0; process < 3; process++) {
            try (Synod synod = connect(); Locks locks = new Locks(synod, "released")) {
                for (int i = 0; i < 100; i++) {
                    Objects.requireNonNull(locks.tryAcquire("key", Duration.ZERO), "the lock is not free").close();
                }
                assertThat(locks.tryAcquire("key", Duration.ZERO)).isNotNull();
            }
        }
    }

    @Test
    void aCommandThatWaitsForTheNextKeepsItsPlace() throws Exception {
        try (Synod synod = connect();
                Replicated<Counter> counter = synod.replicate("ordered", Counter.class, new Counter.InMemory())) {
            for (int i = 0; i < 100; i++) {
                List<CompletableFuture<Long>> counts = counter.async(Counter::increment)
                        .thenApply(_ -> List.of(counter.async(Counter::increment),
                                counter.asyncWithNext(Counter::increment), counter.async(Counter::increment),
                                counter.asyncWithNext(Counter::increment),
                                CompletableFuture.completedFuture(counter.call().increment()),
                                counter.asyncWithNext(Counter::increment)))
                        .get(SOON.toSeconds(), TimeUnit.SECONDS);
                assertThat(counts.stream().map(CompletableFuture::join).toList()).isSorted();
            }
        }
    }

    /** Kills the leader, a learner and one copy of the application under load. */
    @Test
    void callsAreLinearizableWhoeverIsKilled() throws Exception {
        CounterHistory history = new CounterHistory();
        AtomicBoolean over = new AtomicBoolean();
        try (Synod synod = connect();
                Replicated<Counter> counter = synod.replicate("counter", Counter.class, new Counter.InMemory())) {
            List<Thread> callers = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                callers.add(Thread.startVirtualThread(() -> call(counter, history, over)));
            }
            Synod dying = connect();
            Replicated<Counter> copy = dying.replicate("counter", Counter.class, new Counter.InMemory());
            callers.add(Thread.startVirtualThread(() -> call(copy, history, over)));
            awaitMoreCalls(history);
            String leader = cluster.leader(List.of("proposer-0", "proposer-1"));
            cluster.kill(leader);
            awaitMoreCalls(history);
            cluster.kill("learner-0");
            awaitMoreCalls(history);
            dying.close();
            awaitMoreCalls(history);
            over.set(true);
            for (Thread caller : callers) {
                caller.join();
            }
            cluster.synod().run("start", "proposer", "2").requireOk();
            cluster.synod().run("start", "learner", "2").requireOk();

            long count = counter.read().count();
            history.requireLinearizable(count);
            try (Synod later = connect();
                    Replicated<Counter> late = later.replicate("counter", Counter.class, new Counter.InMemory())) {
                assertThat(late.read().count()).as("a copy that comes late").isEqualTo(count);
            }
        }
    }

    private static void awaitMoreCalls(CounterHistory history) {
        int before = history.size();
        Await.until("calls go on", SOON, () -> history.size() > before + 2_000);
    }

    private static void call(Replicated<Counter> counter, CounterHistory history, AtomicBoolean over) {
        for (int i = 0; !over.get(); i++) {
            boolean increment = i % 3 != 0;
            try {
                history.note(increment, () -> increment ? counter.call().increment() : counter.read().count());
            } catch (UnknownOutcomeException _) {
                history.noteUnknown();
            } catch (RefusedException e) {
                if (e.reason() == RefusedException.Reason.CLOSED) {
                    return;
                }
            } catch (SynodException e) {
                if (String.valueOf(e.getMessage()).contains("closed")) {
                    return;
                }
                throw e;
            }
        }
    }

    @Test
    @Timeout(60)
    void callsForLocksThatAreInterruptedLeaveNothingWrongBehind() throws Exception {
        Duration hour = Duration.ofHours(1);
        try (Synod synod = connect(); Locks locks = new Locks(synod, "interrupted")) {
            Lease shortened = Objects.requireNonNull(locks.tryAcquire("short", SOON, hour, false));
            Thread.currentThread().interrupt();
            var _ = catchThrowable(() -> shortened.renew(Duration.ofMillis(1)));
            var _ = Thread.interrupted();
            Lease kept = locks.acquire("kept");
            Thread.currentThread().interrupt();
            assertThatThrownBy(() -> locks.tryAcquire("kept", SOON, hour, false))
                    .isInstanceOf(InterruptedException.class);

            Await.until("the shorter lease counts, whatever became of it", SOON, () -> !shortened.isHeld());
            kept.close();
            assertThat(locks.tryAcquire("kept", SOON)).isNotNull();
        }
    }

    @Test
    void aNewReaderMissesNothingFromItsStartAndNothingBehindAValueThatItsCodecRefuses() throws Exception {
        Codec<Integer> numbers = new Codec<>() {
            @Override
            public byte[] encode(Integer number) {
                return Codec.TEXT.encode(number.toString());
            }

            @Override
            public Integer decode(byte[] bytes) {
                return Integer.valueOf(Codec.TEXT.decode(bytes));
            }
        };
        try (Synod synod = connect(); LogReader<Integer> reader = synod.log(numbers).followNew()) {
            List.of("1", "two", "3").forEach(text -> synod.log(Codec.TEXT).append(text).join());

            assertThat(Objects.requireNonNull(reader.poll(SOON)).value()).isEqualTo(1);
            assertThatThrownBy(() -> reader.poll(SOON)).isInstanceOf(NumberFormatException.class);
            assertThat(Objects.requireNonNull(reader.poll(SOON)).value()).isEqualTo(3);
        }
    }

    private static final class Unsaveable implements Counter, Snapshots {

        @Override
        public long increment() {
            return 0;
        }

        @Override
        public long count() {
            return 0;
        }

        @Override
        public void save(OutputStream out) {
            throw new AssertionError("cannot save");
        }

        @Override
        public void restore(InputStream in) {
            throw new AssertionError("cannot restore");
        }
    }

    @Test
    @Timeout(60)
    void anObjectThatCannotBeSavedIsRefusedAtOnce() {
        try (Synod synod = connect()) {
            assertThatThrownBy(() -> synod.replicate("unsaveable", Counter.class, new Unsaveable()))
                    .hasMessageContaining("cannot save");
        }
    }

    @Test
    void oneProcessAtATimeHoldsALockAndEachAHigherNumber() throws Exception {
        try (Synod one = connect(); Synod two = connect(); Locks here = new Locks(one, "locks");
                Locks there = new Locks(two, "locks")) {
            Lease first = here.acquire("orders");
            assertThat(there.tryAcquire("orders", Duration.ZERO)).isNull();
            CompletableFuture<Lease> next = new CompletableFuture<>();
            Thread.startVirtualThread(() -> {
                try {
                    next.complete(there.acquire("orders"));
                } catch (InterruptedException e) {
                    next.completeExceptionally(e);
                }
            });
            first.close();
            Lease second = next.get();
            assertThat(second.fencingNumber()).isGreaterThan(first.fencingNumber());
            second.close();

            // The other process's release may not be in the log yet. Nobody renews this lease, as if its process had
            // died.
            Lease silent = here.tryAcquire("orders", SOON, Duration.ofMillis(500), false);
            Lease heir = there.acquire("orders");
            assertThat(Objects.requireNonNull(silent).isHeld()).isFalse();
            assertThat(silent.renew(Duration.ofMillis(500))).isFalse();
            assertThat(heir.fencingNumber()).isGreaterThan(silent.fencingNumber());
        }
    }
}
