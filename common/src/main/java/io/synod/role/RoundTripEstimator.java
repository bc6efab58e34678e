package io.synod.role;

/**
 * Estimates the round-trip time as in RFC 6298, section 2. SRTT is the smoothed mean of the samples, and RTTVAR is
 * their smoothed deviation from that mean. The answer to a repeated message should not be used as a sample, because
 * nobody can tell which copy was answered (Karn and Partridge, 1987). Not thread-safe.
 */
public final class RoundTripEstimator {

    private final int srttDivisor;
    private final int rttvarDivisor;
    private boolean measured;
    private long srttNanos;
    private long rttvarNanos;

    /**
     * Creates an estimator that has no initial estimate. It weights samples as the RFC recommends: by an eighth in
     * SRTT, and by a quarter in RTTVAR.
     */
    public RoundTripEstimator() {
        this.srttDivisor = 8;
        this.rttvarDivisor = 4;
    }

    /**
     * Creates an estimator with an initial estimate.
     *
     * @param srttDivisor a sample has the weight 1 / srttDivisor in SRTT
     * @param rttvarDivisor a sample has the weight 1 / rttvarDivisor in RTTVAR
     */
    public RoundTripEstimator(int srttDivisor, int rttvarDivisor, long srttNanos, long rttvarNanos) {
        this.srttDivisor = srttDivisor;
        this.rttvarDivisor = rttvarDivisor;
        this.measured = true;
        this.srttNanos = srttNanos;
        this.rttvarNanos = rttvarNanos;
    }

    public void onSample(long rttNanos) {
        if (measured) {
            rttvarNanos += (Math.abs(srttNanos - rttNanos) - rttvarNanos) / rttvarDivisor;
            srttNanos += (rttNanos - srttNanos) / srttDivisor;
        } else {
            srttNanos = rttNanos;
            rttvarNanos = rttNanos / 2;
            measured = true;
        }
    }

    /** Returns whether there is an estimate. */
    public boolean isMeasured() {
        return measured;
    }

    /** The smoothed round trip; 0 before the first sample. */
    public long srttNanos() {
        return srttNanos;
    }

    /**
     * How long to wait for an answer before sending again: SRTT + 4 RTTVAR, with no lower or upper bound; 0 before the
     * first sample.
     */
    public long rtoNanos() {
        return srttNanos + 4 * rttvarNanos;
    }
}
