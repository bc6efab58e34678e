package io.synod.cluster;

/** Where a role keeps what it must remember. */
public enum StorageKind {

    /** On disk. A node that restarts continues where it was, and an acceptor syncs what it says before it says it. */
    DURABLE,

    /** In memory. An acceptor that restarts stays out of the log that it voted in, and a learner takes the log again. */
    MEMORY
}
