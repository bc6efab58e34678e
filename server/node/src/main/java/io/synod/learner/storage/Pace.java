package io.synod.learner.storage;

import java.util.concurrent.TimeUnit;

/**
 * The shortest times between the starts of two commits of a learner's store. Tests that make hundreds of commits shorten
 * these times.
 *
 * @param littleNanos the time while few bytes and few instances wait
 * @param busyNanos the time while few bytes but many instances wait. An acceptor on the same disk is then syncing most
 *     of the time, so nearly every commit of the learner would delay a decision
 * @param gatheringNanos the time while more bytes wait; it lets a large group gather, which the engine writes once
 *     instead of twice
 */
record Pace(long littleNanos, long busyNanos, long gatheringNanos) {

    static final Pace USUAL = new Pace(TimeUnit.MILLISECONDS.toNanos(50), TimeUnit.MILLISECONDS.toNanos(250),
            TimeUnit.SECONDS.toNanos(1));

    /** The store commits at once when this many bytes wait. */
    static final long HURRY_BYTES = 4 << 20;

    private static final long LITTLE_BYTES = 128 << 10;
    private static final int BUSY_INSTANCES_MIN = 16;
    /** Acceptors keep the waiting instances, and may be configured to have room for only 1,024. */
    private static final int BUSY_INSTANCES_MAX = 200;

    /** Returns how long after the start of the previous commit the next commit may start. */
    long nanos(long waitingBytes, long waitingInstances) {
        if (waitingBytes >= HURRY_BYTES) {
            return 0;
        }
        if (waitingBytes >= LITTLE_BYTES) {
            return gatheringNanos;
        }
        boolean isBusy = waitingInstances >= BUSY_INSTANCES_MIN && waitingInstances <= BUSY_INSTANCES_MAX;
        return isBusy ? busyNanos : littleNanos;
    }
}
