package io.synod.acceptor;

/**
 * Decides when an acceptor sends its periodic beacon. While there is a leader, the beacons follow its heartbeats, so
 * that an idle node wakes once for both.
 */
final class BeaconTimer {

    private final long intervalNanos;
    private long dueNanos;

    BeaconTimer(long intervalNanos) {
        this.intervalNanos = intervalNanos;
    }

    void start(long firstDueNanos) {
        dueNanos = firstDueNanos;
    }

    /** Makes the beacon due now if it would be due soon. Frequent heartbeats thus cause hardly any more beacons. */
    void onHeartbeat(long nowNanos) {
        if (dueNanos - nowNanos < intervalNanos / 4) {
            dueNanos = nowNanos;
        }
    }

    /** Returns whether a beacon is to be sent now, and if so, sets the timer again. */
    boolean takeDue(long leaderSilentMicros, long nowNanos) {
        if (dueNanos - nowNanos > 0) {
            return false;
        }
        // The timer runs a little slower than a live leader's, so that a heartbeat overtakes it.
        boolean hearsLeader = leaderSilentMicros < intervalNanos / 1_000;
        dueNanos = nowNanos + intervalNanos + (hearsLeader ? intervalNanos / 10 : 0);
        return true;
    }

    long dueNanos() {
        return dueNanos;
    }
}
