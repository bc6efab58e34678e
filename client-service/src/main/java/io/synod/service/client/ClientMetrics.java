package io.synod.service.client;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.synod.boot.observability.Meters;
import io.synod.client.view.ClientStats;
import io.synod.client.view.ClientView;
import io.synod.submission.Submissions;
import java.util.function.DoubleSupplier;
import java.util.function.ToDoubleFunction;

/** The client's meters. */
record ClientMetrics(Submissions submissions, SubmissionConfiguration.Source source) implements MeterBinder {

    @Override
    public void bindTo(MeterRegistry registry) {
        Meters meters = new Meters(registry);
        submissions.setLatencyListener(meters.writeTimer("paxos.client.latency"));
        meters.counter("paxos.client.submitted", count(ClientStats::submitted));
        meters.counter("paxos.client.delivered", count(ClientStats::decided));
        meters.counter("paxos.client.refused", count(ClientStats::refused));
        meters.counter("paxos.client.unknown", count(ClientStats::unknown));
        meters.counter("paxos.client.resent", count(ClientStats::resent));
    }

    private DoubleSupplier count(ToDoubleFunction<ClientStats> read) {
        return source.views().number(source.client().probe(), ClientView.class,
                view -> read.applyAsDouble(view.counts()));
    }
}
