package io.synod.cluster.property;

/** Where a role stores its state. */
public enum StorageKind {

    /**
     * On disk. A node that restarts continues where it was, and an acceptor syncs each promise or vote to disk before
     * sending it.
     */
    DURABLE,

    /**
     * In memory. After a restart, an acceptor must rejoin before it can vote again, and a learner fetches the log
     * again.
     */
    MEMORY
}
