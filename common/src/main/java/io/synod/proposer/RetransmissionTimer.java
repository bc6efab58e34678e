package io.synod.proposer;

import io.synod.role.RoundTripEstimator;

/**
 * The one retransmission timer of an acceptor, as RFC 6298, section 5, has it: the wait follows the measured round trip, is
 * doubled each time the timer runs out, and is taken back by the next answer.
 */
final class RetransmissionTimer {

    private static final long FIRST_RTO_NANOS = 20_000_000;
    private static final int BACKOFF_MAX = 16;

    private final long rtoNanosMin;
    private final long rtoNanosMax;
    private final RoundTripEstimator roundTrip = new RoundTripEstimator();
    private int backoff;
    private long dueNanos = Time.NO_DEADLINE;

    RetransmissionTimer(long rtoNanosMin, long rtoNanosMax) {
        this.rtoNanosMin = rtoNanosMin;
        this.rtoNanosMax = rtoNanosMax;
    }

    /** An accept that was sent once was answered after this time. */
    void onSample(long rttNanos) {
        roundTrip.onSample(rttNanos);
    }

    /** The smoothed round trip in nanoseconds; 0 before the first sample. */
    long srttNanos() {
        return roundTrip.srttNanos();
    }

    /** How long an answer is waited for, without back-off. */
    long baseNanos() {
        long rto = roundTrip.isMeasured() ? roundTrip.rtoNanos() : FIRST_RTO_NANOS;
        return Math.clamp(rto, rtoNanosMin, rtoNanosMax);
    }

    /** How long an answer is waited for, with back-off. */
    long rtoNanos() {
        return Math.min(rtoNanosMax, baseNanos() << backoff);
    }

    /** When it runs out; {@link Time#NO_DEADLINE} while it does not run. */
    long dueNanos() {
        return dueNanos;
    }

    /** Starts the timer if it does not run. */
    void arm(long nowNanos) {
        if (dueNanos == Time.NO_DEADLINE) {
            dueNanos = nowNanos + rtoNanos();
        }
    }

    /** An answer came: the back-off ends, and the timer starts again. */
    void onAnswer(long nowNanos) {
        backoff = 0;
        dueNanos = nowNanos + rtoNanos();
    }

    /** The timer ran out: the next wait is twice as long. */
    void onTimeout(long nowNanos) {
        backoff = Math.min(backoff + 1, BACKOFF_MAX);
        dueNanos = nowNanos + rtoNanos();
    }

    /** The acceptor has no room, or its link is still at work: it is asked again no sooner than this. */
    void postponeTo(long deadlineNanos) {
        dueNanos = deadlineNanos;
    }

    void disarm() {
        dueNanos = Time.NO_DEADLINE;
    }

    /** Forgets the timer and the back-off, keeps what was measured. */
    void reset() {
        backoff = 0;
        dueNanos = Time.NO_DEADLINE;
    }
}
