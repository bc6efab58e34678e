package io.synod.client.pacing;

/**
 * The resend timer of a producer. {@link ResendTimeout} computes its duration from the measured round trip and the
 * number of timeouts in a row.
 */
public final class ResendTimer {

    /**
     * The value of {@link #timeouts} after {@link #sendFirst}. The timer then fires to trigger a first send, and that
     * must not count as a timeout.
     */
    private static final int NOTHING_SENT = -1;

    private static final long NEVER = Long.MAX_VALUE;

    private final ResendTimeout resendTimeout;
    private int timeouts;
    private long dueNanos = NEVER;

    public ResendTimer(ResendTimeout resendTimeout) {
        this.resendTimeout = resendTimeout;
    }

    /** Returns the time at which the timer is due; {@link Long#MAX_VALUE} while the timer is stopped. */
    public long dueNanos() {
        return dueNanos;
    }

    public boolean isDue(long nowNanos) {
        return nowNanos >= dueNanos;
    }

    public void stop() {
        dueNanos = NEVER;
    }

    /** Makes the timer due at once, to trigger the first send of an entry. */
    public void sendFirst(long nowNanos) {
        timeouts = NOTHING_SENT;
        dueNanos = nowNanos;
    }

    /**
     * Records that one of the producer's entries was delivered. The count of timeouts is reset, and the timer restarts
     * if other entries are still in flight.
     */
    public void progress(boolean moreOnTheWay, long nowNanos) {
        timeouts = 0;
        dueNanos = moreOnTheWay ? nowNanos + resendTimeout.nanosAfter(0) : NEVER;
    }

    /** Starts the timer after a send, unless the timer is already running. */
    public void sent(long nowNanos) {
        if (dueNanos == NEVER) {
            dueNanos = nowNanos + resendTimeout.nanosAfter(timeouts);
        }
    }

    /** Makes the timer due no earlier than this time. */
    public void postponeTo(long earliestNanos) {
        dueNanos = Math.max(dueNanos, earliestNanos);
    }

    /** Makes the timer due no later than this time. */
    public void dueBy(long latestNanos) {
        dueNanos = Math.min(dueNanos, latestNanos);
    }

    /**
     * Whether to resend all blocks instead of only the oldest. This is the case if the number of timeouts in a row is
     * 0, or is 2, 4, 8, and so on.
     */
    public boolean isTimeForAll() {
        return timeouts <= 0 || timeouts > 1 && Integer.bitCount(timeouts) == 1;
    }

    /**
     * Records that the timer fired. Returns true for a real timeout, and false if {@link #sendFirst} had set the timer.
     */
    public boolean timedOut() {
        timeouts++;
        return timeouts > 0;
    }

    /** Resets the count of timeouts, because the client has changed to another proposer. */
    public void startOver() {
        timeouts = 0;
    }

    /** Restarts the timer if it is {@code needed}, and otherwise stops it. */
    public void restart(boolean needed, long nowNanos) {
        dueNanos = needed ? nowNanos + resendTimeout.nanosAfter(timeouts) : NEVER;
    }
}
