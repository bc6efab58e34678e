package io.synod.service.learner;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.synod.node.learner.LearnerRepairs;
import io.synod.node.learner.repair.MissingInstances;
import io.synod.node.learner.repair.Scrubber;
import io.synod.node.status.StoreProbe;
import io.synod.retention.Census;
import java.util.function.ToDoubleFunction;

/** The meters of a learner's holes, scrub and healing, and of the cluster's copies as this learner counts them. */
final class HistoryMetrics implements MeterBinder {

    private final LearnerRepairs repairs;
    private final StoreProbe store;

    HistoryMetrics(LearnerRepairs repairs, StoreProbe store) {
        this.repairs = repairs;
        this.store = store;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("paxos.learner.store.damaged", () -> store.damage() == null ? 0 : 1).register(registry);
        Scrubber scrubber = repairs.scrubber();
        MissingInstances instances = repairs.instances();
        if (scrubber == null || instances == null) {
            return;
        }
        ofCensus(registry, "paxos.learner.history.copies", census -> {
            Census.Copies least = census.leastProtected();
            return least == null ? Double.NaN : least.copies();
        });
        ofCensus(registry, "paxos.learner.history.missing.copies", census -> {
            Census.Copies few = census.shortfall();
            return few == null ? 0 : few.wanted() - few.copies();
        });
        ofCensus(registry, "paxos.learner.history.lost.instances",
                census -> census.lost().minus(census.givenUp()).count());
        ofCensus(registry, "paxos.learner.hole.instances",
                census -> repairs.holdings().own().holes().minus(census.givenUp()).count());
        FunctionCounter.builder("paxos.learner.healed.instances", instances, MissingInstances::healedInstances)
                .register(registry);
        FunctionCounter.builder("paxos.learner.healing.fetched", instances, MissingInstances::fetchedBytes)
                .baseUnit("bytes").register(registry);
        FunctionCounter.builder("paxos.learner.scrub.read", scrubber, Scrubber::readBytes).baseUnit("bytes")
                .register(registry);
        Gauge.builder("paxos.learner.scrub.end.time", () -> scrubber.progress().endedMillis() / 1e3)
                .baseUnit("seconds").register(registry);
    }

    private void ofCensus(MeterRegistry registry, String name, ToDoubleFunction<Census> value) {
        Gauge.builder(name, () -> value.applyAsDouble(repairs.holdings().census())).register(registry);
    }
}
