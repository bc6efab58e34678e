package io.synod.spring;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.synod.Statistics;
import io.synod.Synod;
import java.util.function.ToDoubleFunction;

/**
 * Registers the meters of a {@link Synod}. They are the counter {@code synod.submissions}, which is tagged by outcome,
 * and the gauges {@code synod.submissions.under.way} (in bytes), {@code synod.copies.stopped} and
 * {@code synod.copies.warnings}.
 */
final class SynodMetrics implements MeterBinder {

    private final Synod synod;

    SynodMetrics(Synod synod) {
        this.synod = synod;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        count(registry, "decided", Statistics::decided);
        count(registry, "refused", Statistics::refused);
        count(registry, "unknown", Statistics::unknown);
        Gauge.builder("synod.submissions.under.way", synod, it -> it.statistics().bytesUnderWay()).baseUnit("bytes")
                .description("Values and commands that have no outcome yet").register(registry);
        Gauge.builder("synod.copies.stopped", synod, it -> it.stoppedCopies().size())
                .description("Copies of replicated objects that answer no call, and are not closed").register(registry);
        Gauge.builder("synod.copies.warnings", synod, it -> it.copyWarnings().size())
                .description("Problems with which copies of replicated objects go on, such as refused snapshots")
                .register(registry);
    }

    private void count(MeterRegistry registry, String outcome, ToDoubleFunction<Statistics> value) {
        FunctionCounter.builder("synod.submissions", synod, it -> value.applyAsDouble(it.statistics()))
                .tag("outcome", outcome).description("Values and commands that were submitted, by their outcome")
                .register(registry);
    }
}
