package io.synod.node.report;

import io.synod.acceptor.setup.AcceptorSettings;
import io.synod.acceptor.view.AcceptorView;
import io.synod.cluster.key.KeyFile;
import io.synod.cluster.key.KeyFollower;
import io.synod.node.ServerNode;
import io.synod.node.access.TokenVerifier;
import io.synod.node.learner.LearnerPart;
import io.synod.node.learner.call.LogSummaries;
import io.synod.node.part.NodeDescription;
import io.synod.node.status.NodeViews;
import io.synod.protocol.Levels;
import io.synod.protocol.NodeId;
import io.synod.protocol.RoleType;
import io.synod.protocol.codec.RejectReason;
import io.synod.protocol.membership.Continuation;
import io.synod.protocol.membership.Member;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.seal.KeyRing;
import io.synod.protocol.seal.SealKey;
import io.synod.response.NodeDescriptor;
import io.synod.response.NodeDescriptor.ClusterInfo;
import io.synod.response.NodeDescriptor.KeyInfo;
import io.synod.response.NodeDescriptor.LevelRange;
import io.synod.response.NodeDescriptor.LoopInfo;
import io.synod.response.NodeDescriptor.MembersInfo;
import io.synod.response.NodeDescriptor.NodeInfo;
import io.synod.response.NodeDescriptor.PeerInfo;
import io.synod.response.NodeDescriptor.TransportInfo;
import io.synod.runtime.Node;
import io.synod.runtime.loop.EventLoop;
import io.synod.runtime.setup.NodeCounters.Count;
import io.synod.udp.UdpCounters.Traffic;
import io.synod.udp.UdpEndpoint;
import io.synod.udp.address.PeerDirectory;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What {@code GET /actuator/paxos} shows: who this node is, how its loop and socket do, whom it knows, and each role's
 * view.
 */
public final class NodeReport {

    /** A loop that is well comes round about every second; one that has not for this long is stuck. */
    public static final long STUCK_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final ServerNode server;
    private final NodeDescription description;
    private final Node node;
    private final PeerDirectory peers;
    private final Supplier<List<String>> clientServices;
    private final @Nullable TokenVerifier verifier;

    /**
     * @param clientServices tells where client-services answer over HTTP at present
     * @param verifier null if the node takes no JWTs
     */
    public NodeReport(ServerNode server, Supplier<List<String>> clientServices, @Nullable TokenVerifier verifier) {
        this.server = server;
        this.verifier = verifier;
        this.clientServices = clientServices;
        this.description = server.core().description();
        this.node = server.core().node();
        this.peers = server.transport().peers();
    }

    public NodeDescriptor describe() {
        NodeViews.Views current = server.views().current();
        Map<String, Object> roles = new LinkedHashMap<>();
        if (current != null) {
            current.roles().forEach((role, view) -> roles.put(NodeDescriptor.keyOf(role), view));
        }
        LearnerPart learner = description.has(RoleType.LEARNER) ? server.learner() : null;
        LogSummaries.Recent recent = learner == null ? null : learner.calls().summaries().recent();
        return new NodeDescriptor(nodeInfo(), clusterInfo(current), loopInfo(current), transportInfo(),
                peers.peers().stream().filter(peer -> !peer.node().equals(node.settings().nodeId())).map(this::peerInfo)
                        .toList(),
                current == null ? null : TimeUnit.NANOSECONDS.toMillis(current.ageNanos()), roles,
                recent == null ? null : recent.summary(), learner == null ? null : learner.history(),
                server.sharing().describe());
    }

    private NodeInfo nodeInfo() {
        Levels levels = node.settings().levels();
        return new NodeInfo(description.role().label(), description.id(), node.settings().nodeId().toString(),
                Long.toHexString(node.settings().incarnation()), new LevelRange(levels.lowest(), levels.highest()),
                verifier == null ? null : verifier.outage(), server.syncAgeMillis(RoleType.ACCEPTOR),
                server.syncAgeMillis(RoleType.LEARNER), description.timing().learnerLease().toMillis(),
                server.scrub().damage(), server.health().sickness(), server.health().hasNoSymptom()
                        && server.views().shortcomings().isEmpty() && (verifier == null || verifier.outage() == null),
                System.currentTimeMillis());
    }

    private ClusterInfo clusterInfo(NodeViews.@Nullable Views current) {
        Memberships known = node.memberships();
        Membership now = known.newest();
        Continuation continuation = description.continuation();
        int trimQuorum = now.number() == 0 ? description.trimQuorum() : now.trimQuorum();
        // Only an acceptor knows which learners have disks.
        AcceptorView acceptor = current == null ? null : current.of(RoleType.ACCEPTOR, AcceptorView.class);
        int trimMin = acceptor != null ? acceptor.trimMin()
                : AcceptorSettings.trimMinOf(description.trimMin(), trimQuorum, now.learners().size());
        return new ClusterInfo(description.cluster().name(), now.acceptors().size(), now.proposers().size(),
                now.learners().size(), now.replicas(), now.quorums(), trimQuorum, trimMin, membersInfo(now),
                now.level(), known.logId().isKnown() ? known.logId().toString() : null,
                continuation == null ? null : continuation.toString(),
                description.has(RoleType.LEARNER) ? clientServices.get() : null);
    }

    private MembersInfo membersInfo(Membership now) {
        Set<NodeId> members = now.nodes();
        Map<String, String> addresses = new LinkedHashMap<>();
        peers.peers().stream().filter(peer -> members.contains(peer.node()))
                .forEach(peer -> addresses.put(peer.node().toString(), peer.configured().toString()));
        return new MembersInfo(now.number(), ids(now.acceptors()), ids(now.proposers()), ids(now.learners()), addresses,
                members.stream().filter(member -> !now.addressOf(member).isEmpty()).map(NodeId::toString).toList());
    }

    private static List<Integer> ids(List<Member> members) {
        return members.stream().map(Member::id).toList();
    }

    private LoopInfo loopInfo(NodeViews.@Nullable Views current) {
        EventLoop loop = server.loop();
        Throwable failure = loop.failure();
        return new LoopInfo(loop.state().name().toLowerCase(Locale.ROOT), failure == null ? null : failure.toString(),
                current == null ? null : current.storageFailure(), loop.rounds(), loop.mailboxTasks(),
                node.counters().get(Count.COMMITS), node.counters().get(Count.WAITING_MESSAGES),
                node.counters().get(Count.WAITING_BYTES),
                TimeUnit.NANOSECONDS.toMicros(loop.longestPauseNanos()) / 1e3);
    }

    private TransportInfo transportInfo() {
        Map<String, Long> rejected = new TreeMap<>();
        for (RejectReason reason : RejectReason.values()) {
            long count = node.counters().rejected(reason);
            if (count > 0) {
                rejected.put(reason.tag(), count);
            }
        }
        UdpEndpoint endpoint = server.transport().endpoint();
        var counters = endpoint.counters();
        var drops = endpoint.kernelDrops();
        return new TransportInfo(endpoint.isOpen() ? endpoint.localAddress().toString() : null,
                description.datagramBytesMax(), endpoint.receiveBufferBytesGranted(),
                endpoint.sendBufferBytesGranted(), counters.get(Traffic.RECEIVED), counters.get(Traffic.SENT),
                drops.isPresent() ? drops.getAsLong() : null, endpoint.sourceSockets(), counters.get(Traffic.OVERSIZE),
                counters.get(Traffic.SEND_DROPPED), counters.get(Traffic.SEND_ERRORS), counters.get(Traffic.UNRESOLVED),
                endpoint.lastError(), rejected,
                keyInfo(), endpoint.path());
    }

    private KeyInfo keyInfo() {
        KeyFollower keys = server.core().keys();
        KeyRing ring = keys.ring();
        return new KeyInfo(keys.sendingId(), ring == null ? List.of() : ring.keys().stream().map(SealKey::id).toList(),
                node.counters().get(Count.OTHER_KEY), keys.problem(),
                ring == null ? List.of() : KeyFile.fingerprints(ring));
    }

    private PeerInfo peerInfo(PeerDirectory.Peer peer) {
        long silentNanos = node.silentNanos(peer.node(), System.nanoTime());
        return new PeerInfo(peer.node().toString(), peer.configured().toString(),
                peer.address() == null ? null : peer.address().toString(), peer.problem(),
                silentNanos == Long.MAX_VALUE ? null : TimeUnit.NANOSECONDS.toMillis(silentNanos),
                node.keyIdOf(peer.node()), node.datagramBytesTo(peer.node()));
    }
}
