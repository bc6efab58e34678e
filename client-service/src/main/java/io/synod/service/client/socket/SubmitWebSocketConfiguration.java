package io.synod.service.client.socket;

import io.synod.boot.http.Handshakes;
import io.synod.client.ClientSettings;
import io.synod.node.api.SubmitApi;
import io.synod.node.http.Binding;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.socket.config.annotation.EnableWebSocket;
import org.springframework.web.socket.config.annotation.WebSocketConfigurer;
import org.springframework.web.socket.config.annotation.WebSocketHandlerRegistry;

/** Serves {@link SubmitApi#WEB_SOCKET}. */
@Configuration(proxyBeanMethods = false)
@EnableWebSocket
public class SubmitWebSocketConfiguration implements WebSocketConfigurer {

    private final Submitters submitters;
    private final ClientSettings settings;

    SubmitWebSocketConfiguration(Submitters submitters, ClientSettings settings) {
        this.submitters = submitters;
        this.settings = settings;
    }

    @Bean
    Binding submitByWebSocketCall() {
        return Handshakes.bind(SubmitApi.WEB_SOCKET, new SubmitHandshake(submitters)::admit);
    }

    @Override
    public void registerWebSocketHandlers(WebSocketHandlerRegistry registry) {
        Handshakes.register(registry, SubmitApi.WEB_SOCKET,
                new SubmitWebSocketHandler(submitters, settings.valueBytesMax()));
    }
}
