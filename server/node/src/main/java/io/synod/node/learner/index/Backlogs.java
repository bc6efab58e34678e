package io.synod.node.learner.index;

import io.synod.learner.output.Delivered;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.LogSearch;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Measures how much of the log lies after each of many positions. The index has totals only every so many instances,
 * and the rest must be counted in the log. So a measurement goes from the newest position to the oldest, and counts
 * only up to the position before. The next measurement adds the log's growth to the positions that have not moved.
 * Thread-safe.
 */
public final class Backlogs {

    /** More is not counted while the index is being made. */
    private static final long COUNTED_INSTANCES_MAX = 32_768;
    private static final long COUNTED_BYTES_MAX = 32 << 20;

    /** What lies between a position and the log's end. */
    public record Distance(long values, long bytes) {

        private static final Distance NONE = new Distance(0, 0);
    }

    /**
     * @param distance null if the instances are not retained or not readable, or too many to count without the index
     * @param millis as {@link LogSearch#millisFrom} gives it
     */
    public record Backlog(@Nullable Distance distance, long millis) {}

    /** @param end the first instance that the distances do not include */
    private record Measured(LogId log, long end, Map<LogPosition, Backlog> backlogs) {}

    private final DeliveredLog log;
    private final StreamIndex index;
    private volatile Measured last = new Measured(LogId.UNKNOWN, 0, Map.of());

    public Backlogs(DeliveredLog log, StreamIndex index) {
        this.log = log;
        this.index = index;
    }

    /** Returns the backlog of each position. The first call with a position has the log indexed. */
    public Map<LogPosition, Backlog> of(Collection<LogPosition> positions) {
        if (positions.isEmpty()) {
            return Map.of();
        }
        index.start();
        Measured before = last;
        LogId id = log.logId();
        Sweep sweep = new Sweep(log.last() + 1);
        Distance growth = before.log.equals(id) && before.end <= sweep.end ? sweep.from(before.end) : null;
        Map<LogPosition, Backlog> all = new HashMap<>();
        for (LogPosition position : positions.stream().distinct()
                .sorted(Comparator.comparingLong(LogPosition::instance).reversed()).toList()) {
            Backlog known = position.instance() < before.end && position.instance() >= log.first()
                    ? before.backlogs.get(position) : null;
            Distance grown = known == null ? null : sum(known.distance, growth);
            long millis = known != null && grown != null && known.millis < Long.MAX_VALUE ? known.millis
                    : LogSearch.millisFrom(log, position.instance());
            all.put(position, new Backlog(grown != null ? grown : sweep.from(position), millis));
        }
        last = new Measured(id, sweep.end, all);
        return Map.copyOf(all);
    }

    private static @Nullable Distance sum(@Nullable Distance one, @Nullable Distance other) {
        return one == null || other == null ? null : new Distance(one.values + other.values, one.bytes + other.bytes);
    }

    /** The distances to one end. */
    private final class Sweep {

        private final long end;
        private final NavigableMap<Long, @Nullable Distance> known = new TreeMap<>();

        Sweep(long end) {
            this.end = end;
            known.put(end, Distance.NONE);
        }

        @Nullable
        Distance from(LogPosition position) {
            Distance after = from(position.instance() + 1);
            Distance with = from(position.instance());
            return after == null || with == null ? null
                    : new Distance(Math.max(after.values, with.values - position.index()), with.bytes);
        }

        @Nullable
        Distance from(long instance) {
            Long next = known.ceilingKey(instance);
            if (next == null) {
                return Distance.NONE;
            }
            List<IndexTable.Totals> totals = next - instance > 1 ? index.totalsFrom(instance) : List.of();
            if (!totals.isEmpty() && totals.getFirst().instance() < next) {
                IndexTable.Totals mark = totals.getFirst();
                IndexTable.Totals indexed = totals.getLast();
                Distance between = new Distance(indexed.values() - mark.values(), indexed.bytes() - mark.bytes());
                known.put(mark.instance(), sum(between, counted(indexed.instance())));
            }
            return counted(instance);
        }

        /** An instance beyond the end, which the index may have reached meanwhile, has a negative distance. */
        private @Nullable Distance counted(long instance) {
            Long next = known.ceilingKey(instance);
            if (next == null) {
                Distance beyond = count(end, instance);
                return beyond == null ? null : new Distance(-beyond.values, -beyond.bytes);
            }
            Distance rest = known.get(next);
            Distance distance = rest == null ? null : sum(count(instance, next), rest);
            known.put(instance, distance);
            return distance;
        }
    }

    private @Nullable Distance count(long first, long end) {
        if (end - first > COUNTED_INSTANCES_MAX) {
            return null;
        }
        long values = 0;
        long bytes = 0;
        for (long instance = first; instance < end; instance++) {
            Delivered delivered;
            try {
                delivered = bytes > COUNTED_BYTES_MAX ? null : LogSearch.retained(log, instance);
            } catch (RecordDamagedException e) {
                return null;
            }
            if (delivered == null) {
                return null;
            }
            values += delivered.values();
            bytes += delivered.batch().length();
        }
        return new Distance(values, bytes);
    }
}
