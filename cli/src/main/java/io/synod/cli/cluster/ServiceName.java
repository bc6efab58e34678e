package io.synod.cli.cluster;

import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Names one process of a cluster, such as {@code acceptor-0}. */
public record ServiceName(NodeType type, int id) implements Comparable<ServiceName> {

    /** The types in the order in which tables list them. */
    static final List<NodeType> TYPES =
            List.of(NodeType.REPLICA, NodeType.ACCEPTOR, NodeType.PROPOSER, NodeType.LEARNER, NodeType.CLIENT);

    private static final Comparator<ServiceName> ORDER =
            Comparator.<ServiceName>comparingInt(name -> TYPES.indexOf(name.type)).thenComparingInt(ServiceName::id);

    /** Names the process of a member. */
    public static ServiceName of(NodeId node) {
        return new ServiceName(node.type(), node.id());
    }

    /** Reads a name as {@link #toString} writes it. */
    public static ServiceName parse(String name) {
        int dash = name.indexOf('-');
        return new ServiceName(NodeType.valueOf(name.substring(0, dash).toUpperCase(Locale.ROOT)),
                Integer.parseInt(name.substring(dash + 1)));
    }

    @Override
    public int compareTo(ServiceName other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return type + "-" + id;
    }
}
