package io.synod.service.proposer;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.synod.boot.observability.Meters;
import io.synod.node.ServerNode;
import io.synod.proposer.ProposerStats;
import io.synod.proposer.ProposerView;
import java.util.function.DoubleSupplier;
import java.util.function.ToDoubleFunction;

/** The proposer's meters. */
record ProposerMetrics(ServerNode node) implements MeterBinder {

    @Override
    public void bindTo(MeterRegistry registry) {
        Meters meters = new Meters(registry);
        meters.gauge("paxos.proposer.leader", level(view -> view.isLeader() ? 1 : 0));
        meters.gauge("paxos.proposer.round", level(view -> view.ballot().round()));
        meters.counter("paxos.proposer.instances.decided", count(ProposerStats::instancesDecided));
        meters.counter("paxos.proposer.values.proposed", count(ProposerStats::valuesProposed));
        meters.counter("paxos.proposer.retransmissions", count(ProposerStats::retransmissions));
        meters.counter("paxos.proposer.rejections", count(ProposerStats::rejections));
        meters.counter("paxos.proposer.forwarded", count(ProposerStats::forwarded));
        meters.counter("paxos.proposer.refused", count(ProposerStats::refusedNotVoting), "reason", "not_voting");
        meters.counter("paxos.proposer.refused", count(ProposerStats::refusedStorageFull), "reason", "storage_full");
        meters.gauge("paxos.proposer.in.flight.instances", level(ProposerView::inFlightInstances));
        meters.inBytes().gauge("paxos.proposer.in.flight", level(ProposerView::inFlightBytes));
        meters.inBytes().gauge("paxos.proposer.window", level(ProposerView::windowBytes));
        meters.gauge("paxos.proposer.queued.values", level(ProposerView::queuedValues));
    }

    private DoubleSupplier count(ToDoubleFunction<ProposerStats> read) {
        return level(view -> read.applyAsDouble(view.counters()));
    }

    private DoubleSupplier level(ToDoubleFunction<ProposerView> read) {
        return node.views().number(node.proposer().probe(), ProposerView.class, read);
    }
}
