package io.synod.acceptor;

/** What an operator must do so that an acceptor votes again. */
public enum RejoinRemedy {
    /** Nothing: the acceptor votes, or will vote by itself. */
    NONE,
    /** Tell the acceptor to rejoin. */
    REJOIN,
    /** Add the acceptor to the members, which do not have its id. */
    ADD,
    /** Stop the acceptor, empty its directory, start it again, and then tell it to rejoin. */
    EMPTY_AND_REJOIN,
    /** Recover the cluster: nothing is decided without every acceptor, so no other store can take this one's place. */
    NEW_CLUSTER
}
