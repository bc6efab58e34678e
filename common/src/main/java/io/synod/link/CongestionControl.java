package io.synod.link;

import io.synod.protocol.codec.LinkFragment;
import io.synod.role.LinkState;

/**
 * How many bytes a link may have on their way, and how fast they leave. It follows RFC 9002, section 7 (slow start, one
 * reduction a round trip, pacing, no growth while the window is not used), and also looks at the queue on the way to
 * the peer. Without a queue the window grows fast, and a rare loss is taken for noise of the path. With a queue it grows
 * and shrinks as NewReno's does. Frequent loss always shrinks it. Not thread-safe.
 */
final class CongestionControl {

    private static final int WINDOW_BYTES_MIN = 16 << 10;

    /** A delay on the way to the peer counts as a queue from this length on; less is the jitter of busy hosts. */
    private static final long QUEUE_NANOS = 8_000_000;

    /** From this length on a queue ends fast growth in any case: heartbeats and votes wait in it too. */
    private static final long LONG_QUEUE_NANOS = 25_000_000;

    /** For so long after a reduction the path is taken to be nearly full. */
    private static final long FULL_NANOS = 10_000_000_000L;

    /** A reduction leaves at least this share of the window, as CUBIC's does (RFC 9438). */
    private static final double KEPT_MIN = 0.7;

    /** Above this share of lost fragments a buffer overflows that is too small to show as a queue. */
    private static final double LOSS_SHARE_MAX = 0.04;

    /** About so many fragments count for that share. */
    private static final int LOSS_FRAGMENTS = 128;

    /** Without a queue the window grows by this part of itself in a round trip. */
    private static final double GROWTH = 0.125;

    /** The same at first. Doubling would overflow a router's queue before the sender hears of it. */
    private static final double SLOW_START_GROWTH = 0.5;

    /** On a shorter path timers are too coarse for pacing, and the window alone bounds a burst. */
    private static final long PACED_NANOS_MIN = 1_000_000;

    /** A burst has the bytes of this time, since a loop may wake so much later. */
    private static final long BURST_NANOS = 2_000_000;

    private static final int BURST_FRAGMENTS_MIN = 10;

    /** Each hop passes a batch on only when all of it has come, so a batch should take no longer than this on the link. */
    private static final long BATCH_NANOS = 3_000_000;

    /** What a path is taken to hold beside the receiver's buffer, for each nanosecond of its round trip: 8 Gbit/s. */
    private static final long PATH_BYTES_PER_NANO = 1;

    private final RoundTrip roundTrip;
    private final int chunkBytes;
    private final int bytesMin;
    private double window;
    private boolean slowStart = true;
    private int bufferBytes = Integer.MAX_VALUE;
    private double lossShare;
    private long usedUntilNanos = Long.MIN_VALUE;
    private long queueUntilNanos = Long.MIN_VALUE;
    private long reducedNanos = Long.MIN_VALUE;

    /** How many bytes the pace lets go now; below 0 after a fragment that was larger. */
    private double credit;

    private long creditedNanos = Long.MIN_VALUE;

    /** @param chunkBytes the length of a full fragment */
    CongestionControl(RoundTrip roundTrip, int chunkBytes) {
        this.roundTrip = roundTrip;
        this.chunkBytes = chunkBytes;
        this.bytesMin = Math.max(WINDOW_BYTES_MIN, 2 * chunkBytes);
        this.window = 2.0 * bytesMin;
    }

    int windowBytes() {
        return (int) window;
    }

    /** As {@link LinkState#batchBytes}. */
    int batchBytes() {
        double share = Math.min(1, (double) BATCH_NANOS / Math.max(1, roundTrip.smoothedNanos()));
        return Math.max(WINDOW_BYTES_MIN, (int) (window * share));
    }

    /** Returns about how long so many bytes take to leave. */
    long nanosFor(long bytes) {
        return (long) (bytes / window * roundTrip.smoothedNanos());
    }

    /** Returns whether the pace lets a fragment go now. */
    boolean isPaceOpen(long nowNanos) {
        if (roundTrip.minNanos() < PACED_NANOS_MIN) {
            credit = Double.MAX_VALUE;
            return true;
        }
        if (nowNanos != creditedNanos) {
            double burst =
                    Math.max(Math.min(rate() * BURST_NANOS, bufferBytes / 2.0), BURST_FRAGMENTS_MIN * chunkBytes);
            credit = creditedNanos == Long.MIN_VALUE ? burst
                    : Math.min(burst, credit + rate() * (nowNanos - creditedNanos));
            creditedNanos = nowNanos;
        }
        return credit > 0;
    }

    /** When the pace lets more go, after {@link #isPaceOpen} has said no. */
    long paceOpensNanos() {
        return creditedNanos + Math.max(PACED_NANOS_MIN / 2, (long) (-credit / rate()));
    }

    /** In bytes a nanosecond: a little more than the window a round trip, so that the window can be used and grow. */
    private double rate() {
        return (1 + (slowStart ? 2 * GROWTH : GROWTH)) * window / roundTrip.smoothedNanos();
    }

    void onSent(int bytes) {
        credit -= bytes;
    }

    /** Fragments wait for the window or the pace. */
    void onLimited(long bytesInFlight, long nowNanos) {
        if (2 * bytesInFlight >= window) {
            usedUntilNanos = nowNanos + 2 * roundTrip.recentNanos() + QUEUE_NANOS;
        }
    }

    /**
     * Fragments have arrived.
     *
     * @param receiverBufferBytes how much can wait at the receiver
     */
    void onAcknowledged(int fragments, long bytes, int receiverBufferBytes, long nowNanos) {
        bufferBytes = receiverBufferBytes;
        if (lossShare > 0) {
            lossShare *= Math.pow(1 - 1.0 / LOSS_FRAGMENTS, fragments);
        }
        long queueNanos = roundTrip.queueNanos();
        slowStart &= queueNanos <= Math.max(QUEUE_NANOS, roundTrip.minNanos() / 8);
        // A busy host delays datagrams too, so a short queue counts only while a loss has shown that the path is full.
        if (queueNanos > (nowNanos - FULL_NANOS <= reducedNanos ? QUEUE_NANOS : LONG_QUEUE_NANOS)) {
            queueUntilNanos = nowNanos + 3 * roundTrip.smoothedNanos();
        }
        if (nowNanos <= usedUntilNanos) {
            boolean careful = nowNanos <= queueUntilNanos || lossShare > LOSS_SHARE_MAX;
            window += bytes * (slowStart ? SLOW_START_GROWTH : careful ? chunkBytes / window : GROWTH);
        }
        long held = bufferBytes * 3L / 4 + roundTrip.minNanos() * PATH_BYTES_PER_NANO;
        window = Math.max(bytesMin,
                Math.min(window, (double) Math.min(held, (long) LinkFragment.SPAN_MAX * chunkBytes)));
    }

    /** A fragment that was sent at a time is lost. */
    void onLost(long sentNanos, long nowNanos) {
        lossShare += (1 - lossShare) / LOSS_FRAGMENTS;
        // This share of the window is what the path holds without the queue.
        double unqueued = 1 - (double) (roundTrip.queueNanos() - QUEUE_NANOS) / Math.max(1, roundTrip.recentNanos());
        double kept = lossShare > LOSS_SHARE_MAX ? KEPT_MIN : Math.max(KEPT_MIN, unqueued);
        if (kept < 1 && sentNanos > reducedNanos) {
            window = Math.max(bytesMin, window * kept);
            slowStart = false;
            reducedNanos = nowNanos;
        }
    }

    /** Nothing has arrived for so long that nothing is known of the path any more (RFC 9002, 7.6). */
    void restart() {
        window = bytesMin;
        slowStart = true;
        lossShare = 0;
    }
}
