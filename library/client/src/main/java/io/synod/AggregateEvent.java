package io.synod;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An event as the fold of an {@link Aggregate} sees it.
 *
 * @param stream the stream whose state is being folded
 * @param position the event's position in the log
 * @param streams all streams that the event belongs to
 * @param headers the event's headers; may be empty
 */
public record AggregateEvent<T>(String stream, Position position, List<String> streams, Map<String, String> headers,
        T value) {

    /**
     * Returns the event's position in the log. An aggregate whose fold calls this method folds only events that are in
     * the log, so its commands on one stream wait for each other.
     *
     * @throws IllegalStateException if the event is not written yet. The aggregate then discards that run of the fold
     */
    @Override
    public Position position() {
        if (streams instanceof UnwrittenStreams unwritten) {
            throw unwritten.refusePosition();
        }
        return position;
    }

    @Override
    public final boolean equals(@Nullable Object other) {
        return other instanceof AggregateEvent<?> event && position().equals(event.position())
                && stream.equals(event.stream) && streams.equals(event.streams) && headers.equals(event.headers)
                && Objects.equals(value, event.value);
    }

    @Override
    public final int hashCode() {
        return Objects.hash(stream, position(), streams, headers, value);
    }

    @Override
    public final String toString() {
        return "AggregateEvent[stream=" + stream + ", position=" + position() + ", streams=" + streams + ", headers="
                + headers + ", value=" + value + "]";
    }
}
