package io.synod.role;

/**
 * Computes how long a role should wait before resending a message over a link. The link itself resends lost fragments,
 * so the wait for an answer begins only when the message has reached the peer. Not thread-safe.
 */
public final class LinkWait {

    /**
     * The shortest wait. Over a link, silence usually means a slow disk or a busy host, and a repeat only adds load.
     */
    private static final long WAIT_NANOS_MIN = 50_000_000;

    /**
     * The maximum extra wait for the transfer of a message's bytes. This is half the usual deadline of a submitted
     * value, so that there is still time to repeat the message.
     */
    private static final long TRAVEL_NANOS_MAX = 5_000_000_000L;

    /** The last time at which the link reported that the message may still be on its way. */
    private long carriedNanos = Long.MIN_VALUE;

    /**
     * Returns the time at which to call this method again. If the message should be repeated now, the result is no
     * later than {@code nowNanos}.
     *
     * @param sentNanos when the message was sent last
     * @param answerNanos how long an answer usually takes, as measured by the role
     * @param bytes extends the wait by the time that the link needs for this many bytes. Pass the size of the message
     *     to be repeated, or of the data that other nodes must relay before the answer can come
     */
    public long dueNanos(LinkState link, long sentNanos, long answerNanos, long bytes, long nowNanos) {
        if (link.carries(sentNanos, nowNanos)) {
            carriedNanos = nowNanos;
        }
        long waitNanos = Math.max(Math.max(answerNanos, WAIT_NANOS_MIN), 2 * link.timeoutNanos());
        long travelNanos = Math.min(link.nanosFor(bytes, nowNanos), TRAVEL_NANOS_MAX);
        // Ask to be called again after at most waitNanos, because the link's window may grow or the peer may fall
        // silent meanwhile.
        return Math.min(Math.max(sentNanos, carriedNanos) + travelNanos, nowNanos) + waitNanos;
    }
}
