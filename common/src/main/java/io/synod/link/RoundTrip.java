package io.synod.link;

import io.synod.protocol.codec.DatagramWriter;
import io.synod.protocol.codec.LinkFrames;
import io.synod.role.RoundTripEstimator;

/**
 * Measures the round trip to a peer from echoed timestamps, so a retransmission cannot make a sample ambiguous. Each
 * datagram carries a timestamp from its sender's clock. The peer echoes the newest timestamp once, increased by the
 * time between receiving the timestamp and sending the echo. The current time minus the echo is then the round trip.
 *
 * <p>The peer's own timestamp minus the echo is the one-way delay to the peer, plus the unknown offset between the two
 * clocks. When this value rises, datagrams are queueing on the way to the peer (as in RFC 6817). The value measures
 * that direction alone, so load in the other direction is not mistaken for congestion. Not thread-safe.
 */
final class RoundTrip {

    private static final long NANOS_PER_MICRO = 1_000;

    /**
     * A timestamp that arrived longer ago than this is not echoed. Over a longer time, the drift between the two clocks
     * could exceed a short round trip and spoil the sample.
     */
    private static final long HELD_NANOS_MAX = 250_000_000;

    /**
     * A round-trip sample above this is ignored, because it comes from a node that was paused and says nothing about
     * the path.
     */
    private static final long SAMPLE_NANOS_MAX = 2_000_000_000L;

    /**
     * Limits the effect of an outlier: before smoothing, a sample is capped at the current timeout plus this time. A
     * quiet link gets only one sample a second, so an outlier affects its average for a long time. Without the cap, one
     * pause of the peer would delay retransmissions by seconds, long after the pause had ended.
     */
    private static final long RISE_NANOS_MAX = 50_000_000;
    /**
     * The minimum of the measured round trips is forgotten after one or two periods of this length, because paths
     * change.
     */
    private static final long PERIOD_NANOS = 30_000_000_000L;

    /** The resolution of the event loop's timers, which is kGranularity in RFC 9002. */
    private static final long GRANULARITY_NANOS = 1_000_000;

    /** Each new sample has the weight {@code 1 / SMOOTHING} in the smoothed queueing delay. */
    private static final int SMOOTHING = 4;

    private final RoundTripEstimator estimator = new RoundTripEstimator();
    private long latestNanos;
    private long minNanos = Long.MAX_VALUE;
    private long periodMinNanos = Long.MAX_VALUE;
    private long periodStartNanos;
    private boolean hasBase;

    /** The one-way delay to the peer, not counting time in queues, plus the offset between the two clocks. */
    private int baseMicros;

    private long queueNanos;
    /** Whether {@link #heldStampMicros} holds a timestamp that the peer has sent since its last restart. */
    private boolean knowsClock;
    private boolean holdsStamp;
    private int heldStampMicros;
    private long heldSinceNanos;

    /** Processes the timestamp and the echo in a datagram from the peer. */
    void onTimes(int stampMicros, int echoMicros, long nowNanos) {
        if (knowsClock && stampMicros - heldStampMicros < 0 && nowNanos - heldSinceNanos <= SAMPLE_NANOS_MAX) {
            // Ignore a datagram that was overtaken by a later one. Its delay is not typical of the path, and would
            // lengthen the timeouts of both nodes for many round trips.
            return;
        }
        knowsClock = true;
        holdsStamp = true;
        heldStampMicros = stampMicros;
        heldSinceNanos = nowNanos;
        long sampleNanos = (long) (micros(nowNanos) - echoMicros) * NANOS_PER_MICRO;
        // Timestamps are rounded and two clocks run at slightly different rates, so a sample can be a little below
        // zero.
        if (echoMicros != LinkFrames.NO_ECHO && sampleNanos > -GRANULARITY_NANOS && sampleNanos <= SAMPLE_NANOS_MAX) {
            onSample(Math.max(sampleNanos, NANOS_PER_MICRO), nowNanos);
            onDelay(stampMicros - echoMicros);
        }
    }

    private void onDelay(int delayMicros) {
        long aboveBaseNanos = (delayMicros - baseMicros) * NANOS_PER_MICRO;
        long bothQueuesNanos = latestNanos - minNanos;
        // The queueing delay in one direction cannot exceed the queueing delay of the whole round trip. If it seems
        // larger, the clocks have drifted apart.
        long forwardNanos = hasBase ? Math.clamp(aboveBaseNanos, 0, bothQueuesNanos) : 0;
        baseMicros = delayMicros - micros(forwardNanos);
        hasBase = true;
        queueNanos += (forwardNanos - queueNanos) / SMOOTHING;
    }

    /** Forgets the peer's clock, because the peer has restarted and now has a different clock. */
    void onRestart() {
        hasBase = false;
        knowsClock = false;
        holdsStamp = false;
    }

    private void onSample(long sampleNanos, long nowNanos) {
        if (!estimator.isMeasured() || nowNanos - periodStartNanos > PERIOD_NANOS) {
            minNanos = periodMinNanos;
            periodMinNanos = Long.MAX_VALUE;
            periodStartNanos = nowNanos;
        }
        estimator.onSample(isMeasured() ? Math.min(sampleNanos, timeoutNanos() + RISE_NANOS_MAX) : sampleNanos);
        latestNanos = sampleNanos;
        minNanos = Math.min(minNanos, sampleNanos);
        periodMinNanos = Math.min(periodMinNanos, sampleNanos);
    }

    /** Adds a timestamp and an echo to a datagram for the peer, if there is room. */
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

    /** The smoothed round trip. This method and the methods below return 0 before the first sample. */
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

    /** How long after its sending an overtaken fragment counts as lost (RFC 9002, 6.1.2). */
    long lossDelayNanos() {
        return Math.max(recentNanos() * 9 / 8, GRANULARITY_NANOS);
    }

    /** An upper estimate of the round trip, assuming that the peer answers at once (RFC 9002, 6.2.1). */
    long timeoutNanos() {
        return isMeasured() ? Math.max(estimator.rtoNanos(), smoothedNanos() + GRANULARITY_NANOS) : 0;
    }
}
