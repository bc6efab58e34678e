package io.synod.spring;

import io.synod.Append;
import io.synod.Log;
import io.synod.Position;
import io.synod.Synod;
import io.synod.Tracing;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import org.springframework.integration.handler.AbstractMessageHandler;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageDeliveryException;
import org.springframework.util.MimeType;

/**
 * An outbound channel adapter that appends the payload of each message to the log, and returns once the payload is in
 * the log. A message with an idempotency key in the header {@link #KEY} is safe to send again. Thread-safe.
 *
 * <p>A value gets streams and headers only if the application asks for them, through {@link #setStreams},
 * {@link #setHeaderPatterns} or the header {@link #STREAMS}. Otherwise it is a plain value.
 *
 * <p>If the application asks for streams or headers, the adapter also copies the tracing headers {@code traceparent}
 * and {@code tracestate} to the value. Under an idempotency key that needs a stream or another header.
 */
public final class LogMessageHandler<T> extends AbstractMessageHandler {

    /** The header with the idempotency key of a message. */
    public static final String KEY = "synod_key";

    /**
     * The header that assigns a message's value to streams, in addition to the streams given to {@link #setStreams}.
     * The header holds one name, or a collection or array of names.
     */
    public static final String STREAMS = "synod_streams";

    private final Log<T> log;
    private final Class<T> payload;
    private volatile List<String> streams = List.of();
    private volatile HeaderPatterns headerPatterns = HeaderPatterns.NONE;

    /**
     * Creates an adapter.
     *
     * @param log the log to append to, from {@link Synod#log}
     * @param payload the type of the payloads
     */
    public LogMessageHandler(Log<T> log, Class<T> payload) {
        this.log = log;
        this.payload = payload;
    }

    /** Assigns every value to these streams. {@link Append#to} gives the rules for their names. */
    public void setStreams(String... names) {
        streams = List.of(names);
    }

    /**
     * Selects the message headers that are copied to the value in the log. A selected header is copied as text if it
     * holds text, a number, a boolean, an enum, a UUID, a time or a MIME type. A header with other contents fails its
     * message if a pattern is its exact name, and is otherwise left out. Headers that control a flow, such as
     * {@code replyChannel}, are never copied.
     *
     * @param patterns names of headers, in which an asterisk matches any characters
     * @throws IllegalArgumentException if a pattern is the name of a header that is never copied
     */
    public void setHeaderPatterns(String... patterns) {
        headerPatterns = new HeaderPatterns(patterns);
    }

    @Override
    protected void handleMessageInternal(Message<?> message) {
        if (!payload.isInstance(message.getPayload())) {
            throw new MessageDeliveryException(message, "the payload is a " + message.getPayload().getClass().getName()
                    + ", and this adapter appends a " + payload.getName());
        }
        try {
            Position position = append(message).get();
            logger.debug(() -> "appended at " + position);
        } catch (ExecutionException e) {
            throw new MessageDeliveryException(message, String.valueOf(e.getCause()), e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new MessageDeliveryException(message, "interrupted; the value may be in the log", e);
        }
    }

    private CompletableFuture<Position> append(Message<?> message) {
        T value = payload.cast(message.getPayload());
        Object given = message.getHeaders().get(KEY);
        String key = given == null ? null : Keys.textOf(given, "the header " + KEY);
        List<String> names = streamsOf(message);
        boolean hasAsked = !names.isEmpty() || !headerPatterns.isEmpty();
        Map<String, String> headers = hasAsked ? headersOf(message, key == null) : Map.of();
        if (names.isEmpty() && headers.isEmpty()) {
            return key == null ? log.append(value) : log.append(value, key);
        }
        Append<T> append = Append.of(value).to(names.toArray(String[]::new));
        for (Map.Entry<String, String> header : headers.entrySet()) {
            append = append.header(header.getKey(), header.getValue());
        }
        return log.append(key == null ? append : inTraceOf(message, append.withKey(key)));
    }

    /** Only offers the message's trace, because the library knows whether a retry may have another one. */
    private Append<T> inTraceOf(Message<?> message, Append<T> append) {
        Map<String, String> headers = headersOf(message, true);
        return headers.containsKey("traceparent") ? append.tracedBy(names -> new Tracing.Span(headers, failure -> {}))
                : append;
    }

    private List<String> streamsOf(Message<?> message) {
        Collection<?> named = switch (message.getHeaders().get(STREAMS)) {
            case null -> List.of();
            case Collection<?> several -> several;
            case Object[] several -> Arrays.asList(several);
            case Object one -> List.of(one);
        };
        List<String> names = new ArrayList<>(streams);
        for (Object name : named) {
            if (!(name instanceof CharSequence)) {
                throw new MessageDeliveryException(message,
                        "the header " + STREAMS + " has " + name + "; it must hold the names of streams as text");
            }
            names.add(name.toString());
        }
        return names;
    }

    /**
     * Returns the message headers to copy to the value. The headers are sorted, so that a retry under the same
     * idempotency key produces the same bytes.
     */
    private Map<String, String> headersOf(Message<?> message, boolean carriesTrace) {
        HeaderPatterns patterns = headerPatterns;
        Map<String, String> headers = new TreeMap<>();
        message.getHeaders().forEach((name, content) -> {
            boolean passes = HeaderPatterns.isOfTrace(name) ? carriesTrace : patterns.matches(name);
            if (passes && hasText(content)) {
                headers.put(name, content.toString());
            } else if (passes && content != null && patterns.names(name)) {
                throw new MessageDeliveryException(message, "the header '" + name + "' is a "
                        + content.getClass().getTypeName() + ", and the log stores only text; convert it first");
            }
        });
        return headers;
    }

    private static boolean hasText(@Nullable Object content) {
        return content instanceof CharSequence || content instanceof Number || content instanceof Boolean
                || content instanceof Enum<?> || content instanceof UUID || content instanceof TemporalAccessor
                || content instanceof MimeType;
    }
}
