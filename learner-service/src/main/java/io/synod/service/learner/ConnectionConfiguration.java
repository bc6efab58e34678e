package io.synod.service.learner;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.synod.boot.http.Handshakes;
import io.synod.boot.observability.Meters;
import io.synod.node.ServerNode;
import io.synod.node.api.ConnectionApi;
import io.synod.node.connection.Connections;
import io.synod.node.http.Binding;
import io.synod.node.http.CallServer;
import java.util.Map;
import java.util.concurrent.ThreadFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.socket.config.annotation.WebSocketConfigurer;
import org.springframework.web.socket.config.annotation.WebSocketHandlerRegistry;

/** Serves {@link ConnectionApi#WEB_SOCKET}, and has its meters. */
@Configuration(proxyBeanMethods = false)
class ConnectionConfiguration implements WebSocketConfigurer {

    private final Connections connections;

    ConnectionConfiguration(ServerNode node, ObjectProvider<CallServer> calls) {
        ThreadFactory threads = Thread.ofVirtual().name("synod-channel").factory();
        this.connections = new Connections(node, SingletonSupplier.<CallServer>of(calls::getObject)::obtain,
                task -> threads.newThread(task).start());
    }

    @Bean
    Binding connectCall() {
        return Handshakes.bind(ConnectionApi.WEB_SOCKET,
                request -> Map.of(ConnectionWebSocketHandler.HANDSHAKE, connections.admit(request)));
    }

    /** Applications are sent to other learners first of all, so that they lose no time with this one. */
    @Bean
    ApplicationListener<ContextClosedEvent> connectionsEndFirst() {
        return _ -> connections.close();
    }

    @Bean
    MeterBinder connectionMetrics() {
        return registry -> {
            Meters meters = new Meters(registry);
            meters.gauge("paxos.learner.connections", connections::count);
            connections.setListeners(new Connections.WriteListeners(
                    registry.counter("paxos.learner.relay.delivered")::increment,
                    registry.counter("paxos.learner.relay.refused")::increment,
                    meters.writeTimer("paxos.learner.relay.latency")));
        };
    }

    @Override
    public void registerWebSocketHandlers(WebSocketHandlerRegistry registry) {
        Handshakes.register(registry, ConnectionApi.WEB_SOCKET, new ConnectionWebSocketHandler(connections));
    }
}
