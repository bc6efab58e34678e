package io.synod.service.learner;

import io.synod.boot.http.Handshakes;
import io.synod.cluster.property.PropertyValues;
import io.synod.node.api.ReadApi;
import io.synod.node.http.Binding;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.reading.subscription.Subscribers;
import io.synod.node.reading.subscription.Subscription;
import io.synod.node.sharing.Resource;
import java.util.Map;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.socket.config.annotation.EnableWebSocket;
import org.springframework.web.socket.config.annotation.WebSocketConfigurer;
import org.springframework.web.socket.config.annotation.WebSocketHandlerRegistry;
import org.springframework.web.socket.server.standard.ServletServerContainerFactoryBean;

/** Serves {@link ReadApi#WEB_SOCKET}. */
@Configuration(proxyBeanMethods = false)
@EnableWebSocket
class LearnerWebSocketConfiguration implements WebSocketConfigurer {

    /** Nothing is to be sent to us but control frames, so each connection keeps small buffers. */
    private static final int RECEIVED_BYTES_MAX = 512;

    private final ValuesWebSocketHandler handler;

    LearnerWebSocketConfiguration(DeliveredLog log, Subscribers subscribers, PropertyValues properties) {
        this.handler = new ValuesWebSocketHandler(log, subscribers, Subscribers.silenceNanosMax(properties));
    }

    @Bean
    Binding subscribeCall(Subscribers subscribers) {
        return Handshakes.bind(ReadApi.WEB_SOCKET, request -> {
            Subscription asked = subscribers.admit(request.query(), request.exchange()::setHeader);
            request.take(Resource.SUBSCRIPTIONS, 1);
            return Map.of(ValuesWebSocketHandler.SUBSCRIPTION, asked);
        });
    }

    @Bean
    static ServletServerContainerFactoryBean webSocketContainer() {
        ServletServerContainerFactoryBean container = new ServletServerContainerFactoryBean();
        container.setMaxTextMessageBufferSize(RECEIVED_BYTES_MAX);
        container.setMaxBinaryMessageBufferSize(RECEIVED_BYTES_MAX);
        return container;
    }

    @Override
    public void registerWebSocketHandlers(WebSocketHandlerRegistry registry) {
        Handshakes.register(registry, ReadApi.WEB_SOCKET, handler);
    }
}
