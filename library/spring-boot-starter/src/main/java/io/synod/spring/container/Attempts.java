package io.synod.spring.container;

import io.synod.Position;
import org.jspecify.annotations.Nullable;

/** Decides what follows a failure: a smaller batch, a longer wait, or parking. It has no clock and does no I/O. */
final class Attempts {

    private static final long WAIT_MILLIS_MIN = 100;
    private static final long WAIT_MILLIS_MAX = 10_000;

    private final int batchSizeMax;
    private final int parkAfter;
    private int batchSize;
    /** The last value of the batch that has failed. Batches stay small until it is passed. */
    private @Nullable Position suspect;
    private int failuresOfSuspect;
    private int failures;

    Attempts(int batchSize, int parkAfter) {
        this.batchSizeMax = batchSize;
        this.batchSize = batchSize;
        this.parkAfter = parkAfter;
    }

    static long waitMillisAfter(int failures) {
        return Math.min(WAIT_MILLIS_MAX, WAIT_MILLIS_MIN << Math.clamp(failures - 1L, 0, 10));
    }

    int batchSize() {
        return batchSize;
    }

    /** Returns how many attempts have failed since the last progress. */
    int failures() {
        return failures;
    }

    /** Records a failure that no value has caused. */
    void onOutage() {
        failures++;
    }

    /** Records that a batch has failed. Only a value that fails by itself counts as an attempt. */
    void onFailed(int size, Position last) {
        failuresOfSuspect = size > 1 ? 0 : last.equals(suspect) ? failuresOfSuspect + 1 : 1;
        failures += size > 1 ? 0 : 1;
        suspect = last;
        batchSize = Math.max(1, size / 2);
    }

    boolean isToBeParked(Position value) {
        return parkAfter > 0 && failuresOfSuspect >= parkAfter && value.equals(suspect);
    }

    /** Records that all before a position is done, and returns whether that ends a series of failures. */
    boolean onReached(Position next) {
        if (Positions.isBefore(suspect, next)) {
            suspect = null;
            failuresOfSuspect = 0;
            batchSize = batchSizeMax;
        }
        if (failuresOfSuspect == 0) {
            failures = 0;
        }
        return failures == 0;
    }
}
