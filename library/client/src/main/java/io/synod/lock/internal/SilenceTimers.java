package io.synod.lock.internal;

import io.synod.role.Deterministic;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Measures how long the holders of locks have been silent. All {@link Acquisition}s of a process share one. */
@Deterministic
public final class SilenceTimers {

    /**
     * The holder of a lock, as this process's copy of the table has it.
     *
     * @param renewals how often the holder has renewed the lock
     * @param silentMillis a lower bound for the time since the holder's grant or last renewal
     */
    public record Holding(long fence, long renewals, long leaseMillis, long silentMillis) {}

    /** A holder's fencing number and count of renewals, and a time since which it has been silent. */
    private record Seen(long fence, long renewals, long sinceNanos) {}

    private final Map<String, Seen> seen = new LinkedHashMap<>();

    /** Returns the nanoseconds that are left of a holder's lease; 0 if the lease has run out. */
    long leftNanos(String key, Holding holder, long nowNanos) {
        Seen last = seen.get(key);
        long silentNanos = TimeUnit.MILLISECONDS.toNanos(holder.silentMillis);
        if (last != null && last.fence == holder.fence && last.renewals == holder.renewals) {
            silentNanos = Math.max(silentNanos, nowNanos - last.sinceNanos);
        }
        // The log's time stands still while nobody writes, so this process's clock counts on from what the log told.
        seen.put(key, new Seen(holder.fence, holder.renewals, nowNanos - silentNanos));
        return Math.max(0, TimeUnit.MILLISECONDS.toNanos(holder.leaseMillis) - silentNanos);
    }

    /** Returns whether the last call that asked for a lock has found it held. */
    boolean wasHeld(String key) {
        return seen.containsKey(key);
    }

    /** Says that a lock is free, or held by this process. */
    void forget(String key) {
        seen.remove(key);
    }
}
