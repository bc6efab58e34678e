package io.synod.link;

import io.synod.protocol.codec.DatagramWriter;
import io.synod.protocol.codec.LinkFrames;
import io.synod.role.RoundTripEstimator;

/**
 * Measures the round trip to a peer from echoed times, so a sample never depends on which sending was answered. Each
 * datagram has a stamp of its sender's clock. The peer returns the newest stamp once, with the time added for which it
 * held the stamp.
 *
 * <p>The peer's own stamp less the echo is the delay on the way there, plus the unknown difference of the clocks. Its
 * rise shows the queue on that way alone (as in RFC 6817), so load in the other direction is not taken for congestion.
 * Not thread-safe.
 */
final class RoundTrip {

    private static final long NANOS_PER_MICRO = 1_000;

    /** Over a longer time clocks may drift apart by more than a short round trip. */
    private static final long HELD_NANOS_MAX = 250_000_000;

    /** A longer sample comes from a node that was halted, and says nothing of the path. */
    private static final long SAMPLE_NANOS_MAX = 2_000_000_000L;

    /** The shortest round trip is remembered for one or two such periods, since paths change. */
    private static final long PERIOD_NANOS = 30_000_000_000L;

    /** Timers of a loop are no finer than this. */
    private static final long GRANULARITY_NANOS = 1_000_000;

    /** A sample makes up one part in so many of the smoothed queue. */
    private static final int SMOOTHING = 4;

    private final RoundTripEstimator estimator = new RoundTripEstimator();
    private long latestNanos;
    private long minNanos = Long.MAX_VALUE;
    private long periodMinNanos = Long.MAX_VALUE;
    private long periodStartNanos;
    private boolean hasBase;

    /** The delay on the way to the peer without a queue, plus the difference of the clocks. */
    private int baseMicros;

    private long queueNanos;
    private boolean holdsStamp;
    private int heldStampMicros;
    private long heldSinceNanos;

    /** Takes the times of a datagram from the peer. */
    void onTimes(int stampMicros, int echoMicros, long nowNanos) {
        holdsStamp = true;
        heldStampMicros = stampMicros;
        heldSinceNanos = nowNanos;
        long sampleNanos = (long) (micros(nowNanos) - echoMicros) * NANOS_PER_MICRO;
        // Stamps are rounded, and the clocks of two nodes run differently, so a sample can be a little below zero.
        if (echoMicros != LinkFrames.NO_ECHO && sampleNanos > -GRANULARITY_NANOS && sampleNanos <= SAMPLE_NANOS_MAX) {
            onSample(Math.max(sampleNanos, NANOS_PER_MICRO), nowNanos);
            onDelay(stampMicros - echoMicros);
        }
    }

    private void onDelay(int delayMicros) {
        long aboveBaseNanos = (delayMicros - baseMicros) * NANOS_PER_MICRO;
        long bothQueuesNanos = latestNanos - minNanos;
        // One queue is no longer than both together. Where it seems to be, the clocks have drifted apart.
        long forwardNanos = hasBase ? Math.clamp(aboveBaseNanos, 0, bothQueuesNanos) : 0;
        baseMicros = delayMicros - micros(forwardNanos);
        hasBase = true;
        queueNanos += (forwardNanos - queueNanos) / SMOOTHING;
    }

    /** The peer has restarted, with another clock. */
    void onRestart() {
        hasBase = false;
        holdsStamp = false;
    }

    private void onSample(long sampleNanos, long nowNanos) {
        if (!estimator.isMeasured() || nowNanos - periodStartNanos > PERIOD_NANOS) {
            minNanos = periodMinNanos;
            periodMinNanos = Long.MAX_VALUE;
            periodStartNanos = nowNanos;
        }
        estimator.onSample(sampleNanos);
        latestNanos = sampleNanos;
        minNanos = Math.min(minNanos, sampleNanos);
        periodMinNanos = Math.min(periodMinNanos, sampleNanos);
    }

    /** Adds the times to a datagram for the peer, if there is room. */
    void stamp(DatagramWriter datagram, long nowNanos) {
        long heldNanos = nowNanos - heldSinceNanos;
        int echoMicros = holdsStamp && heldNanos <= HELD_NANOS_MAX ? heldStampMicros + micros(heldNanos)
                : LinkFrames.NO_ECHO;
        if (datagram.appendTimes(micros(nowNanos), echoMicros)) {
            holdsStamp = false;
        }
    }

    private static int micros(long nanos) {
        return (int) Math.floorDiv(nanos, NANOS_PER_MICRO);
    }

    boolean isMeasured() {
        return estimator.isMeasured();
    }

    /** The smoothed round trip; 0 before the first sample, as are the following. */
    long smoothedNanos() {
        return estimator.srttNanos();
    }

    /** The round trip of the path without any queue. */
    long minNanos() {
        return isMeasured() ? minNanos : 0;
    }

    /** How long datagrams wait in queues on their way to the peer, smoothed. */
    long queueNanos() {
        return queueNanos;
    }

    /** The smoothed or the latest round trip, whichever is longer. */
    long recentNanos() {
        return Math.max(smoothedNanos(), latestNanos);
    }

    /** How long an answer that is sent at once may take (RFC 9002, 6.2.1). */
    long timeoutNanos() {
        return isMeasured() ? Math.max(estimator.rtoNanos(), smoothedNanos() + GRANULARITY_NANOS) : 0;
    }
}
