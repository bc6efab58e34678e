package io.synod;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Connects the library to a tracer, through {@link Synod#traceWith}. The Spring Boot starter has an implementation for
 * Micrometer Observation. Several threads may call it at the same time.
 */
public interface Tracing {

    /**
     * An append that has begun.
     *
     * @param headers of these, only {@code traceparent} and {@code tracestate} are stored. A value does not get them if
     *     it has one of its own, or if they would make the append fail
     * @param end is called once, on any thread, with the append's failure or with null. It must not block
     */
    record Span(Map<String, String> headers, Consumer<@Nullable Throwable> end) {}

    /**
     * Begins the span of an append, on the appending thread. It is not called for a plain value, which has neither
     * streams, headers nor conditions, or for an append without values.
     *
     * @param streams the streams of the first value
     */
    Span startAppend(List<String> streams);

    /**
     * Runs the handler of {@link LogConsumer#forEach} or {@link LogConsumer#process} once, on the calling thread, and
     * throws what the handler throws.
     *
     * @return what traces the append of the handler's result, which begins after this call
     */
    default Tracing handle(String consumer, StreamEntry<?> entry, Runnable handler) {
        handler.run();
        return this;
    }
}
