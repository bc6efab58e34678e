package io.synod.benchmarks.cost;

import io.synod.Aggregate;
import io.synod.Append;
import io.synod.Codec;
import io.synod.Log;
import io.synod.LogConsumer;
import io.synod.Synod;
import io.synod.benchmarks.load.JsonEvents;
import io.synod.lock.Locks;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * The load of {@link SoakBenchmark}: two applications that share streams, locks and a consumer, and an operator who
 * erases a stream each minute. Its argument is the connection string. It prints its counts every second.
 */
public final class SoakLoad {

    static final String FAILED = "a call has failed: ";

    private static final long ROUND_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final int APPENDS_A_ROUND = 20;
    private static final int STREAMS = 10;
    /** New streams replace the old ones so often, because an aggregate cannot load a stream that retention has cut. */
    private static final int STREAM_SECONDS = 10;
    private static final Duration ERASURE_MAX = Duration.ofMinutes(1);

    private static final Map<String, Long> counts = new ConcurrentSkipListMap<>();

    private interface Work {
        void run(Synod synod) throws Exception;
    }

    private SoakLoad() {}

    public static void main(String[] arguments) throws InterruptedException {
        // The lives differ in length, so that the consumer moves from one application to the other.
        repeat(arguments[0], synod -> live(synod, 125));
        repeat(arguments[0], synod -> live(synod, 175));
        repeat(arguments[0], synod -> {
            Thread.sleep(ERASURE_MAX.dividedBy(2));
            long nextNanos = System.nanoTime() + ERASURE_MAX.dividedBy(2).toNanos();
            synod.log(Codec.BYTES).erase(stream("order", 0)).awaitCompletion(ERASURE_MAX);
            count("erasures", 1);
            TimeUnit.NANOSECONDS.sleep(nextNanos - System.nanoTime());
        });
        while (true) {
            System.out.println(counts);
            Thread.sleep(1_000);
        }
    }

    /** Has a thread do its work again and again, each time with a new connection. */
    private static void repeat(String url, Work work) {
        Thread.ofPlatform().start(() -> {
            while (true) {
                try (Synod synod = Synod.connect(url)) {
                    count("connections", 1);
                    work.run(synod);
                } catch (Exception e) {
                    System.err.println(FAILED + e + " at " + Instant.now());
                    count("failures", 1);
                    LockSupport.parkNanos(ROUND_NANOS);
                }
            }
        });
    }

    private static void live(Synod synod, int rounds) throws InterruptedException {
        Log<byte[]> log = synod.log(Codec.BYTES);
        JsonEvents events = new JsonEvents(System.nanoTime());
        Aggregate<Long, byte[]> carts = log.aggregateFrom(() -> 0L, (length, _) -> length + 1);
        CompletableFuture<?> consuming;
        try (Locks locks = new Locks(synod, "locks");
                LogConsumer<byte[]> consumer = log.consumer("shipping").streams("order-*")) {
            consuming = CompletableFuture.runAsync(() -> consumer.forEach(_ -> count("consumed", 1)),
                    Thread.ofPlatform()::start);
            long begunNanos = System.nanoTime();
            for (int round = 0; round < rounds; round++) {
                TimeUnit.NANOSECONDS.sleep(begunNanos + round * ROUND_NANOS - System.nanoTime());
                String order = stream("order", round);
                Stream.generate(() -> log.append(Append.of(events.next()).to(order))).limit(APPENDS_A_ROUND).toList()
                        .forEach(CompletableFuture::join);
                count("appends", APPENDS_A_ROUND);
                count("events read", log.stream(order).read().entries().size());
                var _ = carts.update(stream("cart", round), _ -> Append.of(events.next()));
                count("commands", 1);
                locks.acquire("lock-" + round % STREAMS).close();
                count("locks", 1);
            }
        }
        consuming.join();
    }

    private static String stream(String kind, int round) {
        return kind + "-" + Instant.now().getEpochSecond() / STREAM_SECONDS + "-" + round % STREAMS;
    }

    private static void count(String what, long more) {
        counts.merge(what, more, Long::sum);
    }
}
