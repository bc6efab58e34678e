package io.synod.runtime.thread;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Repeats a task until it is closed. The task may block, which delays only its own next run. Thread-safe. */
public final class PeriodicTask implements AutoCloseable {

    private final String name;
    private final Scheduler scheduler;
    private @Nullable ScheduledThread thread;
    private volatile boolean closed;

    /** Only the steps use this field and the next. */
    private boolean hasBegun;
    private long dueNanos;

    public PeriodicTask(String name) {
        this(name, Scheduler.SYSTEM);
    }

    public PeriodicTask(String name, Scheduler scheduler) {
        this.name = name;
        this.scheduler = scheduler;
    }

    /**
     * Starts the task, unless it is already running or this object is closed.
     *
     * @param first the time before the first run
     * @param between the time after each run
     */
    public synchronized void start(Runnable task, Duration first, Duration between) {
        if (thread == null && !closed) {
            thread = scheduler.newTask(name, () -> step(task, first, between));
            thread.start();
        }
    }

    private long step(Runnable task, Duration first, Duration between) {
        if (!hasBegun) {
            hasBegun = true;
            dueNanos = scheduler.nanoTime() + first.toNanos();
        }
        if (!closed && scheduler.nanoTime() - dueNanos >= 0) {
            task.run();
            dueNanos = scheduler.nanoTime() + between.toNanos();
        }
        return closed ? Scheduler.END : dueNanos - scheduler.nanoTime();
    }

    /** Interrupts the task, and {@linkplain Threads#awaitEnd waits} for it to end. */
    @Override
    public void close() {
        ScheduledThread ending;
        synchronized (this) {
            closed = true;
            ending = thread;
        }
        if (ending != null) {
            ending.interrupt();
            ending.awaitEnd();
        }
    }
}
