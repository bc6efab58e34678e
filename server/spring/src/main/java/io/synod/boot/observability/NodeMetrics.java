package io.synod.boot.observability;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.synod.node.part.NodeCore;
import io.synod.protocol.NodeId;
import io.synod.protocol.codec.RejectReason;
import io.synod.protocol.membership.Membership;
import io.synod.runtime.loop.EventLoop;
import io.synod.runtime.setup.NodeCounters;
import io.synod.runtime.setup.NodeCounters.Count;
import io.synod.udp.UdpCounters.Traffic;
import io.synod.udp.UdpEndpoint;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/**
 * The meters that every node has, whatever its roles. All meters of a process carry the tags {@code role} and
 * {@code id}.
 */
public record NodeMetrics(NodeCore core, UdpEndpoint endpoint) implements MeterBinder {

    @Override
    public void bindTo(MeterRegistry registry) {
        Meters meters = new Meters(registry);
        bindDatagrams(meters);
        meters.counter("paxos.transport.bytes", traffic(Traffic.RECEIVED_BYTES), "direction", "in");
        meters.counter("paxos.transport.bytes", traffic(Traffic.SENT_BYTES), "direction", "out");
        meters.counter("paxos.transport.batches", traffic(Traffic.RECEIVED_BATCHES), "direction", "in");
        meters.counter("paxos.transport.batches", traffic(Traffic.SENT_BATCHES), "direction", "out");
        meters.inBytes().gauge("paxos.transport.receive.buffer", endpoint::receiveBufferBytesGranted);
        meters.counter("paxos.transport.floods", traffic(Traffic.FLOODS));
        meters.gauge("paxos.transport.lanes", endpoint::sourceSockets);
        meters.gauge("paxos.transport.offload", () -> endpoint.offloads() ? 1 : 0);
        NodeCounters counters = core.node().counters();
        meters.counter("paxos.link.bytes", () -> counters.get(Count.LINK_BYTES), "sending", "first");
        meters.counter("paxos.link.bytes", () -> counters.get(Count.LINK_BYTES_REPEATED), "sending", "repeat");
        meters.counter("paxos.messages.dropped", () -> counters.get(Count.LINK_GIVEN_UP), "where", "link");
        meters.counter("paxos.messages.dropped", () -> counters.get(Count.LOCAL_DROPPED), "where", "local");
        meters.counter("paxos.messages.dropped", () -> counters.get(Count.WAITING_DROPPED), "where", "commit");
        meters.counter("paxos.messages.dropped", () -> counters.get(Count.REASSEMBLIES_DROPPED), "where", "reassembly");
        meters.counter("paxos.messages.dropped", () -> counters.get(Count.UNKNOWN_DESTINATION), "where", "destination");
        Supplier<Membership> members = () -> core.node().memberships().newest();
        meters.gauge("paxos.cluster.acceptors", () -> members.get().acceptors().size());
        meters.gauge("paxos.quorum.acceptors", () -> members.get().quorums().phase1(), "phase", "1");
        meters.gauge("paxos.quorum.acceptors", () -> members.get().quorums().phase2(), "phase", "2");
        bindKeys(meters);
        meters.counter("paxos.loop.rounds", core.loop()::rounds);
        meters.counter("paxos.loop.commits", () -> counters.get(Count.COMMITS));
        meters.gauge("paxos.loop.mailbox", core.loop()::mailboxTasks);
        TimeGauge.builder("paxos.loop.pause.max", core.loop(), TimeUnit.NANOSECONDS, EventLoop::longestPauseNanos)
                .strongReference(true).register(registry);
        meters.gauge("paxos.loop.waiting.messages", () -> counters.get(Count.WAITING_MESSAGES));
    }

    private void bindDatagrams(Meters meters) {
        NodeCounters counters = core.node().counters();
        meters.counter("paxos.datagrams.received", traffic(Traffic.RECEIVED));
        meters.counter("paxos.datagrams.sent", traffic(Traffic.SENT));
        for (RejectReason reason : RejectReason.values()) {
            meters.counter("paxos.datagrams.rejected", () -> counters.rejected(reason), "reason", reason.tag());
        }
        String dropped = "paxos.datagrams.dropped";
        meters.counter(dropped, () -> endpoint.kernelDrops().orElse(0), "where", "receive_buffer");
        meters.counter(dropped, traffic(Traffic.OVERSIZE), "where", "oversize");
        meters.counter(dropped, traffic(Traffic.RECEIVE_ERRORS), "where", "receive_error");
        meters.counter(dropped, traffic(Traffic.SEND_DROPPED), "where", "send_buffer");
        meters.counter(dropped, traffic(Traffic.SEND_ERRORS), "where", "send_error");
        meters.counter(dropped, traffic(Traffic.UNRESOLVED), "where", "unresolved");
    }

    private void bindKeys(Meters meters) {
        meters.gauge("paxos.security.key.id", core.keys()::sendingId);
        meters.counter("paxos.security.other.key.datagrams", () -> core.node().counters().get(Count.OTHER_KEY));
        for (NodeId peer : core.description().cluster().addresses().keySet()) {
            if (!peer.equals(core.node().settings().nodeId())) {
                meters.gauge("paxos.peer.key.id", () -> core.node().keyIdOf(peer), "peer", peer.toString());
            }
        }
    }

    private DoubleSupplier traffic(Traffic kind) {
        return () -> endpoint.counters().get(kind);
    }
}
