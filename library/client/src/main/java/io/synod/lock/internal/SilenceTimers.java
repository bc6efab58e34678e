package io.synod.lock.internal;

import io.synod.role.Deterministic;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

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

    /**
     * A holder's fencing number and count of renewals, and a time since which it has been silent.
     *
     * @param overNanos when this process first found that the lease had run out; null if it has not found that
     */
    private record Seen(long fence, long renewals, long sinceNanos, @Nullable Long overNanos) {}

    private final Map<String, Seen> seen = new LinkedHashMap<>();

    /** Returns the nanoseconds that are left of a holder's lease; 0 if the lease has run out. */
    long leftNanos(String key, Holding holder, long nowNanos) {
        Seen last = seen.get(key);
        long silentNanos = TimeUnit.MILLISECONDS.toNanos(holder.silentMillis);
        Long overNanos = null;
        if (last != null && last.fence == holder.fence && last.renewals == holder.renewals) {
            silentNanos = Math.max(silentNanos, nowNanos - last.sinceNanos);
            overNanos = last.overNanos;
        }
        long leftNanos = Math.max(0, TimeUnit.MILLISECONDS.toNanos(holder.leaseMillis) - silentNanos);
        if (leftNanos == 0 && overNanos == null) {
            overNanos = nowNanos;
        }
        // The log's time stands still while nobody writes, so this process's clock counts on from what the log told.
        seen.put(key, new Seen(holder.fence, holder.renewals, nowNanos - silentNanos, overNanos));
        return leftNanos;
    }

    /** Returns for how many nanoseconds this process has known that the lease of a lock's holder has run out. */
    long overdueNanos(String key, long nowNanos) {
        Seen last = seen.get(key);
        return last == null || last.overNanos == null ? 0 : nowNanos - last.overNanos;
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
