package io.synod.runtime.thread;

import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Waits for threads that were told to end, so that no thread is left running after an application has closed a node.
 */
public final class Threads {

    /**
     * The longest wait for a thread. Without this limit, a thread stuck in a system call or in application code would
     * block the shutdown.
     */
    static final long END_MILLIS_MAX = 1_000;

    private Threads() {}

    /**
     * Runs a stop action with the thread's interrupt flag cleared, and restores the flag afterwards. With the flag set,
     * the action would skip its waits and leave stores open.
     */
    public static void despiteInterrupt(Runnable stop) {
        var unused = getDespiteInterrupt(() -> {
            stop.run();
            return true;
        });
    }

    /** As {@link #despiteInterrupt}, for an action with a result, such as one whose files an interrupt would close. */
    public static <T> T getDespiteInterrupt(Supplier<T> action) {
        boolean interrupted = Thread.interrupted();
        try {
            return action.get();
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** A wait with a limit. */
    @FunctionalInterface
    public interface Wait {

        /** Returns false if the time has passed first. */
        boolean succeedsWithin(long nanos) throws InterruptedException;
    }

    /** Goes on with a wait after each interrupt, up to a limit, and restores the interrupt flag afterwards. */
    public static boolean awaitDespiteInterrupt(Duration max, Wait wait) {
        long endNanos = Scheduler.SYSTEM.nanoTime() + max.toNanos();
        boolean wasInterrupted = false;
        try {
            for (long nanos = max.toNanos();; nanos = endNanos - Scheduler.SYSTEM.nanoTime()) {
                try {
                    return wait.succeedsWithin(nanos);
                } catch (InterruptedException e) {
                    wasInterrupted = true;
                }
            }
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Undoes {@link #interruptAtShutdown}. */
    public interface Interruption extends AutoCloseable {
        @Override
        void close();
    }

    /**
     * Has the calling thread interrupted if the process is told to end. A thread that waits during a start needs this,
     * because Spring waits for the starting thread at shutdown.
     */
    public static Interruption interruptAtShutdown() {
        Thread hook = new Thread(Thread.currentThread()::interrupt, "end the wait");
        Runtime.getRuntime().addShutdownHook(hook);
        return () -> {
            try {
                Runtime.getRuntime().removeShutdownHook(hook);
            } catch (IllegalStateException e) {
                // The process is already ending, so the hook need not be removed.
            }
        };
    }

    /** Ends the shared workers that have no task, and waits for them. A later task starts a new worker. */
    public static void endIdleWorkers() {
        WorkerPool.endIdleThreads();
    }

    /** Waits for threads to end, and stops waiting after about a second, however many of them are stuck. */
    public static void awaitEndOfAll(Collection<Thread> threads) {
        long endNanos = Scheduler.SYSTEM.nanoTime() + TimeUnit.MILLISECONDS.toNanos(END_MILLIS_MAX);
        for (Thread thread : threads) {
            if (Scheduler.SYSTEM.nanoTime() - endNanos < 0) {
                awaitEnd(thread);
            }
        }
    }

    /**
     * Waits up to a second for a thread to end. Returns at once if that thread is the calling thread or was never
     * started.
     */
    public static void awaitEnd(Thread thread) {
        if (thread.equals(Thread.currentThread())) {
            return;
        }
        try {
            thread.join(END_MILLIS_MAX);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
