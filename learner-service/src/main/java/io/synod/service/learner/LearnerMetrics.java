package io.synod.service.learner;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.synod.boot.observability.Meters;
import io.synod.cluster.property.PaxosProperties;
import io.synod.cluster.property.PropertyValues;
import io.synod.learner.view.LearnerStats;
import io.synod.learner.view.LearnerView;
import io.synod.learner.view.LearnerView.State;
import io.synod.node.ServerNode;
import io.synod.node.learner.LearnerPart;
import io.synod.node.reading.subscription.Subscribers;
import io.synod.node.reading.subscription.SubscriptionEnd;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.function.DoubleSupplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;

/** The meters of a learner. */
record LearnerMetrics(ServerNode node, LearnerPart learner, Subscribers subscribers, PropertyValues properties)
        implements MeterBinder {

    private static final Set<State> STOPPED =
            EnumSet.of(State.BELOW_TRIM, State.HASH_DIFFERS, State.TWO_VALUES, State.OTHER_LOG, State.STORE_FAILED);

    /** From a round trip to the longest wait. */
    private static final Duration[] READ_BUCKETS = LongStream.of(1, 2, 5, 10, 25, 100, 500, 2_500, 10_000)
            .mapToObj(Duration::ofMillis).toArray(Duration[]::new);

    @Override
    public void bindTo(MeterRegistry registry) {
        Meters meters = new Meters(registry);
        meters.counter("paxos.learner.instances.delivered", count(LearnerStats::instancesDelivered));
        meters.counter("paxos.learner.values.delivered", count(LearnerStats::valuesDelivered));
        meters.counter("paxos.learner.duplicates", count(LearnerStats::duplicates));
        meters.counter("paxos.learner.refused", count(LearnerStats::refused));
        meters.counter("paxos.learner.repeats", count(LearnerStats::repeats));
        meters.gauge("paxos.learner.delivered.instance", level(LearnerView::delivered));
        meters.gauge("paxos.learner.held.instance", level(LearnerView::held));
        meters.gauge("paxos.learner.first.instance", learner.log()::first);
        meters.gauge("paxos.learner.gap.instances", level(LearnerView::gapInstances));
        meters.gauge("paxos.learner.erasure.missing.members", level(view -> view.erasure().missing().size()));
        for (State reason : STOPPED) {
            meters.gauge("paxos.learner.stopped", level(view -> view.state() == reason ? 1 : 0), "reason",
                    reason.name().toLowerCase(Locale.ROOT));
        }
        meters.gauge("paxos.learner.sessions", level(LearnerView::sessions));
        meters.gauge("paxos.learner.keys", level(LearnerView::keys));
        meters.counter("paxos.learner.keys.forgotten", count(LearnerStats::keysForgotten));
        meters.gauge("paxos.learner.retained.bytes", learner.log()::retainedBytes);
        learner.commitTimes().listen(meters.timer("paxos.learner.commit"));
        if (learner.hasDisk()) {
            long freeBytesMin = properties.get(PaxosProperties.LEARNER_FREE_BYTES_MIN);
            meters.inBytes().gauge("paxos.learner.disk.free", learner.store()::freeBytes);
            meters.inBytes().gauge("paxos.learner.disk.free.min", () -> freeBytesMin);
            meters.inBytes().gauge("paxos.learner.log", learner.retention()::keptBytes);
            meters.inBytes().gauge("paxos.learner.retention", learner.retention()::bytesMax);
        }
        bindReads(meters);
        bindSubscribers(meters);
    }

    private void bindReads(Meters meters) {
        learner.calls().readIndexes().setLatencyListener(meters.timer("paxos.learner.read.latency", READ_BUCKETS));
        meters.counter("paxos.learner.read.questions", count(LearnerStats::readQuestions));
        meters.counter("paxos.learner.reads.unanswered", learner.calls().readIndexes()::unanswered);
    }

    private void bindSubscribers(Meters meters) {
        meters.gauge("paxos.learner.subscribers", subscribers::count);
        meters.gauge("paxos.learner.subscriber.lag.instances", subscribers::lagInstances);
        meters.counter("paxos.learner.subscriber.values", subscribers::values);
        meters.counter("paxos.learner.subscribers.refused", subscribers::refused);
        for (SubscriptionEnd.Kind kind : SubscriptionEnd.Kind.values()) {
            meters.counter("paxos.learner.subscribers.ended", () -> subscribers.ended(kind), "reason", kind.tag());
        }
    }

    private DoubleSupplier count(ToDoubleFunction<LearnerStats> read) {
        return level(view -> read.applyAsDouble(view.counters()));
    }

    private DoubleSupplier level(ToDoubleFunction<LearnerView> read) {
        return node.views().number(learner.probe(), LearnerView.class, read);
    }
}
