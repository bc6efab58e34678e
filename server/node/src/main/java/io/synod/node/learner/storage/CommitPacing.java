package io.synod.node.learner.storage;

import java.util.concurrent.TimeUnit;

/** Sets the shortest time between the starts of two commits of a learner's store. Tests substitute their own pace. */
@FunctionalInterface
interface CommitPacing {

    CommitPacing USUAL = CommitPacing::usualNanos;

    /** The usual time while few bytes and few instances wait. A store that pauses asks its pace again this often. */
    long LITTLE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    /**
     * The usual time while few bytes but many instances wait. An acceptor on the same disk is then syncing most of the
     * time, so nearly every commit of the learner would delay a decision.
     */
    long BUSY_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    /** The usual time while more bytes wait. It lets a large group gather, which then shares one sync. */
    long GATHERING_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * The store commits at once when this many bytes wait. An acceptor's sync on the same disk waits for the whole
     * group, and all learners reach this size together. So a larger group stalls the cluster for longer.
     */
    long HURRY_BYTES = 1 << 20;
    long LITTLE_BYTES = 128 << 10;
    int BUSY_INSTANCES_MIN = 16;
    /** Acceptors keep the waiting instances, and may be configured to have room for only 1,024. */
    int BUSY_INSTANCES_MAX = 200;

    /**
     * Returns how long after the start of the previous commit the next commit may start. Called on the store's thread.
     */
    long nanos(long waitingBytes, long waitingInstances);

    private static long usualNanos(long waitingBytes, long waitingInstances) {
        if (waitingBytes >= HURRY_BYTES) {
            return 0;
        }
        if (waitingBytes >= LITTLE_BYTES) {
            return GATHERING_NANOS;
        }
        boolean isBusy = waitingInstances >= BUSY_INSTANCES_MIN && waitingInstances <= BUSY_INSTANCES_MAX;
        return isBusy ? BUSY_NANOS : LITTLE_NANOS;
    }
}
