package io.synod.boot;

import io.synod.boot.udp.UdpBatchInboundAdapter;
import io.synod.node.ServerNode;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;

/**
 * Starts the node when everything else is there, and stops it before anything else goes. The inbound adapter does not
 * start by itself, since Spring would start it along with the first consumer that depends on it, before the others have
 * subscribed.
 */
record NodeLifecycle(ServerNode node, UdpBatchInboundAdapter inbound)
        implements SmartLifecycle, ApplicationListener<ContextClosedEvent>, Ordered {

    /** The node starts after all endpoints of the flows, and before the web server. */
    private static final int PHASE = Integer.MAX_VALUE / 2 + 1;

    @Override
    public int getPhase() {
        return PHASE;
    }

    @Override
    public void start() {
        inbound.start();
        node.loopStarted();
    }

    /** The node hands over before anything else stops, and then serves the calls that the web server waits for. */
    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        node.leave();
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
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
