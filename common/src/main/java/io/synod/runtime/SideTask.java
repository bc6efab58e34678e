package io.synod.runtime;

/**
 * Work that has its own thread, but that a loop may run between two rounds to avoid waking that thread ({@link EventLoop#runOrWake}).
 * Both methods may be called by any thread, even when there is no work, and must not throw.
 */
public interface SideTask {

    /**
     * Does the pending work on the calling thread, or leaves it to the task's own thread. It may take long, and must not access the
     * node.
     */
    void runHere();

    /** Wakes the task's own thread to do the pending work, and returns without waiting. */
    void wake();
}
