package io.synod.embedded.internal;

import static io.synod.cluster.PaxosProperties.SUBSCRIBERS_MAX;

import io.synod.cluster.ServiceCalls;
import io.synod.learner.log.DeliveredLog;
import io.synod.learner.log.LogWatch;
import io.synod.node.ServerNode;
import io.synod.node.part.NodeDescription;
import io.synod.node.part.Placement;
import io.synod.node.reading.Subscribers;

/** A replica in this process, with those who read its log. Thread-safe. */
public final class EmbeddedReplica implements AutoCloseable {

    private final ServerNode node;
    private final ServiceCalls calls;
    private final Subscribers subscribers;
    private volatile boolean closed;

    /** Starts the replica, or throws what {@link ServerNode#start} throws. */
    EmbeddedReplica(NodeDescription description, Placement placement, ServiceCalls calls) {
        this.calls = calls;
        this.node = ServerNode.start(description, placement, calls);
        DeliveredLog log = node.learner().log();
        this.subscribers = new Subscribers(log, new LogWatch(log), description.properties().get(SUBSCRIBERS_MAX));
    }

    ServerNode node() {
        return node;
    }

    Subscribers subscribers() {
        return subscribers;
    }

    boolean isClosed() {
        return closed;
    }

    /** Tells readers that the replica stops, while their connections are still there. */
    void endReaders() {
        closed = true;
        subscribers.close();
    }

    @Override
    public void close() {
        endReaders();
        node.close();
        calls.closeClient();
    }
}
