package io.synod.submission.concurrent;

import io.synod.runtime.thread.ScheduledThread;
import io.synod.runtime.thread.Scheduler;
import io.synod.runtime.thread.Threads;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks on the JVM's shared workers, a bounded number at a time. Code that runs in an application uses this class
 * in place of virtual threads and of the common pool, because the application may occupy all threads of those.
 * Thread-safe.
 */
public final class Workers implements Executor {

    /** Runs the tasks of this JVM that neither wait nor take long. */
    public static final Workers BRIEF =
            new Workers("synod-batch", Math.clamp(Runtime.getRuntime().availableProcessors(), 2, 8));

    private final String name;
    private final int threadsMax;

    /**
     * The monitor of this object guards the fields below. A lock would not do: a thread that queues for a lock behind
     * a virtual thread waits until that thread has a carrier.
     */
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private final List<ScheduledThread> started = new ArrayList<>();
    private int running;

    /** @param threadsMax how many tasks may run at a time; further tasks wait in their order */
    public Workers(String name, int threadsMax) {
        this.name = name;
        this.threadsMax = threadsMax;
    }

    @Override
    public synchronized void execute(Runnable task) {
        waiting.add(task);
        if (running < threadsMax) {
            started.removeIf(earlier -> !earlier.isAlive());
            started.add(Scheduler.SYSTEM.start(name, this::work));
            running++;
        }
    }

    private void work() {
        for (Runnable task = next(); task != null; task = next()) {
            try {
                task.run();
            } catch (RuntimeException | Error e) {
                Thread.currentThread().getUncaughtExceptionHandler().uncaughtException(Thread.currentThread(), e);
            }
            // An interrupt is meant for one task only.
            var unused = Thread.interrupted();
        }
    }

    private synchronized @Nullable Runnable next() {
        if (waiting.isEmpty()) {
            running--;
        }
        return waiting.poll();
    }

    /** Waits up to a second for the present tasks, and ends the workers that are idle then. Later tasks still run. */
    public void endThreads() {
        List<ScheduledThread> ending;
        synchronized (this) {
            started.removeIf(earlier -> !earlier.isAlive());
            ending = List.copyOf(started);
        }
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
        ending.forEach(task -> task.join(Duration.ofNanos(endNanos - System.nanoTime())));
        Threads.endIdleWorkers();
    }
}
