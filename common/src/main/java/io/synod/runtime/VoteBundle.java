package io.synod.runtime;

import io.synod.protocol.NodeType;
import io.synod.protocol.message.Accepted;
import io.synod.protocol.message.Message;

/**
 * Decides whether to hold back a datagram that carries votes to a proposer or a learner. The votes for the next
 * instances can then go into the same datagram, which is called a <em>bundle</em>. Votes are bundled only while
 * instances follow each other closely. Bundling saves work, because each datagram wakes the receiving process. No
 * client waits for these datagrams. Reads no clock. Not thread-safe.
 */
final class VoteBundle {

    /**
     * A datagram that collects votes is sent as soon as it gets the vote for an instance that is a multiple of this
     * number. So all acceptors send at the same instances. By default, a leader keeps the same number of small batches
     * undecided at a time.
     */
    private static final int INSTANCES = 4;
    /**
     * Votes that are further apart than this time are not collected in one datagram. The time is just below a
     * millisecond, because a loop rounds its waits up to whole milliseconds.
     */
    static final long GAP_NANOS = 999_000;
    /**
     * Votes are held back only while {@code credit} is at least this number. The credit rises by 1 in each round whose
     * vote closely follows the previous vote. It falls by this number after a longer gap between votes. The credit
     * protects an application that waits for the delivery of each value before it submits the next value. Such an
     * application is delayed only once in this many instances.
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

    /** Returns whether the datagram is held back after this round. It is held at most until {@link #deadlineNanos}. */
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
