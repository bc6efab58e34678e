package io.synod.cluster;

/** Where a role stores its state. */
public enum StorageKind {

    /**
     * On disk. A node that restarts continues where it was, and an acceptor syncs each promise or vote to disk before
     * sending it.
     */
    DURABLE,

    /**
     * In memory. An acceptor that restarts no longer votes in its log, and a learner that restarts fetches the log
     * again.
     */
    MEMORY
}
