package io.synod.runtime;

import io.synod.protocol.codec.MessageSize;
import io.synod.protocol.message.Accepted;
import io.synod.protocol.message.Message;
import io.synod.protocol.message.ReadAnswer;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Holds back the votes that a peer is not waiting for, so that the votes of several instances leave together as a
 * <em>bundle</em>. Votes are held back only while instances follow each other closely. Bundling saves work, because
 * each datagram wakes the receiving process. Reads no clock. Not thread-safe.
 */
final class VoteBundle {

    /**
     * A bundle is sent as soon as it gets the vote for an instance that is a multiple of this
     * number. So all acceptors send at the same instances. By default, a leader keeps the same number of small batches
     * undecided at a time.
     */
    private static final int INSTANCES = 4;
    /**
     * The longest time for which a vote is held back. The time is just below a whole number of milliseconds,
     * because a loop rounds its waits up.
     */
    static final long HELD_NANOS_MAX = 3_999_000;
    /** A bundle waits at least this long for its next vote. If the wait runs out, there is a <em>lull</em>. */
    static final long LULL_NANOS_MIN = 999_000;
    /** The wait for the next vote, as a multiple of the smoothed interval between votes. */
    private static final int LULL_INTERVALS = 3;
    /** Each interval between two votes has the weight {@code 1 / SMOOTHING} in the smoothed interval. */
    private static final int SMOOTHING = 8;
    /**
     * An application may wait for a vote after all, for example by reading each value from a learner before it submits
     * the next value. Holding the vote back then causes a lull. So bundling pauses after a lull, for a number of votes
     * that doubles each time.
     */
    private static final int PAUSE_VOTES_AT_FIRST = 64;
    private static final int PAUSE_VOTES_MAX = 256;
    /** After this many votes in a row, a lull is probably not caused by bundling, and the pause is short again. */
    private static final int PROVING_VOTES = 2 * INSTANCES;
    private static final int PAUSE_VOTES_MIN = 4;
    /** A bundle is sent once its votes and batches have this size, which one system call can still send. */
    private static final int BYTES_MAX = 48 << 10;

    private final ArrayDeque<Accepted> held = new ArrayDeque<>(INSTANCES);
    private long heldBytes;
    private long heldSinceNanos;
    private boolean isDue;
    private long instance;
    private long votedNanos;
    private long intervalNanos;
    private long lullNanosMax = LULL_NANOS_MIN;
    private int pauseVotes = PAUSE_VOTES_AT_FIRST;
    /** How many votes have come since the end of the last pause. The number is negative during a pause. */
    private long votes = -PAUSE_VOTES_AT_FIRST;

    /**
     * Adds a vote that the peer is not waiting for.
     *
     * @param hasShortLink whether a link with a short round trip leads to the peer. Only then may the wait for the next
     *     vote grow. A distant leader needs the votes to keep its instances flowing, and a leader without a link would
     *     soon repeat its accepts
     */
    void add(Accepted vote, boolean hasShortLink, long nowNanos) {
        lullNanosMax = hasShortLink ? HELD_NANOS_MAX : LULL_NANOS_MIN;
        if (held.isEmpty()) {
            heldSinceNanos = nowNanos;
            heldBytes = 0;
            isDue = false;
        }
        held.addLast(vote);
        heldBytes += MessageSize.of(vote);
        isDue |= vote.instance() != instance + 1 || vote.instance() % INSTANCES == 0 || heldBytes >= BYTES_MAX;
        count(vote, nowNanos);
        isDue |= votes <= 0;
    }

    /** Notes a message that goes to the peer at once. */
    void onSentAtOnce(Message message, long nowNanos) {
        if (message instanceof Accepted vote) {
            count(vote, nowNanos);
        } else if (message instanceof ReadAnswer) {
            // The read may wait for an instance that another acceptor has named, and that this acceptor accepts next.
            votes = Math.min(votes, -PAUSE_VOTES_AT_FIRST);
        }
    }

    private void count(Accepted vote, long nowNanos) {
        if (nowNanos - votedNanos < lullNanos()) {
            votes++;
        } else if (votes > 0) {
            pauseVotes = votes >= PROVING_VOTES ? PAUSE_VOTES_MIN : Math.min(2 * pauseVotes, PAUSE_VOTES_MAX);
            votes = -pauseVotes;
        }
        intervalNanos += (Math.clamp(nowNanos - votedNanos, 0, HELD_NANOS_MAX) - intervalNanos) / SMOOTHING;
        instance = vote.instance();
        votedNanos = nowNanos;
    }

    private long lullNanos() {
        return Math.clamp(LULL_INTERVALS * intervalNanos, LULL_NANOS_MIN, lullNanosMax);
    }

    boolean isEmpty() {
        return held.isEmpty();
    }

    /** Returns the time at which the votes must be sent, which may have passed. The bundle must not be empty. */
    long deadlineNanos() {
        return isDue ? heldSinceNanos : Math.min(votedNanos + lullNanos(), heldSinceNanos + HELD_NANOS_MAX);
    }

    /** Removes and returns the oldest vote; null if there is none. */
    @Nullable
    Accepted poll() {
        return held.pollFirst();
    }

    /** Drops all votes. */
    void clear() {
        held.clear();
    }
}
