package io.synod;

import java.time.Instant;
import java.time.format.DateTimeParseException;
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

    /**
     * Returns when the event happened: the original time of an imported value, and otherwise {@link #time}. It is
     * {@link Instant#EPOCH} if that time is not known. Unlike the log's time, it may go back between entries.
     */
    public Instant occurredAt() {
        String original = headers.getOrDefault("synod-time", "");
        if (original.equals("unknown")) {
            return Instant.EPOCH;
        }
        try {
            return original.endsWith("Z") ? Instant.parse(original) : time;
        } catch (DateTimeParseException e) {
            // An application may have written any text into this header.
            return time;
        }
    }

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
