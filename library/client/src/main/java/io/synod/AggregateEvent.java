package io.synod;

import java.util.List;
import java.util.Map;

/**
 * An event as the fold of an {@link Aggregate} sees it.
 *
 * @param stream the stream whose state is being folded
 * @param position the event's position in the log
 * @param streams all streams that the event belongs to
 * @param headers the event's headers; may be empty
 */
public record AggregateEvent<T>(String stream, Position position, List<String> streams, Map<String, String> headers,
        T value) {}
