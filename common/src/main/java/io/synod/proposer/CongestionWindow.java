package io.synod.proposer;

/**
 * Limits how many bytes may be undecided, by additive increase and multiplicative decrease. While proposals wait for
 * the window, it grows by one batch for each full window of decided bytes. When an accept must be repeated, the window
 * shrinks by a third, at most once in a round trip.
 */
final class CongestionWindow {

    private final int bytesMin;
    private final int bytesMax;
    private final int stepBytes;
    private long bytes;
    private long shrunkNanos = Time.NEVER;

    CongestionWindow(int bytesMin, int bytesMax, int stepBytes) {
        this.bytesMin = bytesMin;
        this.bytesMax = bytesMax;
        this.stepBytes = stepBytes;
        this.bytes = Math.max(bytesMin, bytesMax / 4);
    }

    long bytes() {
        return bytes;
    }

    /**
     * Scales {@code instancesMax} by the ratio of the window to its largest size. The result is at least 8, but never
     * above {@code instancesMax}.
     */
    int instances(int instancesMax) {
        return (int) Math.min(instancesMax, Math.max(8, instancesMax * bytes / bytesMax));
    }

    /** Takes note of decided bytes; {@code limited} tells whether proposals waited for the window. */
    void onDecided(int decidedBytes, boolean limited) {
        if (limited) {
            bytes = Math.min(bytesMax, bytes + Math.max(1, (long) stepBytes * decidedBytes / bytes));
        }
    }

    void onLoss(long nowNanos, long roundTripNanos) {
        if (!Time.within(shrunkNanos, nowNanos, roundTripNanos)) {
            bytes = Math.max(bytesMin, bytes * 2 / 3);
            shrunkNanos = nowNanos;
        }
    }
}
