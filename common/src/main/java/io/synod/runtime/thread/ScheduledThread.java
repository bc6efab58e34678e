package io.synod.runtime.thread;

import java.time.Duration;

/** A thread or a task of a {@link Scheduler}. Thread-safe. */
public interface ScheduledThread {

    /** Starts the thread. It is called at most once. */
    void start();

    /** Ends the thread's present or next {@link Scheduler#park}. */
    void unpark();

    /** As {@link Thread#interrupt}. */
    void interrupt();

    /** Returns whether the thread was started and has not ended. */
    boolean isAlive();

    /**
     * Waits for the thread's end. An interrupt ends the wait, and the caller stays interrupted.
     *
     * @return false if the thread is still alive; so also, without a wait, if the thread is the calling thread
     */
    boolean join(Duration timeout);

    /** As {@link #join}, but an interrupt does not end the wait. */
    default boolean joinDespiteInterrupt(Duration timeout) {
        return Threads.awaitDespiteInterrupt(timeout, nanos -> {
            boolean hasEnded = join(Duration.ofNanos(nanos));
            if (!hasEnded && Thread.interrupted()) {
                throw new InterruptedException();
            }
            return hasEnded;
        });
    }

    /** Waits as long as {@link Threads#awaitEnd} does for a thread that was told to end. */
    default void awaitEnd() {
        var unused = join(Duration.ofMillis(Threads.END_MILLIS_MAX));
    }
}
