package io.synod.role;

/**
 * Says how long a role waits before it repeats a message that it gave to a link. The link repeats what the network loses,
 * so the wait for an answer begins only when the message has arrived. Not thread-safe.
 */
public final class LinkWait {

    /**
     * The shortest wait. Over a link, silence usually means a slow disk or a busy host, and a repeat only adds load.
     */
    private static final long WAIT_NANOS_MIN = 50_000_000;

    /**
     * The longest travel time that is allowed for. It is half the usual deadline of a value, which leaves time for a
     * repeat.
     */
    private static final long TRAVEL_NANOS_MAX = 5_000_000_000L;

    /** When the link was last seen to carry the message. */
    private long carriedNanos = Long.MIN_VALUE;

    /**
     * Returns when to call this method again. If the message should be repeated now, the result is no later than
     * {@code nowNanos}.
     *
     * @param sentNanos when the message was sent last
     * @param answerNanos how long answers have taken, as the role has measured
     * @param bytes how many bytes must travel elsewhere before the answer can come, or would travel in a repeat
     */
    public long dueNanos(LinkState link, long sentNanos, long answerNanos, long bytes, long nowNanos) {
        if (link.carries(sentNanos, nowNanos)) {
            carriedNanos = nowNanos;
        }
        long waitNanos = Math.max(Math.max(answerNanos, WAIT_NANOS_MIN), 2 * link.timeoutNanos());
        long travelNanos = Math.min(link.nanosFor(bytes, nowNanos), TRAVEL_NANOS_MAX);
        // Wait in short steps, because the window may grow or the peer may fall silent meanwhile.
        return Math.min(Math.max(sentNanos, carriedNanos) + travelNanos, nowNanos) + waitNanos;
    }
}
