package io.synod.embedded.internal;

import static io.synod.cluster.property.PaxosProperties.SUBSCRIBERS_MAX;

import io.synod.cluster.http.ServiceCalls;
import io.synod.embedded.internal.http.HttpPort;
import io.synod.node.ServerNode;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.LogWatch;
import io.synod.node.part.HttpTokens;
import io.synod.node.part.NodeDescription;
import io.synod.node.reading.ReaderBudget;
import io.synod.node.reading.subscription.Subscribers;
import io.synod.runtime.thread.PeriodicTask;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/**
 * A replica in this process, with its HTTP port and those who read its log. Applications and the clusters of their
 * tests both get their replicas from this class. Thread-safe.
 */
final class EmbeddedReplica implements AutoCloseable {

    private final ServerNode node;
    private final ServiceCalls calls;
    private final Subscribers subscribers;
    private final FullerPeers fullerPeers;
    private final @Nullable HttpPort port;
    private volatile @Nullable PeriodicTask growth;
    private volatile boolean closed;

    private EmbeddedReplica(ServerNode node, ServiceCalls calls, @Nullable HttpPort port) {
        this.node = node;
        this.calls = calls;
        this.port = port;
        this.fullerPeers = new FullerPeers(node.learner(), calls);
        DeliveredLog log = node.learner().log();
        this.subscribers = new Subscribers(log, new LogWatch(log),
                node.core().description().properties().get(SUBSCRIBERS_MAX), ReaderBudget.ofEmbeddedMember());
    }

    /**
     * Starts a replica. If this method throws, nothing stays open.
     *
     * @throws UncheckedIOException if the HTTP port cannot be opened; and what {@link ServerNode#start} throws
     */
    static EmbeddedReplica start(NodeDescription description, Network network) {
        ServiceCalls calls = network.calls().apply(HttpTokens.ownFile(description.properties()));
        HttpPort.Binder binder = network.binder();
        HttpPort port = binder == null ? null : new HttpPort(description, network.tls(), binder);
        EmbeddedReplica replica = null;
        try {
            replica = new EmbeddedReplica(ServerNode.start(description, network.placement(), calls), calls, port);
            if (port != null) {
                port.serve(replica.node, replica.subscribers);
                replica.growth = ClusterGrowth.start(replica.node);
            }
            return replica;
        } catch (RuntimeException | Error e) {
            if (replica != null) {
                replica.close();
            } else if (port != null) {
                port.close();
            }
            throw e;
        }
    }

    ServerNode node() {
        return node;
    }

    Subscribers subscribers() {
        return subscribers;
    }

    FullerPeers fullerPeers() {
        return fullerPeers;
    }

    boolean isClosed() {
        return closed;
    }

    /** Hands the replica's duties over to the other members, and then closes it. */
    void leave() {
        try {
            node.leave();
        } finally {
            close();
        }
    }

    @Override
    public void close() {
        PeriodicTask growing = growth;
        if (growing != null) {
            growing.close();
        }
        closed = true;
        // Readers are told that the replica stops while their connections are still there.
        subscribers.close();
        if (port != null) {
            port.close();
        }
        node.close();
        calls.closeClient();
    }
}
