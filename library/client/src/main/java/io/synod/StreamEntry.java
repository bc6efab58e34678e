package io.synod;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * A value of the log, together with its position, time, streams and headers.
 *
 * @param position the value's position in the log
 * @param time the log's time when the value was appended, or {@link Instant#EPOCH} if the value has no time
 * @param streams the streams that the value belongs to; may be empty
 * @param headers the value's headers; may be empty
 */
public record StreamEntry<T>(Position position, Instant time, List<String> streams, Map<String, String> headers,
        T value) {

    /** Returns whether the value was erased. Only the readers of {@link Log#withErased} return such an entry. */
    public boolean isErased() {
        return ErasedValue.is(value);
    }

    /**
     * Returns the value.
     *
     * @throws IllegalStateException if the value {@linkplain #isErased was erased}
     */
    @Override
    public T value() {
        return ErasedValue.unless(value, position);
    }

    /** Returns an entry with its value decoded. The codec never sees an erased value. */
    static <T> StreamEntry<T> decoded(StreamEntry<byte[]> entry, Codec<T> codec) {
        return entry.isErased() ? erased(entry.position, entry.time, entry.streams)
                : new StreamEntry<>(entry.position, entry.time, entry.streams, entry.headers,
                        codec.decode(entry.value));
    }

    static <T> StreamEntry<T> erased(Position position, Instant time, List<String> streams) {
        return new StreamEntry<>(position, time, streams, Map.of(), ErasedValue.mark());
    }

    /** Says where the value is, and nothing of what it holds. */
    String whereabouts() {
        return "the value at " + position + (streams.isEmpty() ? ""
                : " of the stream" + (streams.size() == 1 ? " '" : "s '") + String.join("', '", streams) + "'");
    }

    Entry<T> withoutLabels() {
        return new Entry<>(position, value);
    }
}
