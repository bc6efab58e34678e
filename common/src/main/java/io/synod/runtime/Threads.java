package io.synod.runtime;

/** Waits for threads that were told to end, so that an application which has closed a node is left with none of them. */
public final class Threads {

    /** The longest wait for a thread, so that a thread that is stuck in a system call or in application code cannot block a stop. */
    private static final long END_MILLIS_MAX = 1_000;

    private Threads() {}

    /**
     * Runs a stop action with the thread's interrupt flag cleared, and restores the flag afterwards. An interrupted stop would skip
     * its waits and leave stores open.
     */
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
