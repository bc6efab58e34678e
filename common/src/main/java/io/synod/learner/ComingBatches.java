package io.synod.learner;

import io.synod.protocol.ClusterLayout;
import io.synod.role.LinkState;
import io.synod.role.Links;

/**
 * Says how long a missing batch may still be coming over a link. A link repairs loss itself and keeps the order, so asking
 * meanwhile would only have another acceptor send the same bytes.
 */
final class ComingBatches {

    /** A source may get a batch later than a quorum does, by the time that its bytes take at 80 Mbit/s. */
    private static final long LAG_NANOS_PER_BYTE = 100;

    /** The source may also be slower than the quorum by a sync, and by its turn at a processor. */
    private static final long LAG_NANOS = 20_000_000;

    private final ClusterLayout layout;
    private final VoteWindow window;
    private final AcceptorTracker acceptors;

    /** The acceptor that was last asked for batches. */
    private int asked;

    private long headWhenAsked;

    /** When a batch was last seen coming. */
    private long seenNanos = Long.MIN_VALUE;

    ComingBatches(ClusterLayout layout, VoteWindow window, AcceptorTracker acceptors) {
        this.layout = layout;
        this.window = window;
        this.acceptors = acceptors;
    }

    void askedOf(int acceptor) {
        asked = acceptor;
        headWhenAsked = window.next();
    }

    /**
     * Returns until when the next instance is not to be asked for; no later than now if it may be.
     *
     * @param sinceNanos since when it is missing, or when it was asked for last
     * @param wasAsked whether it was asked for
     */
    long untilNanos(Links links, long sinceNanos, boolean wasAsked, long nowNanos) {
        long head = window.next();
        int from = wasAsked ? asked : acceptors.source();
        if (!acceptors.speaks(from, nowNanos) || acceptors.trimPoint(from) >= head) {
            return sinceNanos;
        }
        LinkState link = links.to(layout.acceptor(from));
        // The usual source sends all batches in order: once a later one is here, what comes is not the missing one.
        boolean expected = !window.hasBatch(head) && (from != acceptors.source() || window.batchMax() < head);
        // An answer is bounded, and comes in one go: once it has begun and the link is idle, it is over.
        boolean answered = wasAsked && head > headWhenAsked && !link.isReceiving(nowNanos);
        if (!expected || answered) {
            return sinceNanos + link.timeoutNanos();
        }
        if (link.isReceiving(nowNanos)) {
            seenNanos = nowNanos;
        }
        long bytesNanos = window.decidedBytes(head) * LAG_NANOS_PER_BYTE;
        long waitNanos = LAG_NANOS + 2 * link.timeoutNanos();
        long untilNanos = Math.max(sinceNanos + bytesNanos, seenNanos) + waitNanos;
        // In steps, so that an acceptor which falls silent meanwhile is not waited for.
        return Math.min(untilNanos, nowNanos + waitNanos);
    }
}
