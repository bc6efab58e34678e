package io.synod.runtime.thread;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives blocking code its threads, its clocks and its waits. The simulation has a scheduler of its own, which runs the
 * same code in virtual time. Code that has a scheduler must wait in no other way, and must hold no monitor while it
 * waits. Thread-safe.
 */
public interface Scheduler {

    /** Platform threads, and the clocks of the operating system. */
    @SuppressWarnings("ClassInitializationDeadlock") // only this line uses that class, so it is never initialized first
    Scheduler SYSTEM = new SystemScheduler();

    /** The result of a task's last step. */
    long END = Long.MIN_VALUE;

    /** As {@link System#nanoTime}. */
    long nanoTime();

    /** As {@link System#currentTimeMillis}. */
    long currentTimeMillis();

    /** Returns a daemon thread that is not started yet. It is for work that is busy whenever the log is. */
    ScheduledThread newThread(String name, Runnable body);

    /**
     * Waits until the calling thread is unparked or interrupted, or the time is over. The wait may also end early.
     *
     * @param nanos {@link Long#MAX_VALUE} for no limit
     */
    void park(long nanos);

    /** Waits for the whole of a time. */
    void sleep(Duration time) throws InterruptedException;

    /**
     * Waits for the result of a future.
     *
     * @param timeoutNanos {@link Long#MAX_VALUE} for no limit
     */
    <T extends @Nullable Object> T await(CompletableFuture<T> future, long timeoutNanos)
            throws InterruptedException, ExecutionException, TimeoutException;

    /**
     * Returns a repeating task that is not started yet. In production it holds no thread between its steps.
     *
     * @param step may block. It returns the nanoseconds until the next step, as for {@link #park}, or {@link #END}. The
     *     next step may come early, and does so if the task is unparked or interrupted
     */
    default ScheduledThread newTask(String name, LongSupplier step) {
        return newThread(name, () -> {
            for (long nanos = step.getAsLong(); nanos != END; nanos = step.getAsLong()) {
                if (nanos > 0) {
                    park(nanos);
                }
            }
        });
    }

    /** Begins work at once that may block, and that ends by itself. In production a shared worker runs it. */
    default ScheduledThread start(String name, Runnable body) {
        ScheduledThread thread = newThread(name, body);
        thread.start();
        return thread;
    }

    /** Waits for a future that never fails, and returns whether it is complete. */
    default boolean awaitDone(CompletableFuture<?> future, long timeoutNanos) throws InterruptedException {
        try {
            var unused = await(future, timeoutNanos);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            throw new IllegalStateException("a future has failed that must not fail", e);
        }
    }
}
