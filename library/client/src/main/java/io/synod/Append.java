package io.synod;

import io.synod.protocol.stream.Labels;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Values, conditions and moves of consumers, of which all take effect at one place of the log or none. Immutable: each method returns
 * another append. Its bounds are checked when it is {@linkplain Log#append(Append) appended}.
 *
 * <pre>{@code
 * log.append(Append.of(cancelled).to("booking-17", "show-3").ifUnchanged(history)).join();
 * }</pre>
 */
public final class Append<T> {

    record Value<T>(T value, Labels labels) {}

    record Condition(String stream, Position since) {}

    record Move(String consumer, @Nullable Position from, @Nullable Position to) {}

    final List<Value<T>> values;
    final List<Condition> conditions;
    final List<Move> moves;
    final @Nullable String key;

    private Append(List<Value<T>> values, List<Condition> conditions, List<Move> moves, @Nullable String key) {
        this.values = values;
        this.conditions = conditions;
        this.moves = moves;
        this.key = key;
    }

    /** Begins an append with one value. */
    public static <T> Append<T> of(T value) {
        return new Append<>(List.of(new Value<>(value, Labels.NONE)), List.of(), List.of(), null);
    }

    /** Begins an append without a value. */
    public static <T> Append<T> empty() {
        return new Append<>(List.of(), List.of(), List.of(), null);
    }

    private static <E> List<E> plus(List<E> list, E element) {
        List<E> longer = new ArrayList<>(list.size() + 1);
        longer.addAll(list);
        longer.add(element);
        return longer;
    }

    /** Adds a value; an append has at most 1,000. */
    public Append<T> and(T value) {
        return new Append<>(plus(values, new Value<>(value, Labels.NONE)), conditions, moves, key);
    }

    /**
     * Has the last value belong to streams, at most 8.
     *
     * @param streams names of 1 to 255 bytes of UTF-8, without control characters, that do not end in an asterisk
     * @throws IllegalStateException if the append has no value
     */
    public Append<T> to(String... streams) {
        List<String> all = new ArrayList<>(last().labels.streams());
        all.addAll(List.of(streams));
        return withLabels(new Labels(all, last().labels.headers()));
    }

    /**
     * Gives the last value a header. The names and texts of its headers have at most 4,096 bytes of UTF-8 together.
     *
     * @throws IllegalStateException if the append has no value
     */
    public Append<T> header(String name, String text) {
        Map<String, String> all = new LinkedHashMap<>(last().labels.headers());
        all.put(name, text);
        return withLabels(new Labels(last().labels.streams(), all));
    }

    private Value<T> last() {
        if (values.isEmpty()) {
            throw new IllegalStateException("streams and headers belong to a value, and this append has none yet");
        }
        return values.getLast();
    }

    private Append<T> withLabels(Labels labels) {
        return new Append<>(plus(values.subList(0, values.size() - 1), new Value<>(last().value, labels)), conditions,
                moves, key);
    }

    /** Adds the condition that the streams of a history have got no value since it was read. It must have been read by names, not by a prefix. */
    public Append<T> ifUnchanged(History<?> history) {
        if (history.streams().isEmpty()) {
            throw new IllegalArgumentException(
                    "a condition is about named streams, and this history is of the whole log");
        }
        Append<T> append = this;
        for (String stream : history.streams()) {
            append = append.ifUnchanged(stream, history.next());
        }
        return append;
    }

    /** Adds the condition that a stream has no value at or after a position; an append has at most 100. The stream need not be one that it writes. */
    public Append<T> ifUnchanged(String stream, Position since) {
        return new Append<>(values, plus(conditions, new Condition(stream, since)), moves, key);
    }

    /**
     * Adds the move of a consumer, which is also the condition that the consumer is where the move begins; an append has at most 16.
     *
     * @param from null if the consumer does not exist yet
     * @param to null to delete the consumer
     */
    public Append<T> moving(String consumer, @Nullable Position from, @Nullable Position to) {
        return new Append<>(values, conditions, plus(moves, new Move(consumer, from, to)), key);
    }

    /**
     * Gives the append an idempotency key, as {@link Log#append(Object, String)} has it. A repeat of an append that held gets the first
     * position, whatever its conditions say by then.
     */
    public Append<T> withKey(String idempotencyKey) {
        return new Append<>(values, conditions, moves, idempotencyKey);
    }
}
