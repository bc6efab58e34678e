package io.synod.torture.workload;

import java.util.concurrent.TimeUnit;

/**
 * Says when an application closes its copy of an object. Closing stores a snapshot, from which the next copy starts.
 * The first time comes at once, so that the object has a snapshot before any learner loses the log's beginning.
 */
final class Restarts {

    private static final long LIFE_NANOS = TimeUnit.SECONDS.toNanos(15);

    private final boolean ever;
    private long dueNanos = System.nanoTime();

    /** @param ever false for a copy that must last through all faults */
    Restarts(boolean ever) {
        this.ever = ever;
    }

    /** Returns whether to close the copy now. */
    boolean takeTurn() {
        if (!ever || System.nanoTime() - dueNanos < 0) {
            return false;
        }
        dueNanos = System.nanoTime() + LIFE_NANOS;
        return true;
    }
}
