package io.synod.service.client;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.synod.boot.observability.Meters;
import io.synod.client.view.ClientStats;
import io.synod.client.view.ClientView;
import io.synod.node.status.NodeViews;
import io.synod.node.status.RoleProbe;
import io.synod.submission.Submissions;
import java.time.Duration;
import java.util.function.DoubleSupplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** The client's meters. */
record ClientMetrics(Submissions submissions, NodeViews views, RoleProbe<ClientView> probe) implements MeterBinder {

    /** From a few round trips on one host to the deadline. */
    private static final Duration[] LATENCY_BUCKETS = Stream.of(250, 500, 1_000, 2_500, 5_000, 10_000, 25_000, 50_000,
            100_000, 250_000, 500_000, 1_000_000, 2_500_000, 10_000_000)
            .map(micros -> Duration.ofNanos(micros * 1_000L)).toArray(Duration[]::new);

    @Override
    public void bindTo(MeterRegistry registry) {
        Meters meters = new Meters(registry);
        submissions.setLatencyListener(meters.timer("paxos.client.latency", LATENCY_BUCKETS));
        meters.counter("paxos.client.submitted", count(ClientStats::submitted));
        meters.counter("paxos.client.delivered", count(ClientStats::decided));
        meters.counter("paxos.client.refused", count(ClientStats::refused));
        meters.counter("paxos.client.unknown", count(ClientStats::unknown));
        meters.counter("paxos.client.resent", count(ClientStats::resent));
    }

    private DoubleSupplier count(ToDoubleFunction<ClientStats> read) {
        return views.number(probe, ClientView.class, view -> read.applyAsDouble(view.counts()));
    }
}
