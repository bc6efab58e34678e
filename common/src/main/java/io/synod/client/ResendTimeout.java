package io.synod.client;

import io.synod.role.RoundTripEstimator;

/**
 * Computes how long to wait before a resend. The wait follows the measured time from a send to its delivery, between a
 * lower and an upper bound.
 */
final class ResendTimeout {

    private static final int DOUBLINGS_MAX = 20;
    private static final int PROBES = 20;
    private static final long PROBE_NANOS = 100_000_000L;

    private final long nanosMin;
    private final long nanosMax;
    private final RoundTripEstimator roundTrip = new RoundTripEstimator();

    ResendTimeout(long nanosMin, long nanosMax) {
        this.nanosMin = nanosMin;
        this.nanosMax = nanosMax;
    }

    /** Records how long a block that was sent only once took to be delivered. */
    void onSample(long rttNanos) {
        roundTrip.onSample(rttNanos);
    }

    /** The smoothed time from a send to its delivery, in nanoseconds; 0 before the first sample. */
    long srttNanos() {
        return roundTrip.srttNanos();
    }

    /**
     * Returns how long to wait before a resend, after {@code timeouts} timeouts in a row. An overloaded proposer says
     * that it is overloaded, so the client at first assumes that silence means a lost message, and the waits after the
     * first timeout are short. The waits double, up to the upper bound, only after the silence has lasted for seconds.
     */
    long nanosAfter(int timeouts) {
        // Wait longer while no round trip has been measured. The first send may be delayed by a node's challenge to a
        // new client, by a cold start or by a distant network.
        long rto = roundTrip.isMeasured() ? roundTrip.rtoNanos() : 4 * nanosMin;
        long bounded = Math.clamp(rto, nanosMin, nanosMax);
        if (timeouts > 0 && timeouts <= PROBES) {
            return Math.min(bounded << Math.min(timeouts, DOUBLINGS_MAX), Math.max(PROBE_NANOS, nanosMin));
        }
        return Math.min(nanosMax, bounded << Math.clamp(timeouts - PROBES, 0, DOUBLINGS_MAX));
    }
}
