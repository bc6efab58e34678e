package io.synod.spring;

import java.util.List;
import java.util.Set;
import org.springframework.integration.IntegrationMessageHeaderAccessor;
import org.springframework.integration.history.MessageHistory;
import org.springframework.messaging.MessageHeaders;
import org.springframework.util.PatternMatchUtils;

/**
 * Selects the headers that are copied between a message and a value of the log. Headers that control a flow, such as
 * {@code replyChannel}, are never copied, because they mean nothing in another process. Copying them would also be
 * unsafe: anyone who can append to the log could then redirect a reader's replies and errors.
 */
final class HeaderPatterns {

    static final HeaderPatterns NONE = new HeaderPatterns();

    private static final String OWN_PREFIX = "synod_";

    /** The headers of W3C Trace Context. */
    private static final Set<String> TRACE = Set.of("traceparent", "tracestate");

    private static final Set<String> FRAMEWORK = Set.of(MessageHeaders.ID, MessageHeaders.TIMESTAMP,
            MessageHeaders.REPLY_CHANNEL, MessageHeaders.ERROR_CHANNEL, MessageHistory.HEADER_NAME,
            IntegrationMessageHeaderAccessor.ACKNOWLEDGMENT_CALLBACK,
            IntegrationMessageHeaderAccessor.CLOSEABLE_RESOURCE, IntegrationMessageHeaderAccessor.CORRELATION_ID,
            IntegrationMessageHeaderAccessor.DELIVERY_ATTEMPT, IntegrationMessageHeaderAccessor.DUPLICATE_MESSAGE,
            IntegrationMessageHeaderAccessor.EXPIRATION_DATE, IntegrationMessageHeaderAccessor.PRIORITY,
            IntegrationMessageHeaderAccessor.REACTOR_CONTEXT, IntegrationMessageHeaderAccessor.ROUTING_SLIP,
            IntegrationMessageHeaderAccessor.SEQUENCE_DETAILS, IntegrationMessageHeaderAccessor.SEQUENCE_NUMBER,
            IntegrationMessageHeaderAccessor.SEQUENCE_SIZE, IntegrationMessageHeaderAccessor.SOURCE_DATA,
            // The scatter-gather handler has no public constants for these headers.
            "gatherResultChannel", "originalErrorChannel", "originalReplyChannel");

    private final List<String> patterns;

    /**
     * Creates a selection from header names. An asterisk in a name matches any characters.
     *
     * @throws IllegalArgumentException if a pattern is the name of a header that is never copied
     */
    HeaderPatterns(String... patterns) {
        this.patterns = List.of(patterns);
        for (String pattern : patterns) {
            if (isReserved(pattern)) {
                throw new IllegalArgumentException("the header '" + pattern
                        + "' belongs to Spring Integration or to the adapters, and is never mapped; copy it to"
                        + " another name");
            }
        }
    }

    private static boolean isReserved(String name) {
        return FRAMEWORK.contains(name) || name.startsWith(OWN_PREFIX);
    }

    static boolean isOfTrace(String name) {
        return TRACE.contains(name);
    }

    boolean isEmpty() {
        return patterns.isEmpty();
    }

    /** Returns whether a header is selected by its own name, and not only by an asterisk. */
    boolean names(String name) {
        return patterns.contains(name);
    }

    boolean matches(String name) {
        return !isReserved(name) && patterns.stream().anyMatch(pattern -> PatternMatchUtils.simpleMatch(pattern, name));
    }
}
