package io.synod.node.learner.log;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.ValueRun;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.learner.record.Timestamps;
import io.synod.node.learner.record.ValuePlaces;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogPosition;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.stream.LabeledValue;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Reads the delivered log in both directions, and tells the time of a place in it. Thread-safe. */
public final class LogSearch {

    private record Found(ValueRun run, int index, Bytes value, @Nullable LabeledValue labeled) {}

    private LogSearch() {}

    /** Reads as {@link DeliveredLog#read} does, but past the cache of streams. */
    static LogPosition readForwards(DeliveredLog log, LogPosition from, int valuesMax, long readBytesMax,
            Selection selection, DeliveredLog.ValueConsumer consumer) {
        long instance = firstWanted(log, from.instance(), selection);
        int skipped = instance == from.instance() ? from.index() : 0;
        int valuesLeft = valuesMax;
        long bytesLeft = readBytesMax;
        long lookedAt = 0;
        for (int count = 0; count < DeliveredLog.INSTANCES_A_READ && lookedAt < DeliveredLog.BYTES_A_READ; count++) {
            ValuePlaces places = selection.placesIn(instance);
            if ((valuesLeft <= 0 || bytesLeft <= 0) && places.areKnown()) {
                break;
            }
            Delivered delivered = valuesAt(log, instance, places, valuesLeft, bytesLeft);
            delivered = delivered != null ? delivered : log.following(instance, valuesLeft < valuesMax);
            if (delivered == null) {
                break;
            }
            lookedAt += delivered.batch().length() + places.bytes();
            long stamp = LogEntry.Timestamp.stampOf(delivered.batch());
            consumer.time(stamp);
            boolean isAdmitted = selection.admits(LogEntry.Timestamp.millisOf(stamp));
            boolean isInAppend = false;
            for (ValueRun run : delivered.runs()) {
                if (!isAdmitted || run.firstIndex() + run.count() <= skipped) {
                    continue;
                }
                int index = run.firstIndex();
                for (Bytes value : run.values()) {
                    if (index >= skipped) {
                        if ((valuesLeft <= 0 || bytesLeft <= 0) && !isInAppend) {
                            return new LogPosition(instance, index);
                        }
                        LabeledValue labeled = LabeledValue.of(value);
                        isInAppend = labeled != null && labeled.hasMore();
                        if (labeled == null ? selection.matchesPlain(value) : selection.matches(labeled)) {
                            valuesLeft--;
                            bytesLeft -= value.length();
                            give(instance, index, run, value, labeled, consumer);
                        }
                    }
                    index++;
                }
            }
            instance = firstWanted(log, instance + 1, selection);
            skipped = 0;
        }
        return new LogPosition(instance, skipped);
    }

    /**
     * Returns an instance with only its wanted values; null if the reader needs the whole instance. A read that may end
     * among those values does, since only the whole instance shows where its appends end (rule T2).
     */
    private static @Nullable Delivered valuesAt(DeliveredLog log, long instance, ValuePlaces places, int valuesLeft,
            long bytesLeft) {
        return places.areWithin(valuesLeft, bytesLeft) ? log.valuesAt(instance, places) : null;
    }

    private static long firstWanted(DeliveredLog log, long instance, Selection selection) {
        long end = log.last() + 1;
        return instance >= end ? instance : Math.min(selection.firstFrom(instance), end);
    }

    static void give(long instance, int index, ValueRun run, Bytes value, @Nullable LabeledValue labeled,
            DeliveredLog.ValueConsumer consumer) {
        long number = run.firstNumber() + index - run.firstIndex();
        if (labeled == null) {
            consumer.accept(instance, index, run.session(), number, value);
        } else {
            consumer.acceptLabeled(instance, index, run.session(), number, labeled);
        }
    }

    /**
     * Reads the values before a position, the newest first, within the same bounds as {@link DeliveredLog#read}.
     *
     * @return the position before which the next read continues; the log's first position if there is nothing more
     * @throws RecordDamagedException if damage comes before any value; the next read reports damage further back
     */
    public static LogPosition readBackwards(DeliveredLog log, LogPosition before, int valuesMax, long bytesMax,
            Selection selection, DeliveredLog.ValueConsumer consumer) {
        int valuesLeft = valuesMax;
        long bytesLeft = bytesMax;
        long lookedAt = 0;
        long instance = Math.min(before.instance() - (before.index() == 0 ? 1 : 0), log.last());
        for (int left = DeliveredLog.INSTANCES_A_READ; left > 0
                && lookedAt < DeliveredLog.BYTES_A_READ; left--, instance--) {
            instance = selection.lastUpTo(instance);
            ValuePlaces places = selection.placesIn(instance);
            if ((valuesLeft <= 0 || bytesLeft <= 0) && places.areKnown() && instance >= log.first()) {
                break;
            }
            Delivered delivered = valuesAt(log, instance, places, valuesLeft, bytesLeft);
            try {
                delivered = delivered != null ? delivered : retained(log, instance);
            } catch (RecordDamagedException e) {
                if (valuesLeft == valuesMax) {
                    throw e;
                }
                break;
            }
            if (delivered == null) {
                // The log may have got earlier instances since, which this read has not seen.
                return LogPosition.atStartOf(Math.max(instance + 1, log.first()));
            }
            lookedAt += delivered.batch().length() + places.bytes();
            consumer.time(LogEntry.Timestamp.stampOf(delivered.batch()));
            for (Found found : valuesOf(delivered, instance == before.instance() ? before.index() : Integer.MAX_VALUE)
                    .reversed()) {
                LabeledValue labeled = found.labeled;
                if ((valuesLeft <= 0 || bytesLeft <= 0) && (labeled == null || !labeled.hasMore())) {
                    return new LogPosition(instance, found.index + 1);
                }
                if (selection.matches(labeled)) {
                    valuesLeft--;
                    bytesLeft -= found.value.length();
                    give(instance, found.index, found.run, found.value, labeled, consumer);
                }
            }
        }
        return LogPosition.atStartOf(instance + 1);
    }

    /** Returns an instance; null if it is not retained. */
    public static @Nullable Delivered retained(DeliveredLog log, long instance) {
        try {
            return instance < log.first() ? null : log.get(instance);
        } catch (PositionGoneException e) {
            return null;
        }
    }

    private static List<Found> valuesOf(Delivered delivered, int end) {
        List<Found> all = new ArrayList<>();
        for (ValueRun run : delivered.runs()) {
            int index = run.firstIndex();
            for (Bytes value : run.values()) {
                if (index < end) {
                    all.add(new Found(run, index, value, LabeledValue.of(value)));
                }
                index++;
            }
        }
        return all;
    }

    /**
     * Returns the time of the first instance from one on that has a time or values; the greatest number at the log's
     * end, and 0 for none or at a hole.
     */
    public static long millisFrom(DeliveredLog log, long instance) {
        AtomicBoolean isAtEnd = new AtomicBoolean();
        long millis = Timestamps.from(instance, next -> {
            isAtEnd.set(next > log.last());
            return isAtEnd.get() ? null : retained(log, next);
        });
        return isAtEnd.get() ? Long.MAX_VALUE : millis;
    }
}
