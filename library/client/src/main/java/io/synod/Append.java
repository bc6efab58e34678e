package io.synod;

import io.synod.protocol.stream.Labels;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An atomic write to the log. It consists of values, conditions and moves. A move changes the stored position of a
 * {@linkplain LogConsumer consumer}. Either all these parts take effect at one place in the log, or none does. An
 * {@code Append} is immutable, so each method returns a new append. The limits on an append are checked when it is
 * {@linkplain Log#append(Append) appended}.
 *
 * <pre>{@code
 * log.append(Append.of(cancelled).and(refunded).allTo("booking-17")).join();
 * }</pre>
 */
public final class Append<T> {

    record Value<T>(T value, Labels labels) {

        boolean hasStream() {
            return !labels.streams().isEmpty();
        }

        Value<T> in(List<String> streams) {
            return new Value<>(value, new Labels(joined(labels.streams(), streams), labels.headers()));
        }
    }

    record Condition(String stream, Position since) {}

    record Move(String consumer, @Nullable Position from, @Nullable Position to, long epoch) {}

    final List<Value<T>> values;
    final List<Condition> conditions;
    final List<Move> moves;
    final @Nullable String key;
    final @Nullable Tracing tracing;

    /** The streams that each value belongs to, also a value that is added later. */
    private final List<String> streamsOfAll;

    private Append(List<Value<T>> values, List<Condition> conditions, List<Move> moves, @Nullable String key,
            List<String> streamsOfAll, @Nullable Tracing tracing) {
        this.values = values;
        this.conditions = conditions;
        this.moves = moves;
        this.key = key;
        this.streamsOfAll = streamsOfAll;
        this.tracing = tracing;
    }

    /** Begins an append with one value. */
    public static <T> Append<T> of(T value) {
        return new Append<>(List.of(new Value<>(value, Labels.NONE)), List.of(), List.of(), null, List.of(), null);
    }

    /** Begins an append without a value. */
    public static <T> Append<T> empty() {
        return new Append<>(List.of(), List.of(), List.of(), null, List.of(), null);
    }

    private static <E> List<E> plus(List<E> list, E element) {
        List<E> longer = new ArrayList<>(list.size() + 1);
        longer.addAll(list);
        longer.add(element);
        return longer;
    }

    private static List<String> joined(List<String> first, List<String> second) {
        List<String> all = new ArrayList<>(first);
        all.addAll(second);
        return all;
    }

    /** Adds a value. An append can have at most 1,000 values. */
    public Append<T> and(T value) {
        Value<T> added = new Value<>(value, Labels.NONE).in(streamsOfAll);
        return new Append<>(plus(values, added), conditions, moves, key, streamsOfAll, tracing);
    }

    /**
     * Assigns every value of this append to streams, whether the value was added before this call or is added after it.
     * {@link #to} can assign a single value to further streams.
     *
     * @param streams the names of the streams, with the limits that {@link #to} gives
     */
    public Append<T> allTo(String... streams) {
        List<String> names = List.of(streams);
        return new Append<>(values.stream().map(value -> value.in(names)).toList(), conditions, moves, key,
                joined(streamsOfAll, names), tracing);
    }

    /**
     * Assigns only the most recently added value to streams; {@link #allTo} assigns all values. A value can belong to
     * at most 8 streams. Either all values of an append have a stream, or none has. In an update or a command, a value
     * without a stream goes to the streams that were read.
     *
     * @param streams the names of the streams. Each name has 1 to 255 bytes of UTF-8, has no control characters, and
     *     does not end in an asterisk
     * @throws IllegalStateException if the append has no value
     */
    public Append<T> to(String... streams) {
        return with(last(), values.getLast().in(List.of(streams)));
    }

    /**
     * Returns what a decision on streams writes: this append, with the values that have no stream in those streams.
     *
     * @throws IllegalArgumentException if this append has a key, or has values and none for those streams
     */
    Append<T> decidedOn(List<String> streams) {
        if (key != null) {
            throw new IllegalArgumentException("the decision on " + streams + " has an idempotency key of its own, but"
                    + " a repeat may decide otherwise; give the key to the call of update or decide, not to withKey");
        }
        Append<T> placed = new Append<>(
                values.stream().map(value -> value.hasStream() ? value : value.in(streams)).toList(),
                conditions, moves, null, streamsOfAll, tracing);
        if (!values.isEmpty() && placed.indexIn(streams) < 0) {
            throw new IllegalArgumentException("the decision on " + streams + " writes only to other streams, so the"
                    + " next decision would not see it; name a stream that was read in Append.to as well, or use"
                    + " Log.append with ifUnchanged if those streams only have to be unchanged");
        }
        return placed;
    }

    /** Refuses a mix of values with and without streams, which is what {@link #to} in place of {@link #allTo} gives. */
    void requireStreamsForAllOrNone() {
        for (int i = 1; i < values.size(); i++) {
            if (values.get(i).hasStream() != values.getFirst().hasStream()) {
                throw new IllegalArgumentException("value " + (values.get(i).hasStream() ? 1 : i + 1) + " of the append"
                        + " has no stream, and another value has one; Append.to applies only to the value that was"
                        + " added last, so use allTo, or give each value its stream");
            }
        }
    }

    /**
     * Adds a header to the most recently added value. The names and texts of a value's headers can have at most 4,096
     * bytes of UTF-8 in total.
     *
     * @throws IllegalStateException if the append has no value
     */
    public Append<T> header(String name, String text) {
        return header(last(), name, text);
    }

    Append<T> header(int index, String name, String text) {
        Value<T> old = values.get(index);
        Map<String, String> all = new LinkedHashMap<>(old.labels.headers());
        all.put(name, text);
        return with(index, new Value<>(old.value, new Labels(old.labels.streams(), all)));
    }

    private int last() {
        if (values.isEmpty()) {
            throw new IllegalStateException("streams and headers belong to a value, and this append has none yet");
        }
        return values.size() - 1;
    }

    private Append<T> with(int index, Value<T> value) {
        List<Value<T>> all = new ArrayList<>(values);
        all.set(index, value);
        return new Append<>(all, conditions, moves, key, streamsOfAll, tracing);
    }

    /** Returns the index of the first value that belongs to any of the streams; -1 if there is none. */
    int indexIn(List<String> streams) {
        for (int i = 0; i < values.size(); i++) {
            if (!Collections.disjoint(values.get(i).labels.streams(), streams)) {
                return i;
            }
        }
        return -1;
    }

    /**
     * Adds the condition that no value has been appended to the history's streams since they were read. The read must
     * have named each stream in full, and not by a prefix such as {@code booking-*}.
     *
     * @throws LogGoneException if the history {@linkplain History#hasErased has an erased value} and you have not asked
     *     it that. Also if it {@linkplain History#isComplete is not complete}, unless you have asked it that or it
     *     comes from {@link LogStream#readRetained}
     */
    public Append<T> ifUnchanged(History<?> history) {
        if (history.streams().isEmpty()) {
            throw new IllegalArgumentException(
                    "a condition needs named streams, but this history was read from the whole log");
        }
        if (history.hasOverlookedLoss()) {
            throw history.refusal();
        }
        Append<T> append = this;
        for (String stream : history.streams()) {
            append = append.ifUnchanged(stream, history.next());
        }
        return append;
    }

    /**
     * Adds the condition that a stream has no value at or after a position. The append does not have to write to that
     * stream. An append can have at most 100 conditions. It fails with a {@link SynodException} if the position lies
     * beyond the end of the log.
     */
    public Append<T> ifUnchanged(String stream, Position since) {
        return new Append<>(values, plus(conditions, new Condition(stream, since)), moves, key, streamsOfAll, tracing);
    }

    /**
     * Adds a move of a consumer from one position to another. The move is also a condition: the append fails unless the
     * consumer is at {@code from}. If a process owns the consumer, the move must lead backwards, or past a value at
     * which the owner is stuck. {@link LogConsumer#reset} moves any consumer. An append can have at most 16 moves.
     *
     * @param from the consumer's current position, or null if the consumer does not exist yet
     * @param to the consumer's new position, which must not lie beyond the end of the log, or null to delete the
     *     consumer
     */
    public Append<T> moving(String consumer, @Nullable Position from, @Nullable Position to) {
        return moving(consumer, from, to, 0);
    }

    /** Adds a move by the owner of an epoch; 0 for a consumer that nobody owns. */
    Append<T> moving(String consumer, @Nullable Position from, @Nullable Position to, long epoch) {
        return new Append<>(values, conditions, plus(moves, new Move(consumer, from, to, epoch)), key, streamsOfAll,
                tracing);
    }

    /**
     * Gives the append an idempotency key, which works as in {@link Log#append(Object, String)}. If you repeat an
     * append that has succeeded, the repeat returns the original position, even if the conditions no longer hold. An
     * update or a command refuses an append with a key, since its function may decide otherwise on a repeat. Give the
     * key to that call instead.
     */
    public Append<T> withKey(String idempotencyKey) {
        return new Append<>(values, conditions, moves, idempotencyKey, streamsOfAll, tracing);
    }

    /** Traces this append by the given tracing, in place of that of {@link Synod#traceWith}. */
    public Append<T> tracedBy(Tracing own) {
        return new Append<>(values, conditions, moves, key, streamsOfAll, Objects.requireNonNull(own));
    }

    boolean isLoneValue() {
        return values.size() == 1 && conditions.isEmpty() && moves.isEmpty();
    }
}
