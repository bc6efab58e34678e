package io.synod.spring;

import io.synod.Log;
import io.synod.Position;
import io.synod.Synod;
import java.util.concurrent.ExecutionException;
import org.springframework.integration.handler.AbstractMessageHandler;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageDeliveryException;

/**
 * An outbound channel adapter: appends the payload of each message to the log, and returns once it is there. A header {@link #KEY} makes it safe to
 * send a message again.
 */
public final class LogMessageHandler<T> extends AbstractMessageHandler {

    /** The header with the idempotency key of a message. */
    public static final String KEY = "synod_key";

    private final Log<T> log;
    private final Class<T> payload;

    /**
     * Makes an adapter.
     *
     * @param log where to append, from {@link Synod#log}
     * @param payload the type of the payloads
     */
    public LogMessageHandler(Log<T> log, Class<T> payload) {
        this.log = log;
        this.payload = payload;
    }

    @Override
    protected void handleMessageInternal(Message<?> message) {
        if (!payload.isInstance(message.getPayload())) {
            throw new MessageDeliveryException(message, "the payload is a " + message.getPayload().getClass().getName()
                    + ", and this adapter appends a " + payload.getName());
        }
        T value = payload.cast(message.getPayload());
        Object key = message.getHeaders().get(KEY);
        try {
            Position position = key == null ? log.append(value).get() : log.append(value, key.toString()).get();
            logger.debug(() -> "appended at " + position);
        } catch (ExecutionException e) {
            throw new MessageDeliveryException(message, String.valueOf(e.getCause()), e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new MessageDeliveryException(message, "interrupted; the value may be in the log", e);
        }
    }
}
