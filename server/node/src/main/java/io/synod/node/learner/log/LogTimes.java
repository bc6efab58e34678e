package io.synod.node.learner.log;

import io.synod.learner.output.Delivered;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.protocol.entry.LogEntry;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Finds a time in the delivered log. An instance without a timestamp was decided at some time between the timestamps
 * of its nearest neighbours that have one. Thread-safe.
 */
public final class LogTimes {

    /** A shorter range without timestamps, such as the no-ops after a change of members, is quick to read again. */
    private static final int REMEMBERED_INSTANCES_MIN = 4_096;

    /**
     * Where the log passed a time. The instances from {@code first} on and before {@code end} have no timestamp, and
     * each of them may be on either side of the time. The two numbers are equal if there is no such instance.
     *
     * @param first the first retained instance that may be at the time or later
     * @param end the first instance that is known to be at the time or later; the one after the last if there is none
     */
    public record Crossing(long first, long end) {}

    private final DeliveredLog log;

    /**
     * Maps the first to the last instance of each long range without timestamps. All that a log decided below protocol
     * level 3 is such a range, and not every search should read the whole range.
     */
    private final ConcurrentSkipListMap<Long, Long> untimed = new ConcurrentSkipListMap<>();

    LogTimes(DeliveredLog log) {
        this.log = log;
    }

    /**
     * Returns where the log passed a time. If the log's time was set back, the log passed the time more than once, and
     * the result is one of those places.
     *
     * @param millis milliseconds since 1970
     * @throws RecordDamagedException if the log may have passed the time within a hole
     */
    public Crossing find(long millis) {
        long end = log.last() + 1;
        while (true) {
            end = bisect(millis, end);
            long first;
            try {
                first = startOfUntimedBefore(end);
            } catch (RecordDamagedException e) {
                end = lastTimedBefore(e.hole().first());
                if (!isAtOrAfter(end, millis)) {
                    throw e;
                }
                continue;
            }
            if (!isAtOrAfter(first - 1, millis)) {
                return new Crossing(first, end);
            }
            // Instances without a timestamp have led the bisection too far.
            end = first - 1;
        }
    }

    /**
     * Returns {@code end} or an earlier instance that is known to be at the time or later. The instance just before
     * the result is not known to be so.
     */
    private long bisect(long millis, long end) {
        long low = log.first();
        long high = end;
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (isAtOrAfter(middle, millis)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return high;
    }

    /** Returns the first of the retained instances without a timestamp that directly precede an instance. */
    private long startOfUntimedBefore(long end) {
        long start = end;
        while (start > log.first() && millisOf(start - 1) == LogEntry.Timestamp.NONE) {
            start--;
            Map.Entry<Long, Long> known = untimed.floorEntry(start);
            if (known != null && known.getValue() >= start) {
                start = known.getKey();
            }
        }
        if (end - start >= REMEMBERED_INSTANCES_MIN) {
            untimed.merge(start, end - 1, Math::max);
        }
        return Math.min(end, Math.max(start, log.first()));
    }

    /** Passes holes too. The result is not retained if there is no such instance. */
    private long lastTimedBefore(long end) {
        for (long before = end;;) {
            try {
                return startOfUntimedBefore(before) - 1;
            } catch (RecordDamagedException e) {
                before = e.hole().first();
            }
        }
    }

    private boolean isAtOrAfter(long instance, long millis) {
        try {
            long stamp = millisOf(instance);
            return stamp != LogEntry.Timestamp.NONE && stamp >= millis;
        } catch (RecordDamagedException e) {
            // The search meets this hole again if the result depends on it.
            return false;
        }
    }

    private long millisOf(long instance) {
        Delivered delivered = LogSearch.retained(log, instance);
        return delivered == null ? LogEntry.Timestamp.NONE : LogEntry.Timestamp.of(delivered.batch());
    }
}
