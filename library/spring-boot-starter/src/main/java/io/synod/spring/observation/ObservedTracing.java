package io.synod.spring.observation;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.SenderContext;
import io.synod.StreamEntry;
import io.synod.Tracing;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Observes each append as {@code synod.append}, and handlers as {@link HandlerObservations} does. Thread-safe. */
public final class ObservedTracing implements Tracing {

    private final ObservationRegistry registry;
    private final HandlerObservations handlers;

    public ObservedTracing(ObservationRegistry registry) {
        this.registry = registry;
        this.handlers = new HandlerObservations(registry);
    }

    @Override
    public Span startAppend(List<String> streams) {
        return startAppend(streams, registry.getCurrentObservation());
    }

    private Span startAppend(List<String> streams, @Nullable Observation parent) {
        Map<String, String> headers = new HashMap<>();
        SenderContext<Map<String, String>> context =
                new SenderContext<>((carrier, name, text) -> headers.put(name, text));
        context.setCarrier(headers);
        context.setRemoteServiceName("synod");
        Observation observation = Observation.createNotStarted("synod.append", () -> context, registry)
                .parentObservation(parent).contextualName("append")
                .lowCardinalityKeyValue("messaging.system", "synod")
                .highCardinalityKeyValue("messaging.destination.name", String.join(",", streams)).start();
        return new Span(headers, failure -> {
            if (failure != null) {
                observation.error(failure);
            }
            observation.stop();
        });
    }

    @Override
    public Tracing handle(String consumer, StreamEntry<?> entry, Runnable handler) {
        AtomicReference<@Nullable Observation> ofHandler = new AtomicReference<>();
        handlers.observe(consumer, List.of(entry), () -> {
            ofHandler.set(registry.getCurrentObservation());
            handler.run();
        });
        return streams -> startAppend(streams, ofHandler.get());
    }
}
