package io.synod.cli.cluster;

import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import java.util.Comparator;
import java.util.List;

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

    @Override
    public int compareTo(ServiceName other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return type + "-" + id;
    }
}
