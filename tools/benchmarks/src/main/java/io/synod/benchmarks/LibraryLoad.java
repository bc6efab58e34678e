package io.synod.benchmarks;

import io.synod.Codec;
import io.synod.Command;
import io.synod.Log;
import io.synod.Query;
import io.synod.Replicated;
import io.synod.Synod;
import io.synod.lock.Lease;
import io.synod.lock.Locks;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.ConcurrentHistogram;

/**
 * Puts a cluster under load through the library of applications, and prints calls a second and p50 in microseconds.
 *
 * <pre>
 *   LibraryLoad CLUSTER-FILE append|call|read|lock|one-lock OUTSTANDING WARMUP-SECONDS SECONDS
 * </pre>
 */
public final class LibraryLoad {

    interface Counter {
        @Command
        long increment();

        @Query
        long count();
    }

    private static final class InMemory implements Counter {
        private long count;

        @Override
        public long increment() {
            return ++count;
        }

        @Override
        public long count() {
            return count;
        }
    }

    /** One after the other by one caller; what it throws ends the benchmark. */
    @FunctionalInterface
    private interface Call {
        void run(int caller) throws Exception;
    }

    /** Begins a call that ends later. */
    @FunctionalInterface
    private interface AsyncCall {
        CompletableFuture<?> begin();
    }

    /** One chain of calls in so many is timed: a clock and a histogram cost as much as an append, and synod bench times whole blocks. */
    private static final int TIMED_EVERY = 50;

    private final ConcurrentHistogram micros = new ConcurrentHistogram(3);
    private final LongAdder calls = new LongAdder();
    private final long beginNanos;
    private final long endNanos;
    /** When a chain that is timed last read the clock. */
    private volatile long lastNanos = System.nanoTime();

    private LibraryLoad(long warmupSeconds, long seconds) {
        beginNanos = System.nanoTime() + warmupSeconds * 1_000_000_000;
        endNanos = beginNanos + seconds * 1_000_000_000;
    }

    public static void main(String[] arguments) throws Exception {
        int outstanding = Integer.parseInt(arguments[2]);
        long seconds = Long.parseLong(arguments[4]);
        try (Synod synod = Synod.connect(Path.of(arguments[0]))) {
            LibraryLoad load = new LibraryLoad(Long.parseLong(arguments[3]), seconds);
            switch (arguments[1]) {
                case "append" -> {
                    Log<byte[]> log = synod.log(Codec.BYTES);
                    byte[] value = new byte[64];
                    load.pipeline(outstanding, () -> log.append(value));
                }
                case "call" -> {
                    try (Replicated<Counter> counter = synod.replicate("counter", Counter.class, new InMemory())) {
                        load.pipeline(outstanding, () -> counter.async(Counter::increment));
                    }
                }
                case "read" -> {
                    try (Replicated<Counter> counter = synod.replicate("counter", Counter.class, new InMemory())) {
                        load.callers(outstanding, _ -> counter.read().count());
                    }
                }
                case "lock", "one-lock" -> {
                    boolean one = arguments[1].equals("one-lock");
                    try (Locks locks = new Locks(synod, "locks")) {
                        load.callers(outstanding, caller -> {
                            try (Lease lease = locks.acquire(one ? "lock" : "lock " + caller)) {
                                lease.fencingNumber();
                            }
                        });
                    }
                }
                default -> throw new IllegalArgumentException("no such load: " + arguments[1]);
            }
            System.out.printf("%d %d%n", load.calls.sum() / seconds, load.micros.getValueAtPercentile(50));
        }
    }

    private void note(long begunNanos) {
        long now = System.nanoTime();
        if (begunNanos - beginNanos >= 0 && now - endNanos < 0) {
            calls.increment();
            micros.recordValue((now - begunNanos) / 1_000);
        }
    }

    /** Keeps so many calls under way: the outcome of each begins the next. */
    private void pipeline(int outstanding, AsyncCall call) throws InterruptedException {
        CountDownLatch ended = new CountDownLatch(outstanding);
        // One outcome begins them all, so that they go out together from the first on.
        var _ = call.begin().whenComplete((_, _) -> {
            for (int i = 0; i < outstanding; i++) {
                next(call, ended, i % TIMED_EVERY == 0);
            }
        });
        ended.await();
    }

    private void next(AsyncCall call, CountDownLatch ended, boolean timed) {
        if (timed) {
            lastNanos = System.nanoTime();
        }
        long begunNanos = lastNanos;
        if (begunNanos - endNanos >= 0) {
            ended.countDown();
            return;
        }
        var _ = call.begin().whenComplete((_, failure) -> {
            if (failure == null && timed) {
                note(begunNanos);
            } else if (failure == null && begunNanos - beginNanos >= 0 && lastNanos - endNanos < 0) {
                calls.increment();
            }
            next(call, ended, timed);
        });
    }

    /** So many threads make one call after the other. */
    private void callers(int count, Call call) throws InterruptedException {
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int caller = i;
            threads.add(Thread.startVirtualThread(() -> {
                try {
                    while (System.nanoTime() - endNanos < 0) {
                        long begunNanos = System.nanoTime();
                        call.run(caller);
                        note(begunNanos);
                    }
                } catch (Exception e) {
                    throw new IllegalStateException(e);
                }
            }));
        }
        for (Thread thread : threads) {
            thread.join();
        }
    }
}
