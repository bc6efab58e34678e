package io.synod.learner;

import io.synod.protocol.ClusterLayout;
import io.synod.role.LinkState;
import io.synod.role.Links;

/**
 * Estimates how long a missing batch may still be on its way over a link. A link repairs losses itself and keeps the
 * order, so a request during that time would only make another acceptor send the same bytes.
 */
final class ComingBatches {

    /** The source may receive a batch later than the quorum does, by the time that the batch takes at 80 Mbit/s. */
    private static final long LAG_NANOS_PER_BYTE = 100;

    /** The source may also lag behind the quorum by the time of a sync and of a wait for a processor. */
    private static final long LAG_NANOS = 20_000_000;

    private final ClusterLayout layout;
    private final VoteWindow window;
    private final AcceptorTracker acceptors;

    /** The acceptor that was last asked for batches. */
    private int asked;

    private long headWhenAsked;

    /** When the link was last seen receiving a batch. */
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
     * Returns the time before which the next instance should not be requested. If it may be requested now, that time is
     * now or earlier.
     *
     * @param sinceNanos since when the instance is missing, or when it was last requested
     * @param wasAsked whether the instance was already requested
     */
    long untilNanos(Links links, long sinceNanos, boolean wasAsked, long nowNanos) {
        long head = window.next();
        int from = wasAsked ? asked : acceptors.source();
        if (!acceptors.speaks(from, nowNanos) || acceptors.trimPoint(from) >= head) {
            return sinceNanos;
        }
        LinkState link = links.to(layout.acceptor(from));
        // The usual source sends all batches in order. So once a later batch has arrived, the missing one is not on its
        // way.
        boolean expected = !window.hasBatch(head) && (from != acceptors.source() || window.batchMax() < head);
        // An answer is bounded and is sent in one burst. So if it has begun and the link is now idle, it is over.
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
        // Wait in short steps, so that the wait ends if the acceptor falls silent meanwhile.
        return Math.min(untilNanos, nowNanos + waitNanos);
    }
}
