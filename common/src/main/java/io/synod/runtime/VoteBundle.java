package io.synod.runtime;

import io.synod.protocol.NodeType;
import io.synod.protocol.message.Accepted;
import io.synod.protocol.message.Message;

/**
 * Decides whether a datagram for a proposer or a learner is held back to collect the votes of the next instances too. That happens
 * only while instances follow each other closely. It pays because each datagram wakes a process, and no client waits for these
 * datagrams. Reads no clock. Not thread-safe.
 */
final class VoteBundle {

    /**
     * A bundle ends at an instance that is a multiple of this number, so all acceptors end their bundles at the same instances. By
     * default a leader keeps this many small batches undecided.
     */
    private static final int INSTANCES = 4;
    /**
     * Votes that are further apart than this are not bundled. It is just below a millisecond, because a loop rounds its waits up to
     * whole milliseconds.
     */
    static final long GAP_NANOS = 999_000;
    /**
     * The credit that a gap between votes costs, and that is needed for bundling. Each round whose vote follows closely earns one
     * credit. So an application that submits each value only after a learner has delivered the previous one is delayed by a bundle
     * only once in this many instances.
     */
    private static final int GAP_COST = 64;
    private static final int CREDIT_MAX = 8 * GAP_COST;

    private final boolean possible;
    private long instance;
    private long votedNanos;
    private int credit;
    private boolean hasNewVote;
    private boolean isDue;

    VoteBundle(NodeType receiver) {
        possible = receiver == NodeType.PROPOSER || receiver == NodeType.LEARNER;
    }

    /** Notes that a message was put into the datagram. */
    void added(Message message) {
        if (possible && message instanceof Accepted vote) {
            isDue |= vote.instance() != instance + 1 || vote.instance() % INSTANCES == 0;
            instance = vote.instance();
            hasNewVote = true;
        } else {
            isDue = true;
        }
    }

    /** Notes that the datagram holds something that must not wait, such as a frame of a link. */
    void hurry() {
        isDue = true;
    }

    /** Returns whether the datagram is held back after this round, at most until {@link #deadlineNanos}. */
    boolean endRound(long nowNanos) {
        boolean isClose = nowNanos - deadlineNanos() < 0;
        if (hasNewVote) {
            credit = Math.clamp(credit + (isClose ? 1 : -GAP_COST), 0, CREDIT_MAX);
            votedNanos = nowNanos;
        }
        boolean waits = isClose && !isDue && credit >= GAP_COST;
        hasNewVote = false;
        isDue = false;
        return waits;
    }

    long deadlineNanos() {
        return votedNanos + GAP_NANOS;
    }
}
