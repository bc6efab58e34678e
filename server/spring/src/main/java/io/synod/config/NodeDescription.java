package io.synod.config;

import io.synod.cluster.ClusterAddresses;
import io.synod.cluster.ConfigurationException;
import io.synod.cluster.KeySource;
import io.synod.cluster.Ranges;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.Quorums;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.membership.Member;
import io.synod.udp.DatagramSizes;
import io.synod.udp.PeerAddress;
import io.synod.udp.UdpSettings;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.util.unit.DataSize;

/**
 * Who this process is in its cluster: the checked and completed form of {@link PaxosProperties}.
 *
 * @param role what it is
 * @param id its id
 * @param cluster who belongs to the cluster
 * @param quorums the acceptors' quorums
 * @param trimQuorum how many learners must hold what is trimmed
 * @param trimMin how many must hold what an acceptor trims that is nearly full
 * @param udp how its socket is bound
 * @param datagramBytesMax the largest datagram it sends
 * @param sessionLimits what a new log is formed with
 * @param valueBytesMax the largest value that is taken from a client, in bytes
 * @param keys what its datagrams are sealed with; null for plain text
 */
public record NodeDescription(NodeType role, int id, ClusterAddresses cluster, Quorums quorums, int trimQuorum,
        int trimMin, UdpSettings udp, int datagramBytesMax, SessionLimits sessionLimits, int valueBytesMax,
        @Nullable KeySource keys) {

    private static final int BUFFER_BYTES_MIN = 4_096;
    private static final int BUFFER_BYTES_MAX = 1 << 30;
    private static final int MEMORY_INSTANCES_MAX = 1 << 24;

    /**
     * Checks and completes the configuration.
     *
     * @throws ConfigurationException naming the property that is wrong, its value, and what it must be
     */
    public static NodeDescription of(PaxosProperties properties) {
        NodeType role = properties.requiredRole();
        ClusterAddresses cluster = ClusterAddresses.of(properties.cluster().description());
        checkId(role, properties.id(), cluster.layout(), cluster.addresses());
        var _ = properties.cluster().continuation();
        checkTiming(properties.timing());
        checkAcceptor(properties.acceptor());
        checkTrim(properties.learner(), properties.acceptor());
        acceptorDirectory(properties);
        checkLearner(properties.learner());
        learnerDirectory(properties);
        PaxosProperties.Transport transport = properties.transport();
        KeySource keys = KeySource.of(properties.security().keyFile(), properties.security().keys(), role);
        InetSocketAddress bind = bind(role, properties.id(), cluster, transport,
                keys != null || properties.security().allowPlaintext());
        UdpSettings udp = UdpSettings.of(bind)
                .withReceiveBufferBytes(bufferBytes("paxos.transport.receive-buffer", transport.receiveBuffer()))
                .withSendBufferBytes(bufferBytes("paxos.transport.send-buffer", transport.sendBuffer()))
                .withBatchDatagramsMax(
                        Ranges.within("paxos.transport.batch-datagrams-max", transport.batchDatagramsMax(), 1, 4_096));
        Ranges.within("paxos.transport.mailbox-tasks-max", transport.mailboxTasksMax(), 1, 1 << 20);
        PaxosProperties.Quorum quorum = properties.quorum();
        return new NodeDescription(role, properties.id(), cluster, cluster.quorums(quorum.phase1(), quorum.phase2()),
                cluster.trimQuorum(quorum.trim()), cluster.trimMin(quorum.trimMin(), quorum.trim()), udp,
                datagramBytesMax(transport, bind.getAddress()),
                sessionLimits(properties.limits()), valueBytesMax(properties.limits()), keys);
    }

    /** The number that stands for the cluster in every datagram. */
    public long clusterId() {
        return cluster.clusterId();
    }

    public ClusterLayout layout() {
        return cluster.layout();
    }

    /** The name by which a configured node is known; a client is known by its incarnation instead. */
    public NodeId nodeId(long incarnation) {
        return role == NodeType.CLIENT ? NodeId.client(incarnation) : NodeId.of(role, id);
    }

    private static void checkId(NodeType role, int id, ClusterLayout layout,
            Map<NodeId, PeerAddress> addresses) {
        if (role == NodeType.CLIENT) {
            Ranges.within("paxos.id", id, 0, NodeType.IDS_MAX - 1);
            return;
        }
        int count = layout.count(role);
        if (count == 0) {
            throw new ConfigurationException("paxos.role", role.label(), layout.replicas()
                    ? "the cluster is one of replicas (paxos.cluster.replicas)"
                    : "the cluster has no replicas: set paxos.cluster.replica-count or paxos.cluster.replicas");
        }
        if (id < 0 || id >= count) {
            throw new ConfigurationException("paxos.id", id,
                    Ranges.between(0, count - 1) + ", since the cluster has "
                            + count + " " + role.label() + (count == 1 ? "" : "s"));
        }
        if (!addresses.containsKey(NodeId.of(role, id))) {
            throw new ConfigurationException("paxos.id", id,
                    ClusterAddresses.property(NodeId.of(role, id)) + " says that nobody has it");
        }
    }

    private static void checkTiming(PaxosProperties.Timing timing) {
        Ranges.positive("paxos.timing.heartbeat-interval", timing.heartbeatInterval());
        Ranges.positive("paxos.timing.learner-lease", timing.learnerLease());
        Duration least = timing.heartbeatInterval().multipliedBy(2);
        if (timing.leaderTimeout().compareTo(least) < 0) {
            throw new ConfigurationException("paxos.timing.leader-timeout", text(timing.leaderTimeout()),
                    "must be twice paxos.timing.heartbeat-interval or more, " + text(least) + " here");
        }
        if (timing.learnerLease().compareTo(least) < 0) {
            throw new ConfigurationException("paxos.timing.learner-lease", text(timing.learnerLease()),
                    "must be twice paxos.timing.heartbeat-interval or more, " + text(least) + " here");
        }
    }

    private static void checkAcceptor(PaxosProperties.Acceptor acceptor) {
        Ranges.within("paxos.acceptor.stored-instances-max", acceptor.instancesMax(), 1_024, 1 << 28);
        Ranges.bytes("paxos.acceptor.free-bytes-min", acceptor.freeBytesMin().toBytes(), 1 << 20, 1L << 50);
        Ranges.bytes("paxos.acceptor.stored-bytes-max", acceptor.bytesMax(), 1 << 20, 1L << 40);
        Ranges.within("paxos.acceptor.clients-max", acceptor.clientsMax(), 1, 1 << 16);
    }

    private static void checkLearner(PaxosProperties.Learner learner) {
        Ranges.bytes("paxos.learner.free-bytes-min", learner.freeBytesMin().toBytes(), 1 << 20, 1L << 50);
        PaxosProperties.Retention retention = learner.retention();
        Ranges.bytes("paxos.learner.retention.bytes", retention.bytes().toBytes(), 1 << 20, 1L << 50);
        Ranges.atLeast("paxos.learner.retention.instances", retention.instances(), 1);
        Ranges.positive("paxos.learner.retention.age", retention.age());
        Ranges.positive("paxos.learner.exclude-after", learner.excludeAfter());
        Ranges.within("paxos.learner.checkpoints-kept", learner.checkpointsKept(), 1, 1_000);
        int instances = learner.memoryInstances();
        if (instances < 2 || instances > MEMORY_INSTANCES_MAX || Integer.bitCount(instances) != 1) {
            throw new ConfigurationException("paxos.learner.memory-instances", instances,
                    "must be a power of two from 2 to " + MEMORY_INSTANCES_MAX);
        }
        Ranges.bytes("paxos.learner.memory-bytes", learner.memoryBytes().toBytes(), 1, 1L << 40);
    }

    /** The other half is room for what a learner leaves untrimmed, and for what comes while a trim is under way. */
    private static void checkTrim(PaxosProperties.Learner learner, PaxosProperties.Acceptor acceptor) {
        if (!Boolean.TRUE.equals(learner.canTrim())) {
            return;
        }
        atMostHalf("paxos.learner.trim-every", learner.trimEvery(), "paxos.acceptor.stored-instances-max",
                acceptor.instancesMax(), "");
        atMostHalf("paxos.learner.trim-every-bytes", learner.trimEveryBytes().toBytes(),
                "paxos.acceptor.stored-bytes-max", acceptor.bytesMax(), " bytes");
    }

    private static void atMostHalf(String property, long value, String of, long whole, String unit) {
        if (value > whole / 2) {
            throw new ConfigurationException(property, value + unit, "must be at most half of " + of + ", "
                    + whole / 2 + unit + " here: acceptors would be full before they are asked to trim");
        }
    }

    /** Returns the directory of an acceptor's durable store; it need not exist. */
    public static Path acceptorDirectory(PaxosProperties properties) {
        return directory("paxos.acceptor.data-directory", properties.acceptor().dataDirectory(),
                properties.requiredRole().label() + "-" + properties.id(), "acceptor");
    }

    /** Returns the directory of a learner's durable store; it need not exist. */
    public static Path learnerDirectory(PaxosProperties properties) {
        return directory("paxos.learner.data-directory", properties.learner().dataDirectory(),
                "learner-" + properties.id(), "learner");
    }

    /** Returns where the HTTP of the other learners is: as configured for that, or else by the addresses of the members. */
    public List<URI> learnerPeers(PaxosProperties properties, List<Member> learners) {
        List<URI> peers = new ArrayList<>();
        if (!properties.learner().peers().isEmpty()) {
            for (int i = 0; i < properties.learner().peers().size(); i++) {
                peers.add(peer("paxos.learner.peers[" + i + "]", properties.learner().peers().get(i)));
            }
            return peers;
        }
        String scheme = properties.security().httpBundle() == null ? "http://" : "https://";
        for (Member other : learners) {
            PeerAddress address = other.address().isEmpty()
                    ? cluster.addresses().get(layout().learner(other.id()))
                    : PeerAddress.parse(other.address());
            if (other.id() != id && address != null) {
                String host = address.host().contains(":") ? "[" + address.host() + "]" : address.host();
                peers.add(URI.create(scheme + host + ":" + (address.port() + NodeType.HTTP_ABOVE_UDP)));
            }
        }
        return peers;
    }

    private static URI peer(String property, String text) {
        try {
            URI peer = new URI(text.strip());
            if (("http".equals(peer.getScheme()) || "https".equals(peer.getScheme())) && peer.getHost() != null) {
                return peer;
            }
        } catch (URISyntaxException e) {
            // Refused below.
        }
        throw new ConfigurationException(property, text,
                "must be http://host:port or https://host:port, such as http://10.0.0.5:8801");
    }

    private static Path directory(String property, @Nullable String configured, String usual, String role) {
        if (configured == null) {
            return Path.of("data", usual).toAbsolutePath();
        }
        try {
            if (!configured.isBlank()) {
                return Path.of(configured).toAbsolutePath().normalize();
            }
        } catch (InvalidPathException e) {
            // Refused below, as an empty one is.
        }
        throw new ConfigurationException(property, configured, "must be the path of a directory for this " + role
                + " only, such as /var/lib/synod/" + role + "-0");
    }

    private static String text(Duration value) {
        return value.toMillis() + "ms";
    }

    private static InetSocketAddress bind(NodeType role, int id, ClusterAddresses cluster,
            PaxosProperties.Transport transport, boolean allowOthers) {
        String property = "paxos.transport.bind-address";
        InetAddress address;
        try {
            address = InetAddress.ofLiteral(transport.bindAddress());
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException(property, transport.bindAddress(),
                    "must be an address of this host by number, such as 127.0.0.1, 10.0.0.5 or 0.0.0.0");
        }
        if (!address.isLoopbackAddress() && !allowOthers) {
            throw new ConfigurationException(property, transport.bindAddress(),
                    "without a cluster key (paxos.security.key-file) it must be the loopback, such as 127.0.0.1;"
                            + " paxos.security.allow-plaintext=true allows any, in a network that you trust");
        }
        PeerAddress own = cluster.addresses().get(
                role == NodeType.CLIENT ? null : NodeId.of(role, id));
        if (own != null && address.isLoopbackAddress() && isReachedFromElsewhere(own)) {
            throw new ConfigurationException(property, transport.bindAddress(), "the node's own address is " + own
                    + ", at which nobody would reach it: set it to that host's address or 0.0.0.0");
        }
        int usual = own == null ? role.udpPort(id) : own.port();
        int port =
                transport.port() == null ? usual : Ranges.within("paxos.transport.port", transport.port(), 0, 65_535);
        return new InetSocketAddress(address, port);
    }

    private static boolean isReachedFromElsewhere(PeerAddress own) {
        try {
            return !InetAddress.ofLiteral(own.host()).isLoopbackAddress();
        } catch (IllegalArgumentException e) {
            // A name: what it stands for may change, and is not asked for here.
            return false;
        }
    }

    private static int datagramBytesMax(PaxosProperties.Transport transport, InetAddress bind) {
        Integer configured = transport.datagramBytesMax();
        return configured != null
                ? Ranges.within("paxos.transport.datagram-bytes-max", configured, ProtocolLimits.DATAGRAM_BYTES_MIN,
                        ProtocolLimits.DATAGRAM_BYTES_MAX)
                : DatagramSizes.of(bind);
    }

    private static SessionLimits sessionLimits(PaxosProperties.Limits limits) {
        Ranges.within("paxos.limits.sessions-max", limits.sessionsMax(), SessionLimits.SESSIONS_FLOOR, 1 << 24);
        Ranges.within("paxos.limits.window-max", limits.windowMax(), SessionLimits.FLOOR.windowMax(), 1 << 20);
        Ranges.within("paxos.limits.keys-max", limits.keysMax(), SessionLimits.KEYS_FLOOR, SessionLimits.KEYS_MAX);
        Ranges.atLeast("paxos.limits.session-expiry-instances", limits.sessionExpiryInstances(),
                SessionLimits.FLOOR.expiryInstances());
        return new SessionLimits(limits.sessionsMax(), limits.windowMax(), limits.sessionExpiryInstances(),
                limits.keysMax());
    }

    private static int valueBytesMax(PaxosProperties.Limits limits) {
        return (int) Ranges.bytes("paxos.limits.value-bytes-max", limits.valueBytesMax().toBytes(), 1,
                ProtocolLimits.VALUE_BYTES_MAX);
    }

    private static int bufferBytes(String property, DataSize size) {
        return (int) Ranges.bytes(property, size.toBytes(), BUFFER_BYTES_MIN, BUFFER_BYTES_MAX);
    }
}
