package io.synod.node.policy.erasure;

import io.synod.protocol.Bytes;
import io.synod.protocol.LogPosition;
import io.synod.protocol.entry.LogEntry;
import io.synod.role.Deterministic;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A stretch of a log in which only the last instance may have erasures.
 *
 * @param after the instance before the stretch
 * @param instance the last instance of the stretch
 * @param timeMillis the log's time at that instance, in milliseconds since 1970; 0 if it is not known
 * @param erasures the erasures of that instance, none of which reaches beyond it; possibly none
 */
@Deterministic
public record ErasureSpan(long after, long instance, long timeMillis, List<LogEntry.Erasure> erasures) {

    /** @throws IllegalArgumentException if the stretch has no instance */
    public ErasureSpan {
        if (after < 0 || after >= instance) {
            throw new IllegalArgumentException("no instance lies after " + after + " and up to " + instance);
        }
        erasures = erasures.stream().map(erasure -> limited(erasure, instance)).toList();
    }

    /** Returns the span that ends with the instance in which a batch was decided. */
    public static ErasureSpan of(long after, long instance, Bytes batch) {
        return new ErasureSpan(after, instance, LogEntry.Timestamp.of(batch), LogEntry.Erasure.allIn(batch));
    }

    /** Returns an erasure that reaches no value of an instance or a later one. */
    static LogEntry.Erasure limited(LogEntry.Erasure erasure, long instance) {
        LogPosition end = LogPosition.atStartOf(instance);
        return end.isBefore(erasure.before()) ? new LogEntry.Erasure(erasure.stream(), end) : erasure;
    }

    /**
     * Searches a log backwards for the erasures of a gap. The search ends at the first instance that the log lacks.
     *
     * @param lastErasure gives the log's last erasure up to an instance if a snapshot says so, and otherwise that
     *     instance itself. The search skips the instances in between
     * @param batches gives the batch of an instance; null if the log lacks it
     * @param found takes the spans, the last one first
     */
    public static void search(ErasureRecord.Gap gap, LongUnaryOperator lastErasure,
            LongFunction<@Nullable Bytes> batches, Consumer<ErasureSpan> found) {
        long end = gap.through();
        Bytes atEnd = Bytes.EMPTY;
        long at = end;
        while (at > gap.after()) {
            at = lastErasure.applyAsLong(at);
            Bytes batch = at > gap.after() ? batches.apply(at) : null;
            if (batch == null) {
                break;
            }
            if (!LogEntry.Erasure.allIn(batch).isEmpty()) {
                if (at < end) {
                    found.accept(of(at, end, atEnd));
                }
                end = at;
                atEnd = batch;
            }
            at--;
        }
        if (at < end) {
            found.accept(of(at, end, atEnd));
        }
    }
}
