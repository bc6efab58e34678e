package io.synod.boot.http;

import io.synod.node.http.Binding;
import io.synod.node.http.Call;
import io.synod.node.http.Request;
import io.synod.node.sharing.Share;
import jakarta.websocket.Session;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.http.server.ServerHttpResponse;
import org.springframework.web.socket.WebSocketHandler;
import org.springframework.web.socket.WebSocketSession;
import org.springframework.web.socket.adapter.NativeWebSocketSession;
import org.springframework.web.socket.config.annotation.WebSocketHandlerRegistry;
import org.springframework.web.socket.server.HandshakeInterceptor;

/**
 * Opens Spring's WebSockets for calls of the table. The call's handler judges the request, and what the handler has
 * read becomes the attributes of the WebSocket's session. Thread-safe.
 */
public final class Handshakes implements HandshakeInterceptor {

    private static final String SHARE = "synod.share";
    private static final ScopedValue<Map<String, Object>> ADMITTED = ScopedValue.newInstance();

    private Handshakes() {}

    /** Registers a WebSocket at the path of its call. */
    public static void register(WebSocketHandlerRegistry registry, Call call, WebSocketHandler handler) {
        // The guard has checked the origin.
        registry.addHandler(new HoldingHandler(handler), call.path()).addInterceptors(new Handshakes())
                .setAllowedOrigins("*");
    }

    /**
     * Makes the handler of a call that is {@linkplain #register registered}.
     *
     * @param admission returns the attributes of the session, or refuses the request with a ProblemException
     */
    public static Binding bind(Call call, Function<Request, Map<String, Object>> admission) {
        return new Binding(call, request -> {
            Map<String, Object> attributes = new HashMap<>(admission.apply(request));
            attributes.put(SHARE, request.share());
            attributes.put(HoldingHandler.HOLDS, request.holds());
            var _ = ScopedValue.where(ADMITTED, attributes).call(() -> {
                request.passOn();
                return true;
            });
        });
    }

    /** Returns the share of the caller who opened a WebSocket. */
    public static Share shareOf(WebSocketSession socket) {
        return (Share) Objects.requireNonNull(socket.getAttributes().get(SHARE));
    }

    @Override
    public boolean beforeHandshake(ServerHttpRequest request, ServerHttpResponse response, WebSocketHandler handler,
            Map<String, Object> attributes) {
        attributes.putAll(ADMITTED.get());
        return true;
    }

    @Override
    public void afterHandshake(ServerHttpRequest request, ServerHttpResponse response, WebSocketHandler handler,
            @Nullable Exception exception) {}

    /** Returns the container's own session, which has the settings that Spring does not offer. */
    public static Session sessionOf(WebSocketSession socket) {
        return Objects.requireNonNull(((NativeWebSocketSession) socket).getNativeSession(Session.class));
    }
}
