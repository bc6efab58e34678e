package io.synod.spring.listener;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.synod.spring.container.Activity;
import java.util.Locale;

/**
 * The gauges {@code synod.listener.state} and {@code synod.listener.parked}, and the counters
 * {@code synod.listener.values} and {@code synod.listener.failures}. Each has the tag {@code consumer}.
 */
record ListenerMetrics(SynodListeners listeners) implements MeterBinder {

    @Override
    public void bindTo(MeterRegistry registry) {
        listeners.onEach(listener -> {
            Tags tags = Tags.of("consumer", listener.name());
            for (ListenerStatus.State state : ListenerStatus.State.values()) {
                Gauge.builder("synod.listener.state", listener, one -> one.status().state() == state ? 1 : 0)
                        .description("1 for the state that the listener has in this process").tags(tags)
                        .tag("state", state.name().toLowerCase(Locale.ROOT)).register(registry);
            }
            Gauge.builder("synod.listener.parked", listener, one -> one.status().parked())
                    .description("The parked values, at the owner").tags(tags).register(registry);
            Activity activity = listener.container().activity();
            FunctionCounter.builder("synod.listener.values", activity, Activity::handled)
                    .description("The values that were handled").tags(tags).register(registry);
            FunctionCounter.builder("synod.listener.failures", activity, Activity::failures)
                    .description("The failures that were logged").tags(tags).register(registry);
        });
    }
}
