package io.synod.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.Append;
import io.synod.Codec;
import io.synod.Log;
import io.synod.LogReader;
import io.synod.Replicated;
import io.synod.Synod;
import io.synod.SynodException;
import io.synod.lock.Lease;
import io.synod.lock.Locks;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks what an application may do with its own threads, and with those of the JDK, at no cost to the library. */
@Isolated
@Timeout(120)
@Tag("slow")
class ApplicationThreadsTests {

    private static final Duration SOON = Duration.ofSeconds(60);
    private static final CountDownLatch UNPINNED = new CountDownLatch(1);

    /** A virtual thread keeps its carrier while it initializes a class, and while it waits for another to do so. */
    private static final class Pin {
        static {
            awaitUninterruptibly(UNPINNED);
        }

        private Pin() {}

        static void hold() {}
    }

    @TempDir
    private Path directory;

    private static void awaitUninterruptibly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void membersAndClientsWorkWhileAllCarriersAndTheCommonPoolAreOccupied() throws Exception {
        try (Members members = new Members(directory, 3); ExecutorService callers = Executors.newFixedThreadPool(8)) {
            for (int i = 0; i < Runtime.getRuntime().availableProcessors(); i++) {
                Thread.startVirtualThread(() -> Pin.hold());
                ForkJoinPool.commonPool().execute(() -> awaitUninterruptibly(UNPINNED));
            }
            Thread starved = Thread.startVirtualThread(() -> {});
            members.startAll(node -> node);
            Synod synod = members.synod(0);

            Replicated<Counter> counter = Counter.at(synod);
            for (Future<Long> sum : IntStream.range(0, 100).mapToObj(_ -> callers.submit(() -> {
                counter.call().add(1);
                return counter.read().sum();
            })).toList()) {
                assertThat(sum.get(60, TimeUnit.SECONDS)).isPositive();
            }
            long snapshot = counter.snapshot();
            assertThat(Counter.at(members.synod(1)).read().sum()).isEqualTo(100);
            await().atMost(SOON).untilAsserted(() -> assertThat(
                    members.call(2, "/api/checkpoints?all=true", null).body()).contains("\"instance\":" + snapshot));

            Log<String> log = synod.log(Codec.TEXT);
            try (LogReader<String> reader = log.follow(synod.position().get(60, TimeUnit.SECONDS))) {
                log.append(Append.of("one").to("orders")).get(60, TimeUnit.SECONDS);
                assertThat(Objects.requireNonNull(reader.poll(SOON)).value()).isEqualTo("one");
            }
            try (Synod distant = Synod.connect(Map.of("paxos.cluster.replicas", members.addresses()));
                    LogReader<String> reader = distant.log(Codec.TEXT).followAll()) {
                assertThat(Objects.requireNonNull(reader.poll(SOON)).value()).isEqualTo("one");
                assertThat(distant.log(Codec.TEXT).stream("orders").readLast(1)).hasSize(1);
                assertThat(Counter.at(distant).read().sum()).isEqualTo(100);
            }
            try (Locks locks = new Locks(synod, "locks");
                    Lease lease = Objects.requireNonNull(locks.tryAcquire("key", SOON, SOON, false))) {
                lease.renew(Duration.ofHours(1), SOON);
                assertThat(lease.remaining()).isGreaterThan(SOON);
            }
            assertThat(starved.isAlive()).as("no carrier was free").isTrue();
        } finally {
            UNPINNED.countDown();
        }
    }

    @Test
    void aCallbackThatBlocksIsReportedAndCostsNoLease() throws Exception {
        CountDownLatch freed = new CountDownLatch(1);
        try (Synod synod = EmbeddedSynod.inMemory(); Locks locks = new Locks(synod, "locks")) {
            Lease lease = Objects.requireNonNull(locks.tryAcquire("leader", SOON, Duration.ofMillis(1_500), true));
            Thread caller = Thread.currentThread();
            CountDownLatch blocked = new CountDownLatch(1);
            // A future that is complete already runs its callback on the calling thread.
            while (blocked.getCount() > 0) {
                var _ = synod.position().thenRun(() -> {
                    if (!Thread.currentThread().equals(caller)) {
                        blocked.countDown();
                        awaitUninterruptibly(freed);
                    }
                });
                var _ = blocked.await(100, TimeUnit.MILLISECONDS);
            }

            await().atMost(SOON).untilAsserted(() -> assertThat(synod.copyWarnings()).singleElement().asString()
                    .contains("a callback of a future has blocked", "ApplicationThreadsTests.awaitUninterruptibly"));
            await().atMost(SOON).until(lease::isHeld);

            freed.countDown();
            await().atMost(SOON).until(() -> synod.copyWarnings().isEmpty());
        } finally {
            freed.countDown();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void whatOutlivesItsSynodClosesQuietlyAndLeavesNoThread(boolean embedded) throws Exception {
        Leftovers leftovers = new Leftovers();
        List<AutoCloseable> late = new ArrayList<>();
        try (Members members = new Members(directory, 1)) {
            Synod member = members.start(0, node -> node);
            Synod synod = embedded ? member : Synod.connect(Map.of("paxos.cluster.replicas", members.addresses()));
            Log<String> log = synod.log(Codec.TEXT);
            log.append(Append.of("one").to("orders")).join();
            LogReader<String> reader = log.followAll();
            assertThat(reader.poll(SOON)).isNotNull();
            Replicated<Counter> counter = Counter.at(synod);
            Locks locks = new Locks(synod, "locks");
            late.addAll(List.of(counter.listen(String.class, _ -> {}), counter, reader, log.consumer("billing"),
                    Objects.requireNonNull(locks.tryAcquire("orders", SOON, Duration.ofHours(1), true)), locks, synod));
            FutureTask<Lease> waiter = new FutureTask<>(() -> locks.acquire("orders"));
            Thread waiting = Thread.ofPlatform().start(waiter);
            await().atMost(SOON).until(() -> waiting.getState() == Thread.State.TIMED_WAITING);

            synod.close();
            assertThatThrownBy(() -> waiter.get(5, TimeUnit.SECONDS)).hasCauseInstanceOf(SynodException.class);
            waiting.join();
        }
        await().atMost(Duration.ofSeconds(5)).untilAsserted(() -> assertThat(leftovers.newThreads()).isEmpty());
        for (AutoCloseable one : late) {
            one.close();
        }
        assertThat(leftovers.newThreads()).isEmpty();
    }
}
