package io.synod.cluster.property;

/** How much a service logs. The levels have the same names as in Kernel_Paxos. */
public enum Verbosity {

    /** The service reports nothing but a failure to start. */
    QUIET,

    /** The service logs only errors. */
    ERROR,

    /** The service also logs warnings and changes of its state. */
    INFO,

    /** The service also logs occasional details of its work, but never a line for each message. */
    DEBUG
}
