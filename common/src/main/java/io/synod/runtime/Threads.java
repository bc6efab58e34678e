package io.synod.runtime;

/** Waits for threads that were told to end, so that an application which has closed a node is left with none of them. */
public final class Threads {

    /** A thread that is stuck in the system or in the application's code must not hold up a stop for longer. */
    private static final long END_MILLIS_MAX = 1_000;

    private Threads() {}

    /** Runs a stop as if the thread were not interrupted: a stop that skipped its waits would leave stores open. */
    public static void despiteInterrupt(Runnable stop) {
        boolean interrupted = Thread.interrupted();
        try {
            stop.run();
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Waits up to a second for a thread to end. Returns at once for the calling thread, and for one that never began. */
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
