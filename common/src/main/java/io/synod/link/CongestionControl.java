package io.synod.link;

import io.synod.protocol.codec.LinkFragment;
import io.synod.role.LinkState;

/**
 * Decides how many bytes a link may have in flight, and how fast it sends them. It follows RFC 9002, section 7: slow
 * start, at most one reduction per round trip, pacing, and no growth while the window is not used. It also takes the
 * queueing delay towards the peer into account. While there is no queueing delay, the window grows fast, and a rare
 * loss is treated as noise on the path. Once there is queueing delay, the window grows and shrinks as in NewReno.
 * Frequent loss always shrinks the window. Not thread-safe.
 */
final class CongestionControl {

    private static final int WINDOW_BYTES_MIN = 16 << 10;

    /**
     * An extra delay on the way to the peer counts as queueing in the network only above this threshold. Shorter delays
     * are treated as jitter from busy hosts.
     */
    private static final long QUEUE_NANOS = 8_000_000;

    /**
     * If the queueing delay exceeds this limit, the window stops growing fast, even if nothing is lost. A long queue
     * would delay heartbeats and votes too.
     */
    private static final long LONG_QUEUE_NANOS = 25_000_000;

    /** For this long after a reduction of the window, the path is assumed to be nearly full. */
    private static final long FULL_NANOS = 10_000_000_000L;

    /** A reduction leaves at least this share of the window, as in CUBIC (RFC 9438). */
    private static final double KEPT_MIN = 0.7;

    /**
     * If more than this share of the fragments is lost, the window shrinks even without queueing delay. Such heavy loss
     * means that a buffer on the path overflows, and that the buffer is too small to cause a measurable delay.
     */
    private static final double LOSS_SHARE_MAX = 0.04;

    /** The share of lost fragments is a moving average over about this many fragments. */
    private static final int LOSS_FRAGMENTS = 128;

    /** While there is no queueing delay, the window grows by this fraction in each round trip. */
    private static final double GROWTH = 0.125;

    /**
     * During slow start, the window grows by this fraction in each round trip. Doubling would overflow a router's queue
     * before the sender could notice.
     */
    private static final double SLOW_START_GROWTH = 0.5;

    /**
     * A link paces its fragments only if the round trip is at least this long. For shorter round trips, timers are too
     * coarse, and only the window bounds a burst.
     */
    private static final long PACED_NANOS_MIN = 1_000_000;

    /**
     * Limits a burst to the number of bytes that the pacing rate allows in this time. Bursts let the link catch up when
     * the event loop wakes up late.
     */
    private static final long BURST_NANOS = 2_000_000;

    private static final int BURST_FRAGMENTS_MIN = 10;

    /**
     * The longest time that sending one batch should take. Each node passes a batch on only when the whole batch has
     * arrived, so this time adds to the latency at each hop.
     */
    private static final long BATCH_NANOS = 3_000_000;

    /** A backlog that takes this long to send keeps the link busy even while a role waits for a lost answer. */
    private static final long BACKLOG_NANOS = 500_000_000;

    /** A leader keeps one backlog undecided, so an acceptor that is needed for a quorum does not count as lagging. */
    private static final int LAG_BACKLOGS = 4;

    /**
     * The assumed bandwidth (8 Gbit/s), used to estimate how many bytes a path can hold. The estimate is this rate
     * times the round trip, and does not include the receiver's buffer.
     */
    private static final long PATH_BYTES_PER_NANO = 1;

    private final RoundTrip roundTrip;
    private int chunkBytes;
    private int bytesMin;
    private double window;
    private boolean slowStart = true;
    private int bufferBytes = Integer.MAX_VALUE;
    private double lossShare;
    private long usedUntilNanos = Long.MIN_VALUE;
    private long queueUntilNanos = Long.MIN_VALUE;
    private long reducedNanos = Long.MIN_VALUE;

    /** The size of the window just before its last reduction. */
    private double fullWindow;

    /** The longest recent queueing delay, and when it was measured. It is replaced after two round trips. */
    private long peakQueueNanos;

    private long peakSeenNanos = Long.MIN_VALUE;

    /**
     * How many bytes the link may send now without exceeding the pacing rate. Sending a fragment that is larger than
     * the credit makes the credit negative.
     */
    private double credit;

    private long creditedNanos = Long.MIN_VALUE;

    /**
     * Creates the congestion control of one link.
     *
     * @param chunkBytes the length of a full fragment
     */
    CongestionControl(RoundTrip roundTrip, int chunkBytes) {
        this.roundTrip = roundTrip;
        useChunkBytes(chunkBytes);
        this.window = 2.0 * bytesMin;
    }

    /** Sets the length of a full fragment. */
    void useChunkBytes(int bytes) {
        chunkBytes = bytes;
        bytesMin = Math.max(WINDOW_BYTES_MIN, 2 * bytes);
    }

    int windowBytes() {
        return (int) window;
    }

    /**
     * Returns the size of the largest useful batch (see {@link LinkState#batchBytes}). That is the number of bytes that
     * the link sends in {@code BATCH_NANOS}, but at least {@code WINDOW_BYTES_MIN}.
     */
    int batchBytes() {
        double share = Math.min(1, (double) BATCH_NANOS / Math.max(1, roundTrip.smoothedNanos()));
        return (int) Math.max(Math.min(WINDOW_BYTES_MIN, window), window * share);
    }

    /**
     * Returns the number of bytes that the link sends in {@code BACKLOG_NANOS}, but at least two windows, so that the
     * window can be filled and can grow.
     */
    int backlogBytes() {
        return (int) (window * Math.max(2, (double) BACKLOG_NANOS / Math.max(1, roundTrip.smoothedNanos())));
    }

    /**
     * Returns how many bytes must wait for the link before the peer counts as lagging. There is no such limit during
     * slow start, because the window then says little about the path.
     */
    long lagBytes() {
        return slowStart ? Long.MAX_VALUE : (long) LAG_BACKLOGS * backlogBytes();
    }

    /** Estimates how long it takes to send the given number of bytes. */
    long nanosFor(long bytes) {
        return (long) (bytes / window * roundTrip.smoothedNanos());
    }

    /** Returns whether the round trip is long enough for pacing. */
    boolean paces() {
        return roundTrip.minNanos() >= PACED_NANOS_MIN;
    }

    /** Returns whether pacing allows a fragment to be sent now. */
    boolean isPaceOpen(long nowNanos) {
        if (!paces()) {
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

    /**
     * Returns the time at which pacing allows the next fragment. Call it after {@link #isPaceOpen} has returned false.
     */
    long paceOpensNanos() {
        return creditedNanos + Math.max(PACED_NANOS_MIN / 2, (long) (-credit / rate()));
    }

    /**
     * Returns the pacing rate in bytes per nanosecond. It is a little more than one window per round trip, so that the
     * window can be filled and can grow.
     */
    private double rate() {
        return (1 + (slowStart ? 2 * GROWTH : GROWTH)) * window / roundTrip.smoothedNanos();
    }

    void onSent(int bytes) {
        credit -= bytes;
    }

    /**
     * Notes that the sender would benefit from a larger window. The window may then grow, provided that at least half
     * of it is in use.
     */
    void onLimited(long bytesInFlight, long nowNanos) {
        if (2 * bytesInFlight >= window) {
            usedUntilNanos = nowNanos + 2 * roundTrip.recentNanos() + QUEUE_NANOS;
        }
    }

    /**
     * Adjusts the window after fragments were acknowledged.
     *
     * @param receiverBufferBytes the size of the receiver's buffer for datagrams
     */
    void onAcknowledged(int fragments, long bytes, int receiverBufferBytes, long nowNanos) {
        bufferBytes = receiverBufferBytes;
        if (lossShare > 0) {
            lossShare *= Math.pow(1 - 1.0 / LOSS_FRAGMENTS, fragments);
        }
        long queueNanos = roundTrip.queueNanos();
        if (queueNanos >= peakQueueNanos || nowNanos - 2 * roundTrip.smoothedNanos() > peakSeenNanos) {
            peakQueueNanos = queueNanos;
            peakSeenNanos = nowNanos;
        }
        boolean wasFull = nowNanos - FULL_NANOS <= reducedNanos;
        // Slow start ends at half the usual threshold, because the queue has grown for another round trip by the time
        // that the sender learns of it.
        slowStart &= 2 * queueNanos <= Math.max(QUEUE_NANOS, roundTrip.minNanos() / 8);
        // A short queueing delay may just come from a busy host. It counts as congestion only if a recent loss has
        // shown that the path is full.
        if (queueNanos > (wasFull ? QUEUE_NANOS : LONG_QUEUE_NANOS)) {
            queueUntilNanos = nowNanos + 3 * roundTrip.smoothedNanos();
        }
        if (nowNanos <= usedUntilNanos) {
            // An empty queue in the network does not prove that the path has room, because the queue drains between two
            // large messages anyway.
            boolean careful =
                    nowNanos <= queueUntilNanos || lossShare > LOSS_SHARE_MAX || wasFull && isNearFullWindow();
            window += bytes * (slowStart ? SLOW_START_GROWTH : careful ? chunkBytes / window : GROWTH);
        }
        // Limit the window to the bytes that the receiver's buffer and the path can hold. Without pacing, only the
        // buffer counts: the whole window arrives as one burst, perhaps while the receiver waits for its disk.
        long held = bufferBytes * 3L / 4 + (paces() ? roundTrip.minNanos() * PATH_BYTES_PER_NANO : 0);
        long bytesMax = Math.max(bytesMin, Math.min(held, (long) LinkFragment.SPAN_MAX * chunkBytes));
        window = Math.min(window, (double) bytesMax);
    }

    /**
     * Returns whether the window is close to the size at which the path was last full. Close means within a factor of
     * {@code 1 + GROWTH}. If the window outgrows that range without a loss, the path has more room than before.
     */
    private boolean isNearFullWindow() {
        return window >= fullWindow / (1 + GROWTH) && window <= fullWindow * (1 + GROWTH);
    }

    /** Adjusts the window after the loss of a fragment that was sent at {@code sentNanos}. */
    void onLost(long sentNanos, long nowNanos) {
        lossShare += (1 - lossShare) / LOSS_FRAGMENTS;
        // Consider the recent peak of the queueing delay too. By the time a loss at the end of a burst is noticed, the
        // queue that caused the loss has already drained.
        long queueNanos = Math.max(roundTrip.queueNanos(), peakSeenNanos > sentNanos ? peakQueueNanos : 0);
        // The share of the window that fits on the path without forming a queue.
        double unqueued = 1 - (double) (queueNanos - QUEUE_NANOS) / Math.max(1, roundTrip.recentNanos());
        double kept = lossShare > LOSS_SHARE_MAX ? KEPT_MIN : Math.max(KEPT_MIN, unqueued);
        if (kept < 1 && sentNanos > reducedNanos) {
            fullWindow = window;
            // On a slow line even the usual minimum can overflow the router's queue, above all if several peers share
            // the line. A long queueing delay tells such a line from a quick line that loses datagrams at random.
            double least = queueNanos > LONG_QUEUE_NANOS ? 2.0 * chunkBytes : Math.min(window, bytesMin);
            window = Math.max(least, window * kept);
            slowStart = false;
            reducedNanos = nowNanos;
        }
    }

    /**
     * Goes back to slow start, because nothing was acknowledged for so long that the state of the path is unknown (RFC
     * 9002, 7.6).
     */
    void restart() {
        window = bytesMin;
        slowStart = true;
        lossShare = 0;
    }
}
