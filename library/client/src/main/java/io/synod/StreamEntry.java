package io.synod;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * A value of the log, with all that the log knows of it.
 *
 * @param position where it stands
 * @param time the log's time at it; the beginning of 1970 if it has none
 * @param streams those that it belongs to; may be empty
 * @param headers may be empty
 */
public record StreamEntry<T>(Position position, Instant time, List<String> streams, Map<String, String> headers,
        T value) {

    <U> StreamEntry<U> with(U other) {
        return new StreamEntry<>(position, time, streams, headers, other);
    }
}
