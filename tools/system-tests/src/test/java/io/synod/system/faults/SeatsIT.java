package io.synod.system.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.Append;
import io.synod.Codec;
import io.synod.ConflictException;
import io.synod.History;
import io.synod.Log;
import io.synod.LogConsumer;
import io.synod.Position;
import io.synod.RefusedException;
import io.synod.StreamEntry;
import io.synod.SynodException;
import io.synod.UnknownOutcomeException;
import io.synod.system.support.Await;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Tags;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Writers compete for seats through conditions, and a consumer counts the sales, while replicas are killed (rules T1 to
 * T8).
 */
@Tag(Tags.FAULTS)
@Isolated("replicas start again and again beside a load")
class SeatsIT {

    private static final int WRITERS = 50;
    private static final int SEATS = 100;
    private static final int CONNECTIONS = 5;
    private static final int COUNTERS = 2;
    private static final List<String> REPLICAS = List.of("replica-0", "replica-1", "replica-2");

    /** Seats come on sale in waves, with a kill in each. */
    private static final int WAVE = 25;

    private static final Duration PROGRESS_MAX = Duration.ofSeconds(90);
    private static final long PAUSE_NANOS = Duration.ofMillis(50).toNanos();

    /** Each bid is a text that no other has. These are the bids whose writers were told that they bought the seat. */
    private final Map<String, Position> won = new ConcurrentHashMap<>();

    /** The bids whose writers were told that they are not in the log. */
    private final Set<String> lost = ConcurrentHashMap.newKeySet();

    private final AtomicInteger bids = new AtomicInteger();
    private final AtomicInteger seenSold = new AtomicInteger();
    private final Queue<LogConsumer<String>> counters = new ConcurrentLinkedQueue<>();
    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile int onSale;
    private volatile boolean over;
    private volatile String lastTrouble = "none";

    @Test
    void eachSeatIsSoldOnceAndEachSaleCountedOnce(@TempDir Path directory) throws InterruptedException {
        try (ProcessCluster cluster = ProcessCluster.up(directory, "--replicas", "3")) {
            Path file = cluster.synod().data().resolve("cluster.properties");
            List<io.synod.Synod> connections =
                    Stream.generate(() -> io.synod.Synod.connect(file)).limit(CONNECTIONS).toList();
            try {
                List<Log<String>> logs = connections.stream().map(synod -> synod.log(Codec.TEXT)).toList();
                IntStream.range(0, COUNTERS).forEach(counter -> start(() -> count(logs.get(counter))));
                List<Thread> writers = IntStream.range(0, WRITERS)
                        .mapToObj(writer -> start(() -> buy(logs.get(writer % CONNECTIONS), writer % 2 == 0))).toList();
                sellWhileKilling(cluster);
                await("all writers are done", () -> writers.stream().noneMatch(Thread::isAlive));
                Log<String> log = logs.getFirst();
                await("all sales are counted", () -> log.stream("tally").read().entries().size() >= SEATS);
                end();
                check(log.streamsWithPrefix("seat-").read(), log.stream("tally").read());
            } finally {
                end();
                connections.forEach(io.synod.Synod::close);
            }
            assertThat(cluster.exceptionsLogged()).isEmpty();
        }
    }

    private void sellWhileKilling(ProcessCluster cluster) {
        while (onSale < SEATS) {
            int before = onSale;
            String leader = cluster.leader(REPLICAS);
            List<String> victims = switch (before / WAVE) {
                case 1 -> List.of(REPLICAS.get((REPLICAS.indexOf(leader) + 1) % REPLICAS.size()));
                case 2 -> REPLICAS;
                default -> List.of(leader);
            };
            onSale = before + WAVE;
            await("a wave is being sold", () -> seenSold.get() > before + 1);
            cluster.kill(victims.toArray(String[]::new));
            System.err.println("SeatsIT: killed " + victims + " at " + seenSold + " of " + onSale + " seats");
            cluster.startMissing();
            await("the wave is sold", () -> seenSold.get() == onSale);
        }
    }

    /** Bids for each seat in turn, until it is sold. */
    private void buy(Log<String> log, boolean usesKeys) {
        int seat = 0;
        while (seat < SEATS && !over) {
            try {
                if (seat >= onSale) {
                    LockSupport.parkNanos(PAUSE_NANOS);
                    continue;
                }
                History<String> history = log.stream("seat-" + seat).read();
                if (history.entries().isEmpty()) {
                    bid(log, history, usesKeys);
                } else {
                    seenSold.accumulateAndGet(++seat, Math::max);
                }
            } catch (SynodException e) {
                pauseAfter(e);
            }
        }
    }

    /** A bid under a key is repeated until it has won or is in conflict; one without a key may stay unknown. */
    private void bid(Log<String> log, History<String> history, boolean usesKey) {
        String bid = "bid-" + bids.incrementAndGet();
        Append<String> append = Append.of(bid).to(history.streams().getFirst()).ifUnchanged(history);
        do {
            try {
                won.put(bid, log.append(usesKey ? append.withKey(bid) : append).join());
                return;
            } catch (CompletionException e) {
                Throwable cause = e.getCause();
                if (cause instanceof ConflictException || cause instanceof RefusedException && !usesKey) {
                    lost.add(bid);
                    return;
                }
                if (!(cause instanceof RefusedException || cause instanceof UnknownOutcomeException)) {
                    throw e;
                }
                pauseAfter(e);
            }
        } while (usesKey && !over);
    }

    /** Runs the consumer, and starts it again when its rival has moved it or no learner answers. */
    private void count(Log<String> log) {
        try (LogConsumer<String> counter = log.consumer("counter").streams("seat-*")) {
            counters.add(counter);
            while (!over) {
                try {
                    counter.process(sale -> Append.of(sale.value()).to("tally"));
                } catch (SynodException e) {
                    pauseAfter(e);
                }
            }
        }
    }

    private void check(History<String> sales, History<String> tally) {
        System.err.println("SeatsIT: " + bids + " bids, " + won.size() + " won, " + lost.size() + " lost");
        assertThat(failures).isEmpty();
        assertThat(sales.entries()).flatMap(StreamEntry::streams)
                .containsExactlyElementsOf(IntStream.range(0, SEATS).mapToObj(seat -> "seat-" + seat).toList());
        assertThat(sales.entries().stream().collect(Collectors.toMap(StreamEntry::value, StreamEntry::position)))
                .containsAllEntriesOf(won);
        assertThat(won).hasSizeGreaterThan(SEATS / 2);
        assertThat(lost).hasSizeGreaterThan(SEATS).doesNotContainAnyElementsOf(sales.values());
        assertThat(tally.values()).isEqualTo(sales.values());
    }

    private Thread start(Runnable task) {
        threads.add(Thread.ofPlatform().daemon().uncaughtExceptionHandler((_, e) -> failures.add(e)).start(task));
        return threads.getLast();
    }

    private void pauseAfter(RuntimeException trouble) {
        lastTrouble = trouble.toString();
        LockSupport.parkNanos(PAUSE_NANOS);
    }

    private void await(String what, BooleanSupplier condition) {
        Await.until(what, PROGRESS_MAX, () -> !failures.isEmpty() || condition.getAsBoolean(),
                () -> seenSold + " seats are sold; the last trouble: " + lastTrouble);
        assertThat(failures).isEmpty();
    }

    private void end() throws InterruptedException {
        over = true;
        counters.forEach(LogConsumer::close);
        long endNanos = System.nanoTime() + PROGRESS_MAX.toNanos();
        for (Thread thread : threads) {
            var _ = thread.join(Duration.ofNanos(endNanos - System.nanoTime()));
        }
    }
}
