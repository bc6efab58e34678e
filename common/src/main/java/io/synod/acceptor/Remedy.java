package io.synod.acceptor;

/** What an operator can do for an acceptor as it stands. */
public enum Remedy {
    /** Nothing: it votes, or will vote by itself. */
    NONE,
    /** Tell it to rejoin. */
    REJOIN,
    /** Add it to the members, among which its id is not. */
    ADD,
    /** Stop it, empty its directory, start it again, and then tell it to rejoin. */
    EMPTY_AND_REJOIN,
    /** Recover the cluster: nothing is decided without every acceptor, so no other store can take this one's place. */
    NEW_CLUSTER
}
