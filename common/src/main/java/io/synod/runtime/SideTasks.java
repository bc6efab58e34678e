package io.synod.runtime;

import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The side tasks of a loop, and whether it runs them itself: only while they are quick, and one at a time. Thread-safe. */
final class SideTasks {

    private static final long QUICK_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(2);
    /** After a slow one the loop runs none for so many times as long. */
    private static final int PAUSE_FACTOR = 10;
    private static final long PAUSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

    private final ConcurrentLinkedQueue<SideTask> waiting = new ConcurrentLinkedQueue<>();
    private final LongSupplier nanoClock;
    /** A loop has two threads, of which one must be free to drive. */
    private volatile boolean running;
    private volatile long pauseEndNanos;

    SideTasks(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.pauseEndNanos = nanoClock.getAsLong();
    }

    void add(SideTask task) {
        waiting.add(task);
    }

    /** Returns the task that the thread which drives is to {@link #run} now; null if there is none, or all were left to their threads. */
    @Nullable
    SideTask take() {
        if (waiting.isEmpty()) {
            return null;
        }
        if (running || nanoClock.getAsLong() - pauseEndNanos < 0) {
            wakeAll();
            return null;
        }
        SideTask task = waiting.poll();
        running = task != null;
        return task;
    }

    void run(SideTask task) {
        long begunNanos = nanoClock.getAsLong();
        task.runHere();
        long nanos = nanoClock.getAsLong() - begunNanos;
        if (nanos > QUICK_NANOS_MAX) {
            pauseEndNanos = begunNanos + nanos + Math.min(PAUSE_FACTOR * nanos, PAUSE_NANOS_MAX);
        }
        running = false;
    }

    /** Leaves all that wait to their own threads. */
    void wakeAll() {
        for (SideTask task = waiting.poll(); task != null; task = waiting.poll()) {
            task.wake();
        }
    }
}
