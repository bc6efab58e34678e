package io.synod.runtime;

/**
 * Work that has a thread of its own, and that a loop may do between two rounds instead of waking that thread ({@link EventLoop#runOrWake}). Both
 * methods may be called by any thread, also when there is nothing to do, and throw nothing.
 */
public interface SideTask {

    /** Does on this thread what there is to do, or has its own thread do it. It may take long, and must not touch the node. */
    void runHere();

    /** Has its own thread do what there is to do, without waiting. */
    void wake();
}
