package io.synod.runtime;

import io.synod.protocol.NodeType;
import io.synod.protocol.message.Accepted;
import io.synod.protocol.message.Message;

/**
 * Decides whether the datagram for a proposer or a learner waits for the votes of the next instances, while these follow each other
 * closely. No client waits for it, and each datagram wakes a process. Reads no clock. Not thread-safe.
 */
final class VoteBundle {

    /** Bundles end at multiples of this, and so alike at all acceptors. By default a leader has as many small batches undecided. */
    private static final int INSTANCES = 4;
    /** Votes that are further apart are not bundled. Just below a millisecond, to which a loop rounds its waits up. */
    static final long GAP_NANOS = 999_000;
    /**
     * Each close round earns one, and a gap costs this much. So who submits a value only when a learner has delivered the last one waits for a
     * bundle once in as many instances.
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

    /** A message was put into the datagram. */
    void added(Message message) {
        if (possible && message instanceof Accepted vote) {
            isDue |= vote.instance() != instance + 1 || vote.instance() % INSTANCES == 0;
            instance = vote.instance();
            hasNewVote = true;
        } else {
            isDue = true;
        }
    }

    /** Something else than a message was put into the datagram, and must not wait. */
    void hurry() {
        isDue = true;
    }

    /** Returns whether the datagram waits beyond this round, until {@link #deadlineNanos} at most. */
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
