package io.synod.torture.pause;

import java.util.Arrays;

/** Keeps frequent samples of how many values were delivered by when. Only one thread may use it. */
final class DeliveryTrace {

    private static final long WINDOW_NANOS = 500_000_000;
    private static final long LAST_NANOS = 3_000_000_000L;
    private static final double BACK = 0.8;

    private long[] nanos = new long[1_024];
    private long[] delivered = new long[1_024];
    private int size;

    /**
     * Adds a look.
     *
     * @param nowNanos later than the last
     * @param deliveredNow how many values were delivered up to now
     */
    void add(long nowNanos, long deliveredNow) {
        if (size == nanos.length) {
            nanos = Arrays.copyOf(nanos, 2 * size);
            delivered = Arrays.copyOf(delivered, 2 * size);
        }
        nanos[size] = nowNanos;
        delivered[size] = deliveredNow;
        size++;
    }

    /** Returns the longest time without a delivery, in nanoseconds. */
    long pauseNanos() {
        int begin = pauseBegin();
        return nanos[end(begin)] - nanos[begin];
    }

    /**
     * Returns how long after the beginning of the longest pause throughput was back, in nanoseconds: from then on half
     * a second has at least 0.8 of the throughput of the last three seconds. {@link Long#MAX_VALUE} if it never was.
     */
    long backNanos() {
        int last = size - 1;
        int from = last;
        while (from > 0 && nanos[last] - nanos[from] < LAST_NANOS) {
            from--;
        }
        double usual = rate(from, last);
        int begin = pauseBegin();
        int to = end(begin);
        for (int i = to; i < size; i++) {
            while (to < last && nanos[to] - nanos[i] < WINDOW_NANOS) {
                to++;
            }
            if (nanos[to] - nanos[i] < WINDOW_NANOS) {
                break;
            }
            if (rate(i, to) >= BACK * usual) {
                return nanos[i] - nanos[begin];
            }
        }
        return Long.MAX_VALUE;
    }

    /** Returns values a second between two looks. */
    private double rate(int from, int to) {
        return to == from ? 0 : (delivered[to] - delivered[from]) * 1e9 / (nanos[to] - nanos[from]);
    }

    private int pauseBegin() {
        int longest = 0;
        for (int i = 0; i < size; i = Math.max(end(i), i + 1)) {
            if (nanos[end(i)] - nanos[i] > nanos[end(longest)] - nanos[longest]) {
                longest = i;
            }
        }
        return longest;
    }

    /** Returns the first look that saw more than another did, or the last one. */
    private int end(int begin) {
        int end = begin;
        while (end < size - 1 && delivered[end] == delivered[begin]) {
            end++;
        }
        return end;
    }
}
