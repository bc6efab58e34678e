package io.synod.service.learner;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.synod.boot.observability.Meters;
import io.synod.node.learner.LearnerPart;
import io.synod.node.learner.repair.MissingInstances;
import io.synod.node.learner.repair.Scrubber;
import io.synod.retention.Census;
import java.util.function.ToDoubleFunction;

/** The meters of a learner's holes, scrub and repairs, and of the cluster's copies as this learner counts them. */
record HistoryMetrics(LearnerPart learner) implements MeterBinder {

    @Override
    public void bindTo(MeterRegistry registry) {
        Meters meters = new Meters(registry);
        meters.gauge("paxos.learner.store.damaged", () -> learner.storeProbe().damage() == null ? 0 : 1);
        if (!learner.hasDisk()) {
            return;
        }
        Scrubber scrubber = learner.repairs().scrubber();
        MissingInstances instances = learner.repairs().instances();
        ofCensus(meters, "paxos.learner.history.copies", census -> {
            Census.Copies least = census.leastProtected();
            return least == null ? Double.NaN : least.copies();
        });
        ofCensus(meters, "paxos.learner.history.missing.copies", census -> {
            Census.Copies few = census.shortfall();
            return few == null ? 0 : few.wanted() - few.copies();
        });
        ofCensus(meters, "paxos.learner.history.lost.instances",
                census -> census.lost().minus(census.givenUp()).count());
        ofCensus(meters, "paxos.learner.hole.instances",
                census -> learner.holdings().own().holes().minus(census.givenUp()).count());
        meters.counter("paxos.learner.healed.instances", instances::repairedInstances);
        meters.inBytes().counter("paxos.learner.healing.fetched", instances::fetchedBytes);
        meters.inBytes().counter("paxos.learner.scrub.read", scrubber::readBytes);
        new Meters(registry, "seconds").gauge("paxos.learner.scrub.end.time",
                () -> scrubber.progress().endedMillis() / 1e3);
    }

    private void ofCensus(Meters meters, String name, ToDoubleFunction<Census> value) {
        meters.gauge(name, () -> value.applyAsDouble(learner.holdings().census()));
    }
}
