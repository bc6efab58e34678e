package io.synod.node.client;

import io.synod.client.Client;
import io.synod.cluster.ClientNode;
import io.synod.cluster.property.ConfigurationException;
import io.synod.node.part.NodeDescription;
import io.synod.node.part.Placement;
import io.synod.node.status.NodeViews;
import io.synod.submission.StreamCalls;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;

/**
 * The client through which a replica takes values itself. It is a separate node in the replica's process. Thread-safe.
 */
public final class ReplicaClient implements AutoCloseable {

    private final ClientNode node;
    private final ClientPart part;
    private final NodeViews views;

    /**
     * Makes the client, which does not run yet.
     *
     * @param learners gives the learners that are asked about streams
     * @throws ConfigurationException if its properties do not fit each other or the cluster
     */
    public ReplicaClient(NodeDescription replica, Placement placement, Supplier<List<StreamCalls>> learners) {
        Client role = new Client(ClientPart.settings(replica), ClientNode.newRandom());
        this.node = placement.newClient(replica, role);
        this.part = ClientPart.of(replica, node.node(), node.loop(), role, learners);
        this.views = new NodeViews(node.loop(), node.node(), List.of(part.probe()));
        node.addOutputs(part.outputs());
    }

    /** @throws IOException if no UDP socket can be opened */
    public void start() throws IOException {
        node.start();
    }

    public ClientPart part() {
        return part;
    }

    /** The newest view of the client. */
    public NodeViews views() {
        return views;
    }

    @Override
    public void close() {
        node.close();
    }
}
