package io.synod.spring.observation;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.ReceiverContext;
import io.synod.StreamEntry;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Observes each call of a handler as {@code synod.process}, which continues the trace of the values' append. A span has
 * only one parent, so a batch from several appends begins its own trace. Each of those appends then gets a
 * {@code synod.receive} that lasts as long as the call, and names the batch. Thread-safe.
 */
public record HandlerObservations(ObservationRegistry registry) {

    private static final String PARENT = "traceparent";
    private static final String STATE = "tracestate";

    /** Runs a handler of entries on the calling thread, and throws what the handler throws. */
    public void observe(String consumer, List<? extends StreamEntry<?>> entries, Runnable handler) {
        if (registry.isNoop() || entries.isEmpty()) {
            handler.run();
            return;
        }
        // The entries without a trace share the empty text.
        Map<String, Map<String, String>> byParent = new LinkedHashMap<>();
        for (StreamEntry<?> entry : entries) {
            byParent.putIfAbsent(Objects.requireNonNullElse(traceHeader(entry.headers(), PARENT), ""), entry.headers());
        }
        if (byParent.size() == 1) {
            observation("process", consumer, entries, entries.getFirst().headers()).observe(handler);
            return;
        }
        byParent.remove("");
        List<Observation> receipts = byParent.values().stream()
                .map(headers -> observation("receive", consumer, entries, headers).start()).toList();
        try {
            observation("process", consumer, entries, Map.of()).observe(handler);
        } catch (Throwable e) {
            receipts.forEach(receipt -> receipt.error(e));
            throw e;
        } finally {
            receipts.forEach(Observation::stop);
        }
    }

    private Observation observation(String operation, String consumer, List<? extends StreamEntry<?>> entries,
            Map<String, String> headers) {
        ReceiverContext<Map<String, String>> context = new ReceiverContext<>(HandlerObservations::traceHeader);
        context.setCarrier(headers);
        context.setRemoteServiceName("synod");
        return Observation.createNotStarted("synod." + operation, () -> context, registry)
                .contextualName(operation + " " + consumer)
                .lowCardinalityKeyValue("messaging.system", "synod")
                .lowCardinalityKeyValue("messaging.consumer.group.name", consumer)
                .highCardinalityKeyValue("messaging.message.id", entries.getFirst().position().toString())
                .highCardinalityKeyValue("messaging.batch.message_count", Integer.toString(entries.size()));
    }

    /** The tracer sees no other header, so that a value's headers cannot become the baggage of the handler's calls. */
    private static @Nullable String traceHeader(Map<String, String> headers, String name) {
        if (name.equalsIgnoreCase(PARENT) || name.equalsIgnoreCase(STATE)) {
            for (Map.Entry<String, String> header : headers.entrySet()) {
                if (header.getKey().equalsIgnoreCase(name)) {
                    return header.getValue();
                }
            }
        }
        return null;
    }
}
