package io.synod.torture.workload.user;

import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Counts what the workloads of one kind have done. Thread-safe. */
public final class Tally {

    /** The things that are counted. The first five count values. */
    public enum Count {
        ACKNOWLEDGED,
        CONFLICTED,
        REFUSED,
        UNKNOWN,
        OPEN,
        READ,
        READ_AS_ERASED,
        LINEARIZABLE_READS,
        RESULTS,
        STARTS,
        UPDATES,
        QUERIES,
        HOLDERS,
        LISTS,
        ERASURES,
        FAILED_CALLS
    }

    private final Map<Count, Long> counts = new EnumMap<>(Count.class);

    public synchronized void add(Count what, long amount) {
        counts.merge(what, amount, Long::sum);
    }

    public synchronized long get(Count what) {
        return counts.getOrDefault(what, 0L);
    }

    @Override
    public synchronized String toString() {
        String text = counts.entrySet().stream().filter(count -> count.getValue() > 0)
                .map(count -> String.format(Locale.ROOT, "%,d %s", count.getValue(),
                        count.getKey().name().toLowerCase(Locale.ROOT).replace('_', ' ')))
                .collect(Collectors.joining(", "));
        return text.isEmpty() ? "nothing" : text;
    }
}
