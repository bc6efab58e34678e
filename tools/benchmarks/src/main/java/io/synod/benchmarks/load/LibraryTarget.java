package io.synod.benchmarks.load;

import io.synod.Codec;
import io.synod.Command;
import io.synod.Log;
import io.synod.Replicated;
import io.synod.Synod;
import io.synod.cli.load.generator.LoadGenerator;
import io.synod.cli.load.generator.LoadTarget;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Loads a cluster through the library. Its own arguments are a cluster file or a connection string, and
 * {@code keyed|call}.
 */
public final class LibraryTarget implements LoadTarget {

    interface Counter {
        @Command
        long increment();
    }

    private static final class InMemory implements Counter {
        private long count;

        @Override
        public long increment() {
            return ++count;
        }
    }

    /**
     * One chain of calls in so many is timed: a clock and a histogram cost as much as an append, and synod bench times
     * whole blocks.
     */
    private static final int TIMED_EVERY = 50;

    private final String cluster;
    private final String operation;

    private LibraryTarget(String cluster, String operation) {
        this.cluster = cluster;
        this.operation = operation;
    }

    public static void main(String[] arguments) throws InterruptedException {
        LoadProgram.run(arguments, own -> new LibraryTarget(own.get(0), own.get(1)));
    }

    @Override
    public void drive(LoadGenerator load) throws Exception {
        try (Synod synod = cluster.contains("://") ? Synod.connect(cluster) : Synod.connect(Path.of(cluster))) {
            switch (operation) {
                case "keyed" -> {
                    Log<byte[]> log = synod.log(Codec.BYTES);
                    byte[] value = new byte[load.valueBytes()];
                    AtomicLong keys = new AtomicLong(System.nanoTime());
                    pipeline(load, () -> log.append(value, Long.toString(keys.incrementAndGet())));
                }
                case "call" -> {
                    try (Replicated<Counter> counter = synod.replicate("counter", Counter.class, new InMemory())) {
                        pipeline(load, () -> counter.async(Counter::increment));
                    }
                }
                default -> throw new IllegalArgumentException("no such operation: " + operation);
            }
        }
    }

    /** Keeps chains of calls under way, in each of which the outcome of one call begins the next. */
    private static void pipeline(LoadGenerator load, Supplier<CompletableFuture<?>> call) throws InterruptedException {
        CountDownLatch ended = new CountDownLatch(load.outstanding());
        // One outcome begins the warm-up and all chains, so that their calls go out together from the first on.
        var _ = call.get().whenComplete((_, _) -> {
            load.begin();
            for (int i = 0; i < load.outstanding(); i++) {
                next(load, call, ended, i % TIMED_EVERY == 0);
            }
        });
        ended.await();
    }

    private static void next(LoadGenerator load, Supplier<CompletableFuture<?>> call, CountDownLatch ended,
            boolean timed) {
        if (load.isOver()) {
            ended.countDown();
            return;
        }
        long begunNanos = timed ? System.nanoTime() : 0;
        var _ = call.get().whenComplete((_, failure) -> {
            if (failure != null) {
                load.fail(failure);
                ended.countDown();
                return;
            }
            if (timed) {
                load.done(1, begunNanos);
            } else {
                load.doneUntimed(1);
            }
            next(load, call, ended, timed);
        });
    }
}
