package io.synod.lock.internal;

import io.synod.Command;
import io.synod.Query;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The replicated table of locks. For each lock, it records the holder and the waiting requests. No command uses a clock
 * to decide who holds a lock. Instead, a waiting process measures the time since the holder's last renewal. When the
 * lease has run out, that process calls {@link #expire} with the count of renewals that it last saw.
 */
public interface LockTable {

    /**
     * The holder of a lock.
     *
     * @param process the random id of the process that asked for the lock
     * @param number the number that the process gave its request; negative for the request of a poller
     * @param fence the fencing number, which identifies this grant of the lock and is higher than all earlier ones
     * @param renewals how often the holder has renewed the lock
     * @param leaseMillis how long the holder keeps the lock without a renewal
     */
    record Holder(long process, long number, long fence, long renewals, long leaseMillis) {}

    /** A request in a lock's queue. */
    record Waiter(long process, long number) {}

    /** A held lock, with the names of its holder and of its waiters in their order. */
    record Listed(String key, String holder, long fence, List<String> waiters) {}

    /** A lock whose lease has run out. */
    record Lapsed(String key, long fence, long renewals) {}

    /**
     * Grants a free lock and returns the fencing number, or returns 0 if the lock is held. If the lock is held and
     * {@code waits} is true, the request joins the lock's queue. It stays there until it is granted or {@link #leave}
     * removes it.
     */
    @Command
    long acquire(String key, long process, long number, long leaseMillis, boolean waits);

    /** Renews a lock, and returns whether the lock was still held under the given fencing number. */
    @Command
    boolean renew(String key, long fence, long leaseMillis);

    /** Releases a lock, and returns whether the lock was still held under the given fencing number. */
    @Command
    boolean release(String key, long fence);

    /**
     * Removes a request from the lock's queue. Returns the fencing number if the request has meanwhile been granted the
     * lock, and 0 otherwise.
     */
    @Command
    long leave(String key, long process, long number);

    /**
     * Takes the lock from a holder whose lease has run out, and returns whether it did. {@code renewals} is the count
     * of renewals that the caller last saw. If the holder has renewed since then, it keeps the lock.
     */
    @Command
    boolean expire(String key, long fence, long renewals);

    /** Returns whether a request is in the lock's queue. */
    @Query
    boolean isWaiting(String key, long process, long number);

    /** Returns whether a request is in the lock's queue, with none but requests of {@link Pollers} behind it. */
    @Query
    boolean mayKeepPlace(String key, long process, long number);

    /**
     * Returns how many milliseconds have passed since the holder got or last renewed the lock, as far as this copy
     * knows. The result is a lower bound. It is 0 if {@code fence} or {@code renewals} does not match the current
     * holder.
     */
    @Query
    long silentMillis(String key, long fence, long renewals);

    /** Returns the requests before one in the lock's queue; all of them if the queue does not have that request. */
    @Query
    List<Waiter> ahead(String key, long process, long number);

    /** Returns the lock with a key if it is held, or all held locks in the order of their keys if the key is null. */
    @Query
    List<Listed> list(@Nullable String key);

    /** Returns the locks of the {@link ProcessNames} that their processes no longer renew. */
    @Query
    List<Lapsed> lapsedNames();

    /** Returns the holder of the lock, or null if the lock is free. */
    @Query
    @Nullable
    Holder holder(String key);
}
