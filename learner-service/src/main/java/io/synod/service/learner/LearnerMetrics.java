package io.synod.service.learner;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.synod.learner.view.LearnerView;
import io.synod.learner.view.LearnerView.State;
import io.synod.node.learner.call.ReadIndexes;
import io.synod.node.learner.call.RetentionCalls;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.storage.LearnerStore;
import io.synod.node.reading.subscription.Subscribers;
import io.synod.node.reading.subscription.SubscriptionEnd;
import io.synod.node.status.NodeViews;
import io.synod.node.status.RoleProbe;
import io.synod.storage.CommitTimes;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;

/** The meters of a learner. */
final class LearnerMetrics implements MeterBinder {

    private static final Set<State> STOPPED =
            EnumSet.of(State.BELOW_TRIM, State.HASH_DIFFERS, State.TWO_VALUES, State.OTHER_LOG, State.STORE_FAILED);

    /** From a round trip to the longest wait. */
    private static final Duration[] READ_BUCKETS = LongStream.of(1, 2, 5, 10, 25, 100, 500, 2_500, 10_000)
            .mapToObj(Duration::ofMillis).toArray(Duration[]::new);

    private final NodeViews views;
    private final RoleProbe<LearnerView> probe;
    private final DeliveredLog log;
    private final Subscribers subscribers;
    private final ReadIndexes reads;
    private final CommitTimes commitTimes;
    private final LearnerStore store;
    private final long freeBytesMin;
    private final RetentionCalls retention;

    LearnerMetrics(NodeViews views, RoleProbe<LearnerView> probe, DeliveredLog log, Subscribers subscribers,
            ReadIndexes reads, CommitTimes commitTimes, LearnerStore store, long freeBytesMin,
            RetentionCalls retention) {
        this.retention = retention;
        this.store = store;
        this.freeBytesMin = freeBytesMin;
        this.views = views;
        this.probe = probe;
        this.log = log;
        this.subscribers = subscribers;
        this.reads = reads;
        this.commitTimes = commitTimes;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        counter(registry, "paxos.learner.instances.delivered", view -> view.counters().instancesDelivered());
        counter(registry, "paxos.learner.values.delivered", view -> view.counters().valuesDelivered());
        counter(registry, "paxos.learner.duplicates", view -> view.counters().duplicates());
        counter(registry, "paxos.learner.refused", view -> view.counters().refused());
        counter(registry, "paxos.learner.repeats", view -> view.counters().repeats());
        gauge(registry, "paxos.learner.delivered.instance", LearnerView::delivered);
        gauge(registry, "paxos.learner.held.instance", LearnerView::held);
        Gauge.builder("paxos.learner.first.instance", log, DeliveredLog::first)
                .strongReference(true)
                .register(registry);
        gauge(registry, "paxos.learner.gap.instances", LearnerView::gapInstances);
        gauge(registry, "paxos.learner.erasure.missing.members", view -> view.erasure().missing().size());
        for (State reason : STOPPED) {
            Gauge.builder("paxos.learner.stopped", this, self -> self.read(view -> view.state() == reason ? 1 : 0))
                    .tag("reason", reason.name().toLowerCase(Locale.ROOT)).strongReference(true).register(registry);
        }
        gauge(registry, "paxos.learner.sessions", LearnerView::sessions);
        gauge(registry, "paxos.learner.keys", LearnerView::keys);
        counter(registry, "paxos.learner.keys.forgotten", view -> view.counters().keysForgotten());
        Gauge.builder("paxos.learner.retained.bytes", log, DeliveredLog::retainedBytes)
                .strongReference(true)
                .register(registry);
        Timer commits = Timer.builder("paxos.learner.commit").register(registry);
        commitTimes.listen(nanos -> commits.record(nanos, TimeUnit.NANOSECONDS));
        if (store.state().directory() != null) {
            Gauge.builder("paxos.learner.disk.free", store, LearnerStore::freeBytes).baseUnit("bytes")
                    .strongReference(true).register(registry);
            Gauge.builder("paxos.learner.disk.free.min", () -> freeBytesMin).baseUnit("bytes").register(registry);
            Gauge.builder("paxos.learner.log", retention::keptBytes).baseUnit("bytes").register(registry);
            Gauge.builder("paxos.learner.retention", retention::bytesMax).baseUnit("bytes").register(registry);
        }
        bindReads(registry);
        bindSubscribers(registry);
    }

    private void bindReads(MeterRegistry registry) {
        Timer latency = Timer.builder("paxos.learner.read.latency")
                .serviceLevelObjectives(READ_BUCKETS)
                .register(registry);
        reads.setLatencyListener(nanos -> latency.record(nanos, TimeUnit.NANOSECONDS));
        counter(registry, "paxos.learner.read.questions", view -> view.counters().readQuestions());
        FunctionCounter.builder("paxos.learner.reads.unanswered", reads, ReadIndexes::unanswered).register(registry);
    }

    private void bindSubscribers(MeterRegistry registry) {
        Gauge.builder("paxos.learner.subscribers", subscribers, Subscribers::count)
                .strongReference(true)
                .register(registry);
        Gauge.builder("paxos.learner.subscriber.lag.instances", subscribers, Subscribers::lagInstances)
                .strongReference(true)
                .register(registry);
        FunctionCounter.builder("paxos.learner.subscriber.values", subscribers, Subscribers::values).register(registry);
        FunctionCounter.builder("paxos.learner.subscribers.refused", subscribers, Subscribers::refused)
                .register(registry);
        for (SubscriptionEnd.Kind kind : SubscriptionEnd.Kind.values()) {
            FunctionCounter.builder("paxos.learner.subscribers.ended", subscribers, all -> all.ended(kind))
                    .tag("reason", kind.tag())
                    .register(registry);
        }
    }

    private void counter(MeterRegistry registry, String name, ToDoubleFunction<LearnerView> value) {
        FunctionCounter.builder(name, this, self -> self.read(value)).register(registry);
    }

    private void gauge(MeterRegistry registry, String name, ToDoubleFunction<LearnerView> value) {
        Gauge.builder(name, this, self -> self.read(value)).strongReference(true).register(registry);
    }

    private double read(ToDoubleFunction<LearnerView> value) {
        LearnerView view = views.current(probe, LearnerView.class);
        return view == null ? 0 : value.applyAsDouble(view);
    }
}
