package io.synod.client;

/**
 * The resend timer of a lane. Its duration follows the measured round trip, and grows with the number of timeouts in a
 * row.
 */
final class ResendTimer {

    /** The value of {@link #timeouts} while the timer is set for a first send, which is not a timeout. */
    private static final int NOTHING_SENT = -1;

    private static final long NEVER = Long.MAX_VALUE;

    private final ResendTimeout resendTimeout;
    private int timeouts;
    private long dueNanos = NEVER;

    ResendTimer(ResendTimeout resendTimeout) {
        this.resendTimeout = resendTimeout;
    }

    /** Returns the time at which the timer is due; {@link Long#MAX_VALUE} while the timer is stopped. */
    long dueNanos() {
        return dueNanos;
    }

    boolean isDue(long nowNanos) {
        return nowNanos >= dueNanos;
    }

    void stop() {
        dueNanos = NEVER;
    }

    /** Makes the timer due at once, for a first send. */
    void sendFirst(long nowNanos) {
        timeouts = NOTHING_SENT;
        dueNanos = nowNanos;
    }

    /**
     * Records that one of the lane's entries was delivered. The count of timeouts is reset, and the timer restarts if
     * more sends are on their way.
     */
    void progress(boolean moreOnTheWay, long nowNanos) {
        timeouts = 0;
        dueNanos = moreOnTheWay ? nowNanos + resendTimeout.nanosAfter(0) : NEVER;
    }

    /** Starts the timer after a send, unless the timer is already running. */
    void sent(long nowNanos) {
        if (dueNanos == NEVER) {
            dueNanos = nowNanos + resendTimeout.nanosAfter(timeouts);
        }
    }

    /** Makes the timer due no earlier than this time. */
    void postponeTo(long earliestNanos) {
        dueNanos = Math.max(dueNanos, earliestNanos);
    }

    /** Makes the timer due no later than this time. */
    void dueBy(long latestNanos) {
        dueNanos = Math.min(dueNanos, latestNanos);
    }

    /**
     * Whether to resend all blocks, and not only the oldest block. The result is true before the first timeout. It is
     * also true when the number of timeouts in a row is 2, 4, 8, or a higher power of two.
     */
    boolean isTimeForAll() {
        return timeouts <= 0 || timeouts > 1 && Integer.bitCount(timeouts) == 1;
    }

    /** Counts a timeout. Returns false if the timer was only set for a first send. */
    boolean timedOut() {
        timeouts++;
        return timeouts > 0;
    }

    /** Resets the count of timeouts, because the client has changed to another proposer. */
    void startOver() {
        timeouts = 0;
    }

    /** Restarts the timer if it is {@code needed}, and otherwise stops it. */
    void restart(boolean needed, long nowNanos) {
        dueNanos = needed ? nowNanos + resendTimeout.nanosAfter(timeouts) : NEVER;
    }
}
