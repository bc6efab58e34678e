package io.synod.role;

/**
 * Says how long a role waits before it repeats a message that it gave to a link. The link repeats what the network loses,
 * so the wait for an answer begins only when the message has arrived. Not thread-safe.
 */
public final class LinkWait {

    /** Over a link silence mostly means a slow disk or a busy host, to which a repeat only adds. */
    private static final long WAIT_NANOS_MIN = 50_000_000;

    /** Half of the usual deadline of a value, so that there is time for a repeat. */
    private static final long TRAVEL_NANOS_MAX = 5_000_000_000L;

    /** When the link was last seen to carry what is waited for. */
    private long carriedNanos = Long.MIN_VALUE;

    /**
     * Returns when to ask again; no later than {@code nowNanos} if the message is to be repeated now.
     *
     * @param sentNanos when the message was sent last
     * @param answerNanos how long the role has seen answers take
     * @param bytes how many bytes must travel elsewhere before the answer can come, or would travel in a repeat
     */
    public long dueNanos(LinkState link, long sentNanos, long answerNanos, long bytes, long nowNanos) {
        if (link.carries(sentNanos, nowNanos)) {
            carriedNanos = nowNanos;
        }
        long waitNanos = Math.max(Math.max(answerNanos, WAIT_NANOS_MIN), 2 * link.timeoutNanos());
        long travelNanos = Math.min(link.nanosFor(bytes, nowNanos), TRAVEL_NANOS_MAX);
        // In steps, since the window may grow or the peer fall silent meanwhile.
        return Math.min(Math.max(sentNanos, carriedNanos) + travelNanos, nowNanos) + waitNanos;
    }
}
