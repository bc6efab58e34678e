package io.synod.cluster;

/** Where a role stores its state. */
public enum StorageKind {

    /**
     * On disk. A node that restarts continues where it was, and an acceptor syncs each promise or vote to disk before
     * sending it.
     */
    DURABLE,

    /** In memory. After a restart, an acceptor no longer votes in its log, and a learner fetches the log again. */
    MEMORY
}
