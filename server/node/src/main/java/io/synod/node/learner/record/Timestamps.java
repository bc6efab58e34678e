package io.synod.node.learner.record;

import io.synod.learner.output.Delivered;
import io.synod.protocol.entry.LogEntry;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the timestamp that is nearest to an instance. A search passes only instances without values. Its result is in
 * milliseconds since 1970, and is {@link LogEntry.Timestamp#NONE} if it first meets values without a timestamp, a hole,
 * or an instance for which the reader returns null.
 */
public final class Timestamps {

    /** A change of members is followed by about a thousand instances without a time. */
    private static final int UNTIMED_MAX = 2_048;

    private Timestamps() {}

    /** Searches from an instance on, so that no instance up to that one is younger than the result. */
    public static long from(long instance, LongFunction<@Nullable Delivered> reader) {
        return search(instance, 1, reader);
    }

    /**
     * As {@link #from}, but it searches back if neither values nor a timestamp follow, as at the end of a quiet log.
     *
     * @param last the last instance of the log
     */
    public static long bounding(long instance, long last, LongFunction<@Nullable Delivered> reader) {
        long later = from(instance, reader);
        boolean isQuiet = later == LogEntry.Timestamp.NONE && last - instance < UNTIMED_MAX && LongStream
                .rangeClosed(instance, last).mapToObj(reader).allMatch(one -> one != null && one.runs().isEmpty());
        return isQuiet ? upTo(instance, reader) : later;
    }

    /** Searches from an instance back. */
    public static long upTo(long instance, LongFunction<@Nullable Delivered> reader) {
        return search(instance, -1, reader);
    }

    private static long search(long instance, int step, LongFunction<@Nullable Delivered> reader) {
        try {
            for (long passed = 0; passed < UNTIMED_MAX; passed++) {
                Delivered delivered = reader.apply(instance + step * passed);
                long millis = delivered == null ? LogEntry.Timestamp.NONE : LogEntry.Timestamp.of(delivered.batch());
                if (delivered == null || millis != LogEntry.Timestamp.NONE || !delivered.runs().isEmpty()) {
                    return millis;
                }
            }
            return LogEntry.Timestamp.NONE;
        } catch (RecordDamagedException e) {
            return LogEntry.Timestamp.NONE;
        }
    }
}
