package io.synod.client.service;

import static io.synod.cluster.PaxosProperties.ALLOWED_ORIGINS;

import io.synod.client.ClientSettings;
import io.synod.cluster.PropertyValues;
import io.synod.http.ProblemJson;
import io.synod.http.WebSocketGuard;
import java.util.Set;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.socket.config.annotation.EnableWebSocket;
import org.springframework.web.socket.config.annotation.WebSocketConfigurer;
import org.springframework.web.socket.config.annotation.WebSocketHandlerRegistry;
import tools.jackson.databind.json.JsonMapper;

/** Registers the WebSocket that submits values. Pages may open it as they may the learner's. */
@Configuration(proxyBeanMethods = false)
@EnableWebSocket
class SubmitWebSocketConfiguration implements WebSocketConfigurer {

    private final Submitters submitters;
    private final JsonMapper mapper;
    private final ClientSettings settings;
    private final PropertyValues properties;

    SubmitWebSocketConfiguration(Submitters submitters, JsonMapper mapper, ClientSettings settings,
            PropertyValues properties) {
        this.submitters = submitters;
        this.mapper = mapper;
        this.settings = settings;
        this.properties = properties;
    }

    @Override
    public void registerWebSocketHandlers(WebSocketHandlerRegistry registry) {
        Set<String> origins = Set.copyOf(properties.get(ALLOWED_ORIGINS));
        WebSocketGuard guard = new WebSocketGuard(origins, new ProblemJson(mapper),
                "POST /api/values submits a value", "submit");
        registry.addHandler(new SubmitWebSocketHandler(submitters, mapper, settings.valueBytesMax()),
                "/ws/submit").addInterceptors(new SubmitHandshake(submitters, guard))
                .setAllowedOrigins(origins.toArray(String[]::new));
    }
}
