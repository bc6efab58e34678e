package io.synod.lock;

import io.synod.Command;
import io.synod.Query;
import org.jspecify.annotations.Nullable;

/**
 * Who holds which lock, and who waits for it. No command decides by time: whoever waits measures how long there was no renewal, and says
 * which one it saw last.
 */
interface LockTable {

    /**
     * Who holds a lock.
     *
     * @param process who asked for it, drawn at random
     * @param number the number of its question
     * @param fence the fencing number
     * @param renewals how often it was renewed
     * @param leaseMillis how long it holds without a renewal
     */
    record Holder(long process, long number, long fence, long renewals, long leaseMillis) {}

    /** Returns the fencing number, or 0 if another holds the lock. Who waits comes next in its turn, unless it leaves. */
    @Command
    long acquire(String key, long process, long number, long leaseMillis, boolean waits);

    /** Returns whether the lock was still held under that number. */
    @Command
    boolean renew(String key, long fence, long leaseMillis);

    /** Returns whether the lock was still held under that number. */
    @Command
    boolean release(String key, long fence);

    /** Waits no more. Returns the fencing number if the lock was granted meanwhile, or else 0. */
    @Command
    long leave(String key, long process, long number);

    /** Takes the lock from a holder that was not heard of for its lease, unless it has renewed since. */
    @Command
    boolean expire(String key, long fence, long renewals);

    /** Whether a question waits for its turn. */
    @Query
    boolean isWaiting(String key, long process, long number);

    /** Returns for how many milliseconds a holder has certainly not renewed its lock, as far as this copy knows. */
    @Query
    long silentMillis(String key, long fence, long renewals);

    /** Who holds the lock; null for nobody. */
    @Query
    @Nullable
    Holder holder(String key);
}
