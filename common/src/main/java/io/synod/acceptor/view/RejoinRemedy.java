package io.synod.acceptor.view;

/** What an operator must do so that an acceptor votes again. */
public enum RejoinRemedy {
    /**
     * None of these remedies applies. Usually the acceptor votes, or will vote without help. This value is also used if
     * the acceptor was removed, if it stopped voting because most learners belong to another log, or if its store has
     * failed and it needs a restart.
     */
    NONE,
    /** Tell the acceptor to rejoin. */
    REJOIN,
    /** Add the acceptor to the members, because no member has its id. */
    ADD,
    /** Stop the acceptor, empty its directory, start it again, and then tell it to rejoin. */
    EMPTY_AND_REJOIN,
    /**
     * Recover the cluster with {@code synod recover}. This remedy applies if the phase-2 quorum consists of all
     * acceptors. Rejoining is then impossible: it requires a change of members, and nothing can be decided without the
     * lost store.
     */
    NEW_CLUSTER;

    /** How to empty an acceptor. The words name the folder, because a replica's learner must keep its own store. */
    public static final String EMPTYING =
            "stop it, move the folder 'store' out of its paxos.acceptor.data-directory, start it again";
}
