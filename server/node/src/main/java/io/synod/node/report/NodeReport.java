package io.synod.node.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.synod.cluster.KeyFile;
import io.synod.cluster.KeyFollower;
import io.synod.node.ServerNode;
import io.synod.node.learner.LogSummaries;
import io.synod.node.learner.LogSummary;
import io.synod.node.part.NodeCore;
import io.synod.node.part.NodeDescription;
import io.synod.node.schema.JsonDoc;
import io.synod.node.status.NodeViews;
import io.synod.protocol.Levels;
import io.synod.protocol.NodeId;
import io.synod.protocol.Quorums;
import io.synod.protocol.RoleType;
import io.synod.protocol.codec.RejectReason;
import io.synod.protocol.membership.Continuation;
import io.synod.protocol.membership.Member;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.seal.KeyRing;
import io.synod.protocol.seal.SealKey;
import io.synod.runtime.EventLoop;
import io.synod.runtime.Node;
import io.synod.udp.PeerDirectory;
import io.synod.udp.UdpEndpoint;
import io.synod.udp.UdpTransport;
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

    /** All that is shown. {@link io.synod.node.schema.RecordJson#bytesOfView} writes it. */
    @JsonDoc(name = "Node", value = "For people and the command line; the inner members may change with a version")
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Descriptor(
            @JsonDoc(value = "Role, id, name, incarnation and protocol levels", opaque = true) NodeInfo node,
            @JsonDoc(value = "Members, quorums and protocol level", opaque = true) ClusterInfo cluster,
            @JsonDoc(opaque = true) LoopInfo loop,
            @JsonDoc(opaque = true) TransportInfo transport,
            @JsonDoc(opaque = true) List<PeerInfo> peers,
            @Nullable Long viewAgeMillis,
            @JsonDoc("The view of each role") Map<String, Object> roles,
            @JsonDoc(value = "What the learner keeps of the log, and who has yet to read it; null for a node without"
                    + " a learner") @Nullable LogSummary log) {}

    /** Who this node is; the incarnation in hexadecimal, and the protocol levels that it speaks. */
    public record NodeInfo(String role, int id, String name, String incarnation, Levels levels) {}

    /**
     * Who belongs to the cluster, as far as the node knows, and at which protocol level they speak.
     *
     * @param olderClients the addresses of running clients that do not speak the node's highest level
     * @param log the log that the members are of; null before one is known
     * @param continues the node's {@code paxos.cluster.continues}; null without one
     * @param clientServices where a learner knows client-services to answer over HTTP; null for another node
     */
    public record ClusterInfo(String name, int acceptors, int proposers, int learners, boolean replicas,
            Quorums quorums, int trimQuorum, int trimMin, MembersInfo members, int level, List<String> olderClients,
            @Nullable String log, @Nullable String continues, @Nullable List<String> clientServices) {}

    /**
     * The members, by their ids.
     *
     * @param number counts the memberships of the log, and is 0 before one is known
     * @param addresses where this node sends the datagrams of each member, by the member's name
     * @param placed the members whose addresses the log names; for the others each node goes by its own list
     */
    public record MembersInfo(int number, List<Integer> acceptors, List<Integer> proposers, List<Integer> learners,
            Map<String, String> addresses, List<String> placed) {}

    /** {@code pauseMillisMax} is the {@linkplain EventLoop#longestPauseNanos longest pause} of the last minute. */
    public record LoopInfo(String state, @Nullable String failure, @Nullable String storageFailure, long rounds,
            int mailboxTasks, long commits, long waitingMessages, long waitingBytes, double pauseMillisMax) {}

    public record TransportInfo(@Nullable String address, int datagramBytesMax, int receiveBufferBytes,
            int sendBufferBytes, long received, long sent, @Nullable Long droppedBySystem, int lanes, long oversize,
            long sendDropped, long sendErrors, long unresolved, @Nullable String lastError,
            Map<String, Long> rejected, KeyInfo keys, String path) {}

    /**
     * The ids of the keys that datagrams are sealed with: {@code sending} is 0 for plain text, {@code accepted} all
     * that are opened, {@code underOther} how many datagrams were acted on that were sealed with another than
     * {@code sending}. {@code fingerprints} are those of the accepted keys ({@link KeyFile#fingerprints}).
     */
    public record KeyInfo(int sending, List<Integer> accepted, long underOther, @Nullable String problem,
            List<String> fingerprints) {}

    /**
     * A configured node; {@code silentMillis} is null before anything came from it, {@code keyId} is 0 for plain text.
     * {@code datagramBytes} is the size of the largest datagram that is sent to it.
     */
    public record PeerInfo(String node, String configured, @Nullable String address, @Nullable String problem,
            @Nullable Long silentMillis, int keyId, int datagramBytes) {}

    private final NodeDescription description;
    private final Node node;
    private final EventLoop loop;
    private final UdpEndpoint endpoint;
    private final PeerDirectory peers;
    private final NodeViews views;
    private final KeyFollower keys;
    private final @Nullable LogSummaries summaries;
    private final Supplier<List<String>> clientServices;

    /** @param clientServices tells where client-services answer over HTTP at present */
    public NodeReport(ServerNode server, Supplier<List<String>> clientServices) {
        NodeCore core = server.core();
        UdpTransport transport = server.transport();
        this.summaries = core.description().has(RoleType.LEARNER) ? server.learner().summaries() : null;
        this.clientServices = clientServices;
        this.description = core.description();
        this.node = core.node();
        this.loop = core.loop();
        this.endpoint = transport.endpoint();
        this.peers = transport.peers();
        this.views = server.views();
        this.keys = core.keys();
    }

    public Descriptor describe() {
        NodeViews.Views current = views.current();
        Map<String, Object> roles = new LinkedHashMap<>();
        if (current != null) {
            current.roles().forEach((role, view) -> roles.put(role.name().toLowerCase(Locale.ROOT), view));
        }
        LogSummaries.Recent recent = summaries == null ? null : summaries.recent();
        return new Descriptor(nodeInfo(), clusterInfo(current), loopInfo(current), transportInfo(),
                peers.peers().stream().filter(peer -> !peer.node().equals(node.settings().nodeId())).map(this::peerInfo)
                        .toList(),
                current == null ? null : TimeUnit.NANOSECONDS.toMillis(current.ageNanos()), roles,
                recent == null ? null : recent.summary());
    }

    private NodeInfo nodeInfo() {
        return new NodeInfo(description.role().label(), description.id(), node.settings().nodeId().toString(),
                Long.toHexString(node.settings().incarnation()), node.settings().levels());
    }

    private ClusterInfo clusterInfo(NodeViews.@Nullable Views current) {
        Memberships known = node.memberships();
        Membership now = known.newest();
        Continuation continuation = description.continuation();
        return new ClusterInfo(description.cluster().name(), now.acceptors().size(), now.proposers().size(),
                now.learners().size(), now.replicas(), now.quorums(),
                now.number() == 0 ? description.trimQuorum() : now.trimQuorum(), description.trimMin(),
                membersInfo(now),
                now.level(), current == null ? List.of() : current.olderClients(),
                known.logId().isKnown() ? known.logId().toString() : null,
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
        Throwable failure = loop.failure();
        return new LoopInfo(loop.state().name().toLowerCase(Locale.ROOT), failure == null ? null : failure.toString(),
                current == null ? null : current.storageFailure(), loop.rounds(), loop.mailboxTasks(),
                node.counters().commits(), node.counters().waitingMessages(), node.counters().waitingBytes(),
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
        var counters = endpoint.counters();
        var drops = endpoint.kernelDrops();
        return new TransportInfo(endpoint.isOpen() ? endpoint.localAddress().toString() : null,
                description.datagramBytesMax(), endpoint.receiveBufferBytesGranted(),
                endpoint.sendBufferBytesGranted(), counters.received(), counters.sent(),
                drops.isPresent() ? drops.getAsLong() : null, endpoint.sourceSockets(), counters.oversize(),
                counters.sendDropped(), counters.sendErrors(), counters.unresolved(), endpoint.lastError(), rejected,
                keyInfo(), endpoint.path());
    }

    private KeyInfo keyInfo() {
        KeyRing ring = keys.ring();
        return new KeyInfo(keys.sendingId(), ring == null ? List.of() : ring.keys().stream().map(SealKey::id).toList(),
                node.counters().underOtherKey(), keys.problem(), ring == null ? List.of() : KeyFile.fingerprints(ring));
    }

    private PeerInfo peerInfo(PeerDirectory.Peer peer) {
        long silentNanos = node.silentNanos(peer.node(), System.nanoTime());
        return new PeerInfo(peer.node().toString(), peer.configured().toString(),
                peer.address() == null ? null : peer.address().toString(), peer.problem(),
                silentNanos == Long.MAX_VALUE ? null : TimeUnit.NANOSECONDS.toMillis(silentNanos),
                node.keyIdOf(peer.node()), node.datagramBytesTo(peer.node()));
    }
}
