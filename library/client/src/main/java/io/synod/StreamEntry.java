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

    <U> StreamEntry<U> with(U other) {
        return new StreamEntry<>(position, time, streams, headers, other);
    }
}
