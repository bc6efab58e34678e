package io.synod.node.part;

import static io.synod.cluster.property.PaxosProperties.ACCEPTOR_DIRECTORY;
import static io.synod.cluster.property.PaxosProperties.ACCEPTOR_STORAGE;
import static io.synod.cluster.property.PaxosProperties.ALLOW_PLAINTEXT;
import static io.synod.cluster.property.PaxosProperties.BATCH_DATAGRAMS_MAX;
import static io.synod.cluster.property.PaxosProperties.BIND_ADDRESS;
import static io.synod.cluster.property.PaxosProperties.CAN_TRIM;
import static io.synod.cluster.property.PaxosProperties.DATAGRAM_BYTES_MAX;
import static io.synod.cluster.property.PaxosProperties.HEARTBEAT_INTERVAL;
import static io.synod.cluster.property.PaxosProperties.ID;
import static io.synod.cluster.property.PaxosProperties.KEYS;
import static io.synod.cluster.property.PaxosProperties.KEYS_MAX;
import static io.synod.cluster.property.PaxosProperties.KEY_FILE;
import static io.synod.cluster.property.PaxosProperties.LEADER_TIMEOUT;
import static io.synod.cluster.property.PaxosProperties.LEARNER_DIRECTORY;
import static io.synod.cluster.property.PaxosProperties.LEARNER_LEASE;
import static io.synod.cluster.property.PaxosProperties.MEMORY_INSTANCES;
import static io.synod.cluster.property.PaxosProperties.OFFLOAD;
import static io.synod.cluster.property.PaxosProperties.PORT;
import static io.synod.cluster.property.PaxosProperties.QUORUM_PHASE1;
import static io.synod.cluster.property.PaxosProperties.QUORUM_PHASE2;
import static io.synod.cluster.property.PaxosProperties.QUORUM_TRIM;
import static io.synod.cluster.property.PaxosProperties.QUORUM_TRIM_MIN;
import static io.synod.cluster.property.PaxosProperties.RECEIVE_BUFFER;
import static io.synod.cluster.property.PaxosProperties.ROLE;
import static io.synod.cluster.property.PaxosProperties.SEND_BUFFER;
import static io.synod.cluster.property.PaxosProperties.SESSIONS_MAX;
import static io.synod.cluster.property.PaxosProperties.SESSION_EXPIRY_INSTANCES;
import static io.synod.cluster.property.PaxosProperties.STORED_BYTES_MAX;
import static io.synod.cluster.property.PaxosProperties.STORED_INSTANCES_MAX;
import static io.synod.cluster.property.PaxosProperties.TRIM_EVERY;
import static io.synod.cluster.property.PaxosProperties.TRIM_EVERY_BYTES;
import static io.synod.cluster.property.PaxosProperties.VALUE_BYTES_MAX;
import static io.synod.cluster.property.PaxosProperties.WINDOW_MAX;

import io.synod.cluster.BufferSizes;
import io.synod.cluster.ClusterAddresses;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.ClusterTiming;
import io.synod.cluster.key.KeySource;
import io.synod.cluster.property.ConfigurationException;
import io.synod.cluster.property.PaxosProperties;
import io.synod.cluster.property.Property;
import io.synod.cluster.property.PropertyValues;
import io.synod.cluster.property.Ranges;
import io.synod.cluster.property.StorageKind;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import io.synod.protocol.RoleType;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.membership.Continuation;
import io.synod.udp.DatagramSizes;
import io.synod.udp.UdpSettings;
import io.synod.udp.address.IpLiterals;
import io.synod.udp.address.PeerAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Describes a node and its place in the cluster by its checked and completed properties.
 *
 * @param properties the values of all properties
 * @param role the node's type
 * @param id the node's id
 * @param cluster the cluster's nodes and their addresses
 * @param quorums the acceptors' quorums
 * @param trimQuorum how many learners must hold an instance before it is trimmed
 * @param trimMin how many learners must hold an instance before a nearly full acceptor trims it; 0 if that follows
 *     the number of learners with disks
 * @param timing the times that the cluster agrees on
 * @param continuation the parts of former logs that the log takes over; null if there are none
 * @param udp how the node's socket is bound
 * @param datagramBytesMax the largest datagram that the node sends
 * @param keys the keys that seal the node's datagrams; null for plain text
 * @param buffers how large the buffers are that no property sets
 */
public record NodeDescription(PropertyValues properties, NodeType role, int id, ClusterAddresses cluster,
        Quorums quorums, int trimQuorum, int trimMin, ClusterTiming timing, @Nullable Continuation continuation,
        UdpSettings udp, int datagramBytesMax, @Nullable KeySource keys, BufferSizes buffers) {

    /** The disk is the real bound of a durable acceptor. This many instances take 128 MB of memory. */
    private static final int DURABLE_INSTANCES_MAX = 1 << 25;
    private static final long DURABLE_BYTES_MAX = 1L << 40;
    private static final int MEMORY_INSTANCES_MAX = 1 << 20;
    private static final long MEMORY_BYTES_MAX = 256L << 20;
    /** Leaves room for twice the default of {@code paxos.learner.trim-every-bytes}, as the checks demand. */
    private static final long MEMORY_BYTES_MIN = 64L << 20;

    /**
     * Checks and completes the properties. It reads the file of keys, and opens nothing else.
     *
     * @throws ConfigurationException naming the property that is wrong, its value, and what it must be
     */
    public static NodeDescription of(PropertyValues properties) {
        return describe(properties, BufferSizes.USUAL);
    }

    /** Does the same for an embedded member, which shares its heap with an application and verifies no JWTs. */
    public static NodeDescription of(PropertyValues properties, BufferSizes buffers) {
        HttpTokens.refuseProvider(properties);
        return describe(properties, buffers);
    }

    private static NodeDescription describe(PropertyValues properties, BufferSizes buffers) {
        NodeType role = properties.find(ROLE);
        if (role == null) {
            throw ROLE.refuse(null, "a node must name its role: replica, proposer, acceptor, learner or client");
        }
        for (Property<?> property : PaxosProperties.all()) {
            if (concerns(property, role)) {
                var unused = properties.find(property);
            }
        }
        int id = properties.get(ID);
        ClusterAddresses cluster = ClusterAddresses.of(properties);
        checkId(role, id, cluster.layout(), cluster.addresses());
        KeySource keys = KeySource.of(properties.find(KEY_FILE), properties.find(KEYS), role);
        InetSocketAddress bind = bind(role, id, cluster, properties, keys != null || properties.get(ALLOW_PLAINTEXT));
        Integer configuredBytes = properties.find(DATAGRAM_BYTES_MAX);
        int datagramBytesMax = configuredBytes == null ? DatagramSizes.of(bind.getAddress()) : configuredBytes;
        UdpSettings udp = UdpSettings.of(bind)
                .withOffload(properties.get(OFFLOAD), datagramBytesMax)
                .withReceiveBufferBytes(properties.get(RECEIVE_BUFFER).intValue())
                .withSendBufferBytes(properties.get(SEND_BUFFER).intValue())
                .withBatchDatagramsMax(properties.get(BATCH_DATAGRAMS_MAX));
        Integer trim = properties.find(QUORUM_TRIM);
        NodeDescription description = new NodeDescription(properties, role, id, cluster,
                cluster.quorums(properties.find(QUORUM_PHASE1), properties.find(QUORUM_PHASE2)),
                cluster.trimQuorum(trim), cluster.trimMin(properties.find(QUORUM_TRIM_MIN), trim),
                ClusterTiming.of(properties), ClusterFile.continuation(properties), udp, datagramBytesMax, keys,
                buffers);
        description.checkTogether();
        return description;
    }

    /**
     * Returns whether a node checks a property. It skips other roles' properties, whose nodes may read other values.
     */
    private static boolean concerns(Property<?> property, NodeType role) {
        return switch (property.name().split("\\.")[1]) {
            case "acceptor" -> has(role, RoleType.ACCEPTOR);
            case "proposer" -> has(role, RoleType.PROPOSER);
            case "learner" -> has(role, RoleType.LEARNER);
            case "client" -> has(role, RoleType.CLIENT);
            default -> true;
        };
    }

    /** Returns whether the node has a role of its own of this type. The learner inside a client is none. */
    public boolean has(RoleType type) {
        return has(role, type);
    }

    private static boolean has(NodeType node, RoleType type) {
        return node == NodeType.CLIENT ? type == RoleType.CLIENT : node.hosts(type);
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

    /** The limits that a new log is formed with. */
    public SessionLimits sessionLimits() {
        return new SessionLimits(properties.get(SESSIONS_MAX), properties.get(WINDOW_MAX),
                properties.get(SESSION_EXPIRY_INSTANCES), properties.get(KEYS_MAX));
    }

    /** The largest value that is taken from a client, in bytes. */
    public int valueBytesMax() {
        return properties.get(VALUE_BYTES_MAX).intValue();
    }

    /** Returns how many instances an acceptor stores above its trim point at most. */
    public int storedInstancesMax() {
        return Objects.requireNonNullElse(properties.find(STORED_INSTANCES_MAX),
                properties.get(ACCEPTOR_STORAGE) == StorageKind.DURABLE ? DURABLE_INSTANCES_MAX : MEMORY_INSTANCES_MAX);
    }

    /** Returns how many bytes an acceptor stores at most. */
    public long storedBytesMax() {
        return Objects.requireNonNullElse(properties.find(STORED_BYTES_MAX),
                properties.get(ACCEPTOR_STORAGE) == StorageKind.DURABLE ? DURABLE_BYTES_MAX
                        : Math.max(MEMORY_BYTES_MIN, buffers.of(MEMORY_BYTES_MAX)));
    }

    /** The directory of an acceptor's durable store, which need not exist. */
    public Path acceptorDirectory() {
        return directory(ACCEPTOR_DIRECTORY, role.label() + "-" + id, "acceptor");
    }

    /** The directory of a learner's durable store, which need not exist. */
    public Path learnerDirectory() {
        return directory(LEARNER_DIRECTORY, "learner-" + id, "learner");
    }

    private Path directory(Property<String> property, String usual, String owner) {
        Path configured = path(properties, property,
                "a directory for this " + owner + " only, such as /var/lib/synod/" + owner + "-0");
        return configured == null ? Path.of("data", usual).toAbsolutePath() : configured.normalize();
    }

    /** Returns the absolute path that a property names; null if the property is not set. */
    static @Nullable Path path(PropertyValues properties, Property<String> property, String what) {
        String configured = properties.find(property);
        if (configured == null) {
            return null;
        }
        try {
            if (!configured.isBlank()) {
                return Path.of(configured).toAbsolutePath();
            }
        } catch (InvalidPathException ignored) {
            // A path that cannot exist is refused below, as an empty one is.
        }
        throw property.refuse(configured, "must be the path of " + what);
    }

    /** Checks the rules that the bounds of a single property cannot express. */
    private void checkTogether() {
        requireTwoHeartbeats(LEADER_TIMEOUT);
        requireTwoHeartbeats(LEARNER_LEASE);
        // The other half is room for the instances that a learner leaves untrimmed or that arrive during a trim.
        if (Boolean.TRUE.equals(properties.find(CAN_TRIM))) {
            requireAtMostHalf(TRIM_EVERY, STORED_INSTANCES_MAX, storedInstancesMax(), "");
            requireAtMostHalf(TRIM_EVERY_BYTES, STORED_BYTES_MAX, storedBytesMax(), " bytes");
        }
        if (Integer.bitCount(properties.get(MEMORY_INSTANCES)) != 1) {
            throw MEMORY_INSTANCES.refuse(properties.get(MEMORY_INSTANCES), "must be a power of two");
        }
        var unused = acceptorDirectory();
        var unusedToo = learnerDirectory();
    }

    private void requireTwoHeartbeats(Property<Duration> property) {
        // Multiplying would initialize BigDecimal, which takes a twentieth of an embedded node's start.
        Duration least = timing.heartbeatInterval().plus(timing.heartbeatInterval());
        if (properties.get(property).compareTo(least) < 0) {
            throw property.refuse(properties.get(property).toMillis() + "ms",
                    "must be twice " + HEARTBEAT_INTERVAL + " or more, " + least.toMillis() + "ms here");
        }
    }

    private void requireAtMostHalf(Property<Long> property, Property<?> of, long whole, String unit) {
        if (properties.get(property) > whole / 2) {
            throw property.refuse(properties.get(property) + unit, "must be at most half of " + of + ", "
                    + whole / 2 + unit + " here: acceptors would be full before they are asked to trim");
        }
    }

    private static void checkId(NodeType role, int id, ClusterLayout layout,
            Map<NodeId, PeerAddress> addresses) {
        if (role == NodeType.CLIENT) {
            Ranges.within(ID.name(), id, 0, NodeType.IDS_MAX - 1);
            return;
        }
        int count = layout.count(role);
        if (count == 0) {
            throw ROLE.refuse(role.label(), layout.replicas()
                    ? "the cluster is one of replicas (paxos.cluster.replicas)"
                    : "the cluster has no replicas: set paxos.cluster.replica-count or paxos.cluster.replicas");
        }
        if (id < 0 || id >= count) {
            throw ID.refuse(id,
                    Ranges.between(0, count - 1) + ", since the cluster has "
                            + count + " " + role.label() + (count == 1 ? "" : "s"));
        }
        if (!addresses.containsKey(NodeId.of(role, id))) {
            throw ID.refuse(id,
                    ClusterAddresses.property(NodeId.of(role, id)) + " says that nobody has it");
        }
    }

    private static InetSocketAddress bind(NodeType role, int id, ClusterAddresses cluster, PropertyValues properties,
            boolean allowOthers) {
        String configured = properties.get(BIND_ADDRESS);
        InetAddress address;
        try {
            address = IpLiterals.parse(configured);
        } catch (IllegalArgumentException ignored) {
            throw BIND_ADDRESS.refuse(configured,
                    "must be an address of this host by number, such as 127.0.0.1, 10.0.0.5 or 0.0.0.0");
        }
        if (!address.isLoopbackAddress() && !allowOthers) {
            throw BIND_ADDRESS.refuse(configured,
                    "without a cluster key (paxos.security.key-file) it must be the loopback, such as 127.0.0.1;"
                            + " paxos.security.allow-plaintext=true allows any address, in a network that you trust");
        }
        PeerAddress own = role == NodeType.CLIENT ? null : cluster.addresses().get(NodeId.of(role, id));
        if (own != null && address.isLoopbackAddress() && isReachedFromElsewhere(own)) {
            throw BIND_ADDRESS.refuse(configured, "the node's own address is " + own
                    + ", at which nobody would reach it: set it to that host's address or 0.0.0.0");
        }
        return new InetSocketAddress(address,
                Objects.requireNonNullElse(properties.find(PORT), own == null ? role.udpPort(id) : own.port()));
    }

    private static boolean isReachedFromElsewhere(PeerAddress own) {
        try {
            return !IpLiterals.parse(own.host()).isLoopbackAddress();
        } catch (IllegalArgumentException e) {
            // The address is a name. What a name stands for may change, so it is not looked up here.
            return false;
        }
    }
}
