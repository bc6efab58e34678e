package io.synod.model;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a caller asks the log to take, wholly or not at all. Values that are merely sent together are separate writes.
 *
 * @param values at least one; they get consecutive indexes
 * @param conditions all must hold where the values are written
 * @param key the idempotency key; null for none
 * @param sequence the write's place in a session that promises an order; null for none
 */
public record Write(List<Value> values, List<Condition> conditions, @Nullable String key,
        @Nullable SequenceNumber sequence) {

    /**
     * A value of a write.
     *
     * @param id a short name that stands for the value's bytes, and for no other value of the history
     * @param streams the streams that the value belongs to
     * @param result what the value is the result of; null unless a consumer wrote the value together with its move
     */
    public record Value(String id, List<String> streams, @Nullable Result result) {

        public Value {
            streams = List.copyOf(streams);
        }

        /** Returns a value that is no consumer's result. */
        public static Value of(String id, String... streams) {
            return new Value(id, List.of(streams), null);
        }

        /** Returns this value as what a consumer made of the value with the id {@code input}. */
        public Value resultOf(Consumer consumer, String input) {
            return new Value(id, streams, new Result(consumer, input));
        }
    }

    /** A consumer that writes one result for each value of a selection. */
    public record Consumer(String name, Selection inputs) {}

    /** Names the value from which a consumer made a result. */
    public record Result(Consumer consumer, String input) {}

    /**
     * Demands that a stream has no value at or after a place.
     *
     * @param log the log that the caller named with the place; null if the caller named none
     */
    public record Condition(String stream, Place unchangedSince, @Nullable String log) {

        /** Creates a condition that names no log. */
        public Condition(String stream, Place unchangedSince) {
            this(stream, unchangedSince, null);
        }
    }

    /** The writes of one session are in the log in the order of their numbers. */
    public record SequenceNumber(String session, long number) {}

    public Write {
        values = List.copyOf(values);
        conditions = List.copyOf(conditions);
        if (values.isEmpty()) {
            throw new IllegalArgumentException("a write has at least one value");
        }
    }

    /** Returns a write without a condition, a key or a session. */
    public static Write of(Value... values) {
        return new Write(List.of(values), List.of(), null, null);
    }

    /** Returns this write with one more condition, which names no log. */
    public Write ifUnchanged(String stream, Place since) {
        return ifUnchanged(stream, since, null);
    }

    /** Returns this write with one more condition, whose place belongs to a log. */
    public Write ifUnchanged(String stream, Place since, @Nullable String log) {
        List<Condition> more = new ArrayList<>(conditions);
        more.add(new Condition(stream, since, log));
        return new Write(values, more, key, sequence);
    }

    /** Returns this write under an idempotency key. */
    public Write withKey(String idempotencyKey) {
        return new Write(values, conditions, idempotencyKey, sequence);
    }

    /** Returns this write as the one with the given number in a session. */
    public Write inSession(String session, long number) {
        return new Write(values, conditions, key, new SequenceNumber(session, number));
    }

    String name() {
        return values.getFirst().id();
    }
}
