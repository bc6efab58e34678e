package io.synod.simulation;

import io.synod.simulation.cluster.Result;
import io.synod.simulation.failure.RunFailure;
import io.synod.simulation.node.Roles;
import io.synod.simulation.option.Mix;
import io.synod.simulation.option.Options;
import io.synod.simulation.world.FaultCounters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Runs many seeds, several at a time; each run is single-threaded and independent of the others. */
public final class SeedRunner {

    /** A run holds all disks of its cluster and all submitted values, which takes about this much at worst. */
    private static final long HEAP_BYTES_PER_RUN = 600L << 20;

    private final Mix mix;
    private final Roles roles;
    private final int threads;
    private final boolean keepGoing;

    /**
     * Creates a runner.
     *
     * @param threads how many seeds run at a time
     * @param keepGoing whether further seeds are begun after one has failed
     */
    public SeedRunner(Mix mix, Roles roles, int threads, boolean keepGoing) {
        this.mix = mix;
        this.roles = roles;
        this.threads = threads;
        this.keepGoing = keepGoing;
    }

    /** Returns a runner of genuine roles that stops at the first failure. */
    public static SeedRunner of(Mix mix) {
        return new SeedRunner(mix, Roles.GENUINE, defaultThreads(), false);
    }

    /** Returns how many runs fit this JVM at a time. More runs could fail each other by filling the heap. */
    static int defaultThreads() {
        return threadsFor(Runtime.getRuntime().availableProcessors(), Runtime.getRuntime().maxMemory());
    }

    static int threadsFor(int processors, long heapBytes) {
        return Math.clamp(heapBytes / HEAP_BYTES_PER_RUN, 1, processors);
    }

    /**
     * Runs {@code count} seeds from {@code firstSeed} on; after a failure it begins no other, unless it is to keep
     * going.
     *
     * @param listener takes each result, one at a time, in no particular order
     * @return the results of all seeds that were run
     */
    public Totals run(long firstSeed, long count, Consumer<Result> listener) {
        Totals totals = new Totals();
        AtomicLong next = new AtomicLong();
        AtomicBoolean failed = new AtomicBoolean();
        try (ExecutorService executor = Executors.newFixedThreadPool(threads)) {
            List<Future<?>> workers = new ArrayList<>();
            for (int i = 0; i < threads; i++) {
                workers.add(executor.submit(() -> {
                    for (long at = next.getAndIncrement(); at < count && !failed.get(); at = next.getAndIncrement()) {
                        Result result = run(Options.draw(firstSeed + at, mix));
                        if (result.failure() != null) {
                            failed.set(!keepGoing);
                        }
                        synchronized (totals) {
                            totals.add(result);
                            listener.accept(result);
                        }
                    }
                }));
            }
            for (Future<?> worker : workers) {
                worker.get();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while seeds ran", e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("a run ended without a result", e.getCause());
        }
        return totals;
    }

    /**
     * A run that fills the heap fails by its seed, so that it can be replayed and the results of the other seeds are
     * kept.
     */
    private Result run(Options options) {
        try {
            return Simulation.run(options, roles, null, false);
        } catch (OutOfMemoryError e) {
            return new Result(options, RunFailure.crash("the simulation", e), true, 0, 0, 0, 0, 0, Map.of(),
                    new FaultCounters(),
                    0);
        }
    }
}
