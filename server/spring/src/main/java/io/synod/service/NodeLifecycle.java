package io.synod.service;

import io.synod.node.ServerNode;
import io.synod.udp.integration.UdpBatchInboundAdapter;
import org.springframework.context.SmartLifecycle;

/**
 * Starts the node when everything else is there, and stops it before anything else goes. The inbound adapter does not
 * start by itself, since Spring would start it along with the first consumer that depends on it, before the others have
 * subscribed.
 */
final class NodeLifecycle implements SmartLifecycle {

    /** The node starts after all endpoints of the flows, and before the web server. */
    private static final int PHASE = Integer.MAX_VALUE / 2 + 1;

    private final ServerNode node;
    private final UdpBatchInboundAdapter inbound;

    NodeLifecycle(ServerNode node, UdpBatchInboundAdapter inbound) {
        this.node = node;
        this.inbound = inbound;
    }

    @Override
    public int getPhase() {
        return PHASE;
    }

    @Override
    public void start() {
        inbound.start();
        node.loopStarted();
    }

    @Override
    public void stop() {
        node.loopStops();
        inbound.stop();
    }

    @Override
    public boolean isRunning() {
        return inbound.isRunning();
    }
}
