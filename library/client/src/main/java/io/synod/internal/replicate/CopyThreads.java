package io.synod.internal.replicate;

import io.synod.internal.replicate.copy.CopyMachine;
import io.synod.runtime.thread.ScheduledThread;
import io.synod.runtime.thread.Scheduler;
import io.synod.runtime.thread.Threads;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds the threads that all copies of one connection share, so that a copy at rest costs no thread. None of them is a
 * virtual thread, because the application may occupy all carriers. They end soon after the last copy. They run
 * the application's code, so they are not the workers that a node's own tasks share. Thread-safe.
 */
public final class CopyThreads implements AutoCloseable {

    private static final long IDLE_MILLIS = 500;

    private final Set<Thread> started = ConcurrentHashMap.newKeySet();
    private final ThreadPoolExecutor pool = new ThreadPoolExecutor(0, Integer.MAX_VALUE, IDLE_MILLIS,
            TimeUnit.MILLISECONDS, new SynchronousQueue<>(), this::newThread, this::runLate);

    private final BoundedExecutor ticking = executor(1, 100);
    private final BoundedExecutor applying = executor(Math.max(4, Runtime.getRuntime().availableProcessors()), 10);
    private final BoundedExecutor loading = executor(16, 2_000);
    private final BoundedExecutor storing = executor(2, 2_000);
    private final BoundedExecutor listening = executor(4, 10);
    private final List<BoundedExecutor> executors = List.of(ticking, applying, loading, storing, listening);

    private final Set<LongConsumer> ticks = ConcurrentHashMap.newKeySet();
    private final Runnable eachTick;
    private volatile @Nullable ScheduledThread clock;
    private boolean isTicking;

    /** @param eachTick runs at each tick while there are copies, and must not wait */
    public CopyThreads(Runnable eachTick) {
        this.eachTick = eachTick;
    }

    private BoundedExecutor executor(int places, long slowTaskMillis) {
        return new BoundedExecutor(places, TimeUnit.MILLISECONDS.toNanos(slowTaskMillis), pool, System::nanoTime);
    }

    private Thread newThread(Runnable work) {
        started.removeIf(thread -> thread.getState() == Thread.State.TERMINATED);
        // The thread serves all objects, so it takes nothing over from the caller that happens to start it.
        Thread thread = Thread.ofPlatform().name("synod-objects").daemon().inheritInheritableThreadLocals(false)
                .unstarted(work);
        started.add(thread);
        return thread;
    }

    /** A copy whose command was stuck during {@link #close} still has to stop, and to fail its calls. */
    private void runLate(Runnable task, ThreadPoolExecutor closed) {
        newThread(task).start();
    }

    /** Runs the ticks of copies. */
    BoundedExecutor ticking() {
        return ticking;
    }

    /** Runs what copies do with the values of the local log, and the trials of migrations. */
    BoundedExecutor applying() {
        return applying;
    }

    /** Runs the copies that call learners for their state or for the log. */
    BoundedExecutor loading() {
        return loading;
    }

    /** Verifies and uploads snapshots. */
    BoundedExecutor storing() {
        return storing;
    }

    /** Runs the application's listeners. */
    BoundedExecutor listening() {
        return listening;
    }

    /** Gives code the time at each tick, until it is removed. The code must not wait. */
    synchronized void addTick(LongConsumer tick) {
        ticks.add(tick);
        if (!isTicking) {
            clock = Scheduler.SYSTEM.newTask("synod-objects-clock", this::tick);
            clock.start();
            isTicking = true;
        }
    }

    void removeTick(LongConsumer tick) {
        ticks.remove(tick);
    }

    private long tick() {
        executors.forEach(BoundedExecutor::fillPlaces);
        long nowNanos = System.nanoTime();
        ticks.forEach(tick -> tick.accept(nowNanos));
        eachTick.run();
        synchronized (this) {
            isTicking = !ticks.isEmpty() || executors.stream().anyMatch(BoundedExecutor::isCrowded);
            return isTicking ? CopyMachine.TICK_NANOS : Scheduler.END;
        }
    }

    /** Ends the threads, after all copies were closed. It waits a moment for each. */
    @Override
    public void close() {
        pool.shutdown();
        ScheduledThread last = clock;
        if (last != null) {
            last.unpark();
            last.awaitEnd();
        }
        Threads.awaitEndOfAll(started);
    }
}
