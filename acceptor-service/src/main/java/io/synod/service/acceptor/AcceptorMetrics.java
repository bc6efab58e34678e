package io.synod.service.acceptor;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.synod.acceptor.view.AcceptorStats;
import io.synod.acceptor.view.AcceptorView;
import io.synod.boot.observability.Meters;
import io.synod.cluster.property.PaxosProperties;
import io.synod.cluster.property.PropertyValues;
import io.synod.node.ServerNode;
import io.synod.node.acceptor.AcceptorPart;
import io.synod.protocol.message.AcceptorBeacon;
import java.time.Duration;
import java.util.function.DoubleSupplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** The acceptor's meters. */
record AcceptorMetrics(ServerNode node, PropertyValues properties) implements MeterBinder {

    /** From a commit in memory to a disk that is as good as broken. */
    private static final Duration[] COMMIT_BUCKETS = Stream.of(50, 100, 250, 500, 1_000, 2_500, 5_000, 10_000, 25_000,
            50_000, 100_000, 250_000, 1_000_000, 10_000_000).map(micros -> Duration.ofNanos(micros * 1_000L))
            .toArray(Duration[]::new);

    @Override
    public void bindTo(MeterRegistry registry) {
        Meters meters = new Meters(registry);
        AcceptorPart acceptor = node.acceptor();
        long freeBytesMin = properties.get(PaxosProperties.ACCEPTOR_FREE_BYTES_MIN);
        meters.counter("paxos.acceptor.promises", count(AcceptorStats::promises));
        meters.counter("paxos.acceptor.accepts", count(AcceptorStats::accepts));
        meters.counter("paxos.acceptor.preemptions", count(AcceptorStats::preemptions));
        meters.counter("paxos.acceptor.repeats", count(AcceptorStats::repeats));
        meters.counter("paxos.acceptor.refusals", count(AcceptorStats::refusals));
        meters.counter("paxos.acceptor.dropped", count(AcceptorStats::conflicts), "reason", "conflict");
        meters.counter("paxos.acceptor.dropped", count(AcceptorStats::misdirected), "reason", "misdirected");
        meters.counter("paxos.acceptor.dropped", count(AcceptorStats::foreign), "reason", "foreign");
        meters.counter("paxos.acceptor.dropped", count(AcceptorStats::notVoting), "reason", "not_voting");
        meters.counter("paxos.acceptor.dropped", count(AcceptorStats::unregistered), "reason", "clients_full");
        meters.gauge("paxos.acceptor.voting", level(view -> view.status() == AcceptorBeacon.Status.VOTING ? 1 : 0));
        meters.gauge("paxos.acceptor.trimmed.instance", level(AcceptorView::trimPoint));
        meters.gauge("paxos.acceptor.trim.asked.instance", level(AcceptorView::trimAsked));
        meters.gauge("paxos.acceptor.stored.instances", level(AcceptorView::storedInstances));
        meters.inBytes().gauge("paxos.acceptor.stored", level(AcceptorView::storedBytes));
        if (acceptor.store().state().directory() != null) {
            meters.inBytes().gauge("paxos.acceptor.disk.used", () -> acceptor.store().state().usedBytes());
            meters.inBytes().gauge("paxos.acceptor.disk.free", acceptor.store()::freeBytes);
            meters.inBytes().gauge("paxos.acceptor.disk.free.min", () -> freeBytesMin);
        }
        acceptor.commitTimes().listen(meters.timer("paxos.acceptor.commit", COMMIT_BUCKETS));
    }

    private DoubleSupplier count(ToDoubleFunction<AcceptorStats> read) {
        return level(view -> read.applyAsDouble(view.counters()));
    }

    private DoubleSupplier level(ToDoubleFunction<AcceptorView> read) {
        return node.views().number(node.acceptor().probe(), AcceptorView.class, read);
    }
}
