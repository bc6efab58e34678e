package io.synod.cluster;

import static io.synod.cluster.property.PaxosProperties.ACCEPTORS;
import static io.synod.cluster.property.PaxosProperties.ACCEPTOR_COUNT;
import static io.synod.cluster.property.PaxosProperties.CLUSTER_NAME;
import static io.synod.cluster.property.PaxosProperties.HOST;
import static io.synod.cluster.property.PaxosProperties.LEARNERS;
import static io.synod.cluster.property.PaxosProperties.LEARNER_COUNT;
import static io.synod.cluster.property.PaxosProperties.PROPOSERS;
import static io.synod.cluster.property.PaxosProperties.PROPOSER_COUNT;
import static io.synod.cluster.property.PaxosProperties.REPLICAS;
import static io.synod.cluster.property.PaxosProperties.REPLICA_COUNT;

import io.synod.acceptor.setup.AcceptorSettings;
import io.synod.cluster.property.ConfigurationException;
import io.synod.cluster.property.Property;
import io.synod.cluster.property.PropertyValues;
import io.synod.cluster.property.Ranges;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.Digest;
import io.synod.protocol.Ids;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import io.synod.udp.address.PeerAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The members of a cluster and the address of each configured node.
 *
 * @param name the cluster's name
 * @param layout which nodes the cluster has for each role
 * @param addresses the address of each configured node. Acceptors come first, and the nodes of each type are in the
 *     order of their ids
 */
public record ClusterAddresses(String name, ClusterLayout layout, Map<NodeId, PeerAddress> addresses) {

    /** Marks an unused id in a list of addresses, such as the id of a removed member. */
    public static final String FREE = "-";

    private static final String QUORUM = "paxos.quorum.";
    private static final List<NodeType> SEPARATE = List.of(NodeType.ACCEPTOR, NodeType.PROPOSER, NodeType.LEARNER);

    public ClusterAddresses {
        addresses = Collections.unmodifiableMap(new LinkedHashMap<>(addresses));
    }

    /**
     * Reads {@code paxos.cluster.*}.
     *
     * @throws ConfigurationException naming the property that is wrong
     */
    public static ClusterAddresses of(PropertyValues cluster) {
        String name = cluster.get(CLUSTER_NAME);
        if (name.isBlank()) {
            throw CLUSTER_NAME.refuse(name, "must not be empty");
        }
        Map<NodeId, PeerAddress> addresses = new LinkedHashMap<>();
        ClusterLayout layout;
        if (isNobody(cluster, NodeType.REPLICA)) {
            Ids acceptors = add(addresses, cluster, NodeType.ACCEPTOR, Quorums.ACCEPTORS_MAX);
            Ids proposers = add(addresses, cluster, NodeType.PROPOSER, NodeType.IDS_MAX);
            Ids learners = add(addresses, cluster, NodeType.LEARNER, NodeType.IDS_MAX);
            layout = new ClusterLayout(acceptors, proposers, learners, false);
        } else {
            SEPARATE.forEach(type -> refuseBesideReplicas(cluster, type));
            Ids replicas = add(addresses, cluster, NodeType.REPLICA, Quorums.ACCEPTORS_MAX);
            layout = new ClusterLayout(replicas, replicas, replicas, true);
        }
        refuseDuplicates(addresses);
        return new ClusterAddresses(name, layout, addresses);
    }

    static Property<List<String>> listProperty(NodeType type) {
        return switch (type) {
            case ACCEPTOR -> ACCEPTORS;
            case PROPOSER -> PROPOSERS;
            case LEARNER -> LEARNERS;
            case REPLICA -> REPLICAS;
            case CLIENT -> throw new IllegalArgumentException("clients are not listed");
        };
    }

    private static Property<Integer> countProperty(NodeType type) {
        return switch (type) {
            case ACCEPTOR -> ACCEPTOR_COUNT;
            case PROPOSER -> PROPOSER_COUNT;
            case LEARNER -> LEARNER_COUNT;
            case REPLICA -> REPLICA_COUNT;
            case CLIENT -> throw new IllegalArgumentException("clients are not counted");
        };
    }

    /** Returns whether the configuration gives neither a list nor a count for the nodes of a type. */
    static boolean isNobody(PropertyValues cluster, NodeType type) {
        Integer count = cluster.find(countProperty(type));
        return cluster.get(listProperty(type)).isEmpty() && (count == null || count == 0);
    }

    private static void refuseBesideReplicas(PropertyValues cluster, NodeType type) {
        if (!isNobody(cluster, type)) {
            List<String> listed = cluster.get(listProperty(type));
            String why = "a cluster of replicas has no " + type + "s beside them";
            throw listed.isEmpty() ? countProperty(type).refuse(cluster.get(countProperty(type)), why)
                    : listProperty(type).refuse(String.join(",", listed), why);
        }
    }

    /** Adds the nodes of a type, and returns their ids. */
    private static Ids add(Map<NodeId, PeerAddress> addresses, PropertyValues cluster, NodeType type, int max) {
        List<String> listed = cluster.get(listProperty(type));
        Integer count = cluster.find(countProperty(type));
        int n = listed.isEmpty() ? cluster.get(countProperty(type)) : listed.size();
        if (n < 1 || n > max) {
            throw new ConfigurationException(
                    listed.isEmpty() ? countProperty(type).name() : listProperty(type) + " (how many)", n,
                    Ranges.between(1, max));
        }
        if (!listed.isEmpty() && count != null && count != n) {
            throw countProperty(type).refuse(count, listProperty(type) + " lists " + n + ": set one of the two");
        }
        Ids ids = Ids.below(0);
        for (int id = 0; id < n; id++) {
            NodeId node = NodeId.of(type, id);
            if (listed.isEmpty()) {
                addresses.put(node, usual(cluster.get(HOST), node));
            } else if (!listed.get(id).strip().equals(FREE)) {
                addresses.put(node, parse(node, listed.get(id)));
            } else {
                continue;
            }
            ids = ids.with(id);
        }
        if (ids.count() == 0) {
            throw listProperty(type).refuse(String.join(",", listed), "must name one at least");
        }
        return ids;
    }

    private static PeerAddress usual(String host, NodeId node) {
        if (host.isBlank()) {
            throw HOST.refuse(host, "must be a host's name or address");
        }
        return new PeerAddress(host.strip(), node.type().udpPort(node.id()));
    }

    private static PeerAddress parse(NodeId node, String text) {
        if (text.isBlank()) {
            throw new ConfigurationException(property(node), text,
                    "ids start at 0: give it a host:port, or " + FREE + " where nobody has the id");
        }
        try {
            return PeerAddress.parse(text.strip());
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException(property(node), text,
                    "must be host:port, such as 127.0.0.1:7700 or [::1]:7700");
        }
    }

    /**
     * Returns the quorums of the acceptors.
     *
     * @param phase1 how many acceptors make a phase-1 quorum; null for a majority
     * @param phase2 how many acceptors make a phase-2 quorum; null for a majority
     * @throws ConfigurationException naming the property that is wrong
     */
    public Quorums quorums(@Nullable Integer phase1, @Nullable Integer phase2) {
        int acceptors = layout.acceptorIds().count();
        int first = sizeOfQuorum("phase1", phase1, Quorums.majority(acceptors).phase1(), acceptors, "acceptor");
        int second = sizeOfQuorum("phase2", phase2, Quorums.majority(acceptors).phase2(), acceptors, "acceptor");
        if (first + second <= acceptors) {
            String wrong = phase2 != null ? "phase2" : "phase1";
            int other = phase2 != null ? first : second;
            throw new ConfigurationException(QUORUM + wrong, phase2 != null ? second : first,
                    Ranges.between(acceptors + 1 - other, acceptors) + ", since " + QUORUM
                            + (phase2 != null ? "phase1" : "phase2") + " is " + other + " and any two quorums of the "
                            + acceptors + " acceptors must meet");
        }
        return new Quorums(acceptors, first, second);
    }

    /** Returns how many learners must hold an instance before acceptors trim it; a majority if {@code size} is null. */
    public int trimQuorum(@Nullable Integer size) {
        return sizeOfQuorum("trim", size, layout.learnerMajority(), layout.learnerIds().count(), "learner");
    }

    /**
     * Returns how many learners must hold an instance before a nearly full acceptor trims it.
     *
     * @param size the value of {@code paxos.quorum.trim-min}. If it is null, the result is {@code trim}; if both are
     *     null, the result is {@link AcceptorSettings#TRIM_MIN_BY_DISKS}
     * @param trim the size of the trim quorum; null for a majority
     */
    public int trimMin(@Nullable Integer size, @Nullable Integer trim) {
        int most = trimQuorum(trim);
        if (size != null && (size < 1 || size > most)) {
            throw new ConfigurationException(QUORUM + "trim-min", size,
                    Ranges.between(1, most) + ", since " + QUORUM + "trim is " + most);
        }
        return size != null ? size : trim != null ? trim : AcceptorSettings.TRIM_MIN_BY_DISKS;
    }

    private static int sizeOfQuorum(String name, @Nullable Integer size, int usual, int of, String whom) {
        if (size != null && (size < 1 || size > of)) {
            throw new ConfigurationException(QUORUM + name, size,
                    Ranges.between(1, of) + ", since the cluster has " + of + " " + whom + (of == 1 ? "" : "s"));
        }
        return size == null ? usual : size;
    }

    private static void refuseDuplicates(Map<NodeId, PeerAddress> addresses) {
        Map<String, NodeId> seen = new TreeMap<>();
        addresses.forEach((node, address) -> {
            NodeId other = seen.putIfAbsent(address.toString(), node);
            if (other != null) {
                throw new ConfigurationException(property(node), address,
                        "an address belongs to one node, and this one is that of " + property(other));
            }
        });
    }

    /** The name of the property that holds a node's address. */
    public static String property(NodeId node) {
        return listProperty(node.type()) + "[" + node.id() + "]";
    }

    /**
     * Returns the number that identifies the cluster in every datagram. The number is computed from just two things:
     * the cluster's name, and whether the cluster consists of replicas. So it stays the same when members change. It is
     * the first 8 bytes of a SHA-256. {@code docs/internals/wire-format.md} specifies the input.
     */
    public long clusterId() {
        byte[] text = name.getBytes(StandardCharsets.UTF_8);
        ByteBuffer hashed = ByteBuffer.allocate(Integer.BYTES + text.length)
                .putInt(layout.replicas() ? 1 : 0)
                .put(text);
        return ByteBuffer.wrap(Digest.sha256().digest(hashed.array())).getLong();
    }
}
