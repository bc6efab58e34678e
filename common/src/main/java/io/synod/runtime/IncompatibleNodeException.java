package io.synod.runtime;

import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.Quorums;
import io.synod.protocol.membership.Continuation;
import io.synod.protocol.membership.Memberships;

/**
 * Thrown when a node cannot take part in the cluster's log, because it would behave differently from the other nodes.
 * The node stops before it acts on anything.
 */
public final class IncompatibleNodeException extends RuntimeException {

    private final boolean isOfAnotherLog;

    private IncompatibleNodeException(boolean isOfAnotherLog, String message) {
        super(message, null, false, false); // a stack trace would not help the operator
        this.isOfAnotherLog = isOfAnotherLog;
    }

    /** Returns whether the cluster goes on in a log that may lack the node's instances. */
    public boolean isOfAnotherLog() {
        return isOfAnotherLog;
    }

    static IncompatibleNodeException ofLevel(int level, Levels levels) {
        return new IncompatibleNodeException(false, "the cluster speaks protocol level " + level
                + ", and this build speaks " + levels.inWords() + ": use a version of Synod that speaks level "
                + level);
    }

    static IncompatibleNodeException ofQuorums(Quorums formed, Quorums configured) {
        return new IncompatibleNodeException(false, "the log was formed by " + text(formed)
                + ", and this node is configured with "
                + text(configured) + ": give it the same paxos.cluster.acceptors (or replicas) and paxos.quorum.*");
    }

    static IncompatibleNodeException ofContinuation(Memberships log, Continuation configured) {
        String after = log.number() > 2 ? "" : " after instance " + (log.previousStart() - 1);
        return new IncompatibleNodeException(true, "log " + log.logId() + " continues "
                + (log.continues().isKnown() ? "log " + log.continues() + after : "no other")
                + ", and this node is configured with paxos.cluster.continues=" + configured
                + ": give every service the same value");
    }

    /** @param successor unknown if the node only remembers the end */
    static IncompatibleNodeException ofEndedLog(LogId ended, LogId successor) {
        return new IncompatibleNodeException(true, "this node's store is of log " + ended + ", which has ended: "
                + (successor.isKnown() ? "log " + successor : "another log") + " has taken over. Stop this node for"
                + " good, or empty its directory and add it to the members again. Only if the new log is lost, delete"
                + " the file store/ended-" + ended + " in each of this node's data directories, and restart the node");
    }

    /** Returns only the message, because health reports, logs and commands show this text to operators. */
    @Override
    @SuppressWarnings("OverrideThrowableToString") // operators must not see the class name
    public String toString() {
        return String.valueOf(getMessage());
    }

    private static String text(Quorums quorums) {
        return quorums.acceptors() + " acceptors with a phase-1 quorum of " + quorums.phase1()
                + " and a phase-2 quorum of " + quorums.phase2();
    }
}
