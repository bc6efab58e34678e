package io.synod.client;

/** When a lane sends again: after a measured time, longer with each timeout in a row. */
final class ResendTimer {

    /** As a count of timeouts: something is to be sent for the first time. */
    private static final int NOTHING_SENT = -1;

    private static final long NEVER = Long.MAX_VALUE;

    private final ResendTimeout resendTimeout;
    private int timeouts;
    private long dueNanos = NEVER;

    ResendTimer(ResendTimeout resendTimeout) {
        this.resendTimeout = resendTimeout;
    }

    /** When it is due; {@link Long#MAX_VALUE} while it is stopped. */
    long dueNanos() {
        return dueNanos;
    }

    boolean isDue(long nowNanos) {
        return nowNanos >= dueNanos;
    }

    void stop() {
        dueNanos = NEVER;
    }

    /** Something is to be sent for the first time, at once. */
    void sendFirst(long nowNanos) {
        timeouts = NOTHING_SENT;
        dueNanos = nowNanos;
    }

    /** What was sent has arrived: timeouts are counted from 0 again, and the timer continues if more is on its way. */
    void progress(boolean moreOnTheWay, long nowNanos) {
        timeouts = 0;
        dueNanos = moreOnTheWay ? nowNanos + resendTimeout.nanosAfter(0) : NEVER;
    }

    /** Something was sent: the timer runs, if it does not already. */
    void sent(long nowNanos) {
        if (dueNanos == NEVER) {
            dueNanos = nowNanos + resendTimeout.nanosAfter(timeouts);
        }
    }

    /** It is due at this time at the earliest. */
    void postponeTo(long earliestNanos) {
        dueNanos = Math.max(dueNanos, earliestNanos);
    }

    /** It is due at this time at the latest. */
    void dueBy(long latestNanos) {
        dueNanos = Math.min(dueNanos, latestNanos);
    }

    /**
     * Whether it is time to send everything again, and not only the oldest: at the second timeout in a row, the fourth, the eighth, and
     * so on.
     */
    boolean isTimeForAll() {
        return timeouts <= 0 || timeouts > 1 && Integer.bitCount(timeouts) == 1;
    }

    /** Counts a timeout; returns false if it was the time for a first send. */
    boolean timedOut() {
        timeouts++;
        return timeouts > 0;
    }

    /** Counts timeouts from 0 again: another proposer is asked. */
    void startOver() {
        timeouts = 0;
    }

    /** Runs from now on, or stops. */
    void restart(boolean needed, long nowNanos) {
        dueNanos = needed ? nowNanos + resendTimeout.nanosAfter(timeouts) : NEVER;
    }
}
