package io.synod.learner.service;

import io.synod.http.ProblemJson;
import io.synod.http.Problems;
import io.synod.http.WebSocketGuard;
import io.synod.node.problem.ProblemException;
import io.synod.node.reading.Subscribers;
import io.synod.node.reading.Subscription;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.http.server.ServerHttpResponse;
import org.springframework.http.server.ServletServerHttpRequest;
import org.springframework.web.socket.WebSocketHandler;
import org.springframework.web.socket.server.HandshakeInterceptor;

/**
 * What a WebSocket asks for. {@code from} is where to begin: an instance, a position, {@code earliest} or {@code latest},
 * which is the default; {@code client} is a session whose values are wanted; {@code log} the log that the position is
 * one of. What is wrong with them is answered before the upgrade, as a problem: 400, 403 for a page of a foreign origin, 409 for
 * another log, 503 where there is no place for another subscriber.
 */
final class ValuesHandshake implements HandshakeInterceptor {

    /** The attribute that holds the {@link Subscription}. */
    static final String SUBSCRIPTION = "synod.subscription";

    private final Subscribers subscribers;
    private final WebSocketGuard guard;

    /** @param allowedOrigins the web origins, beside this learner's own, whose pages may subscribe */
    ValuesHandshake(Subscribers subscribers, Set<String> allowedOrigins, ProblemJson problems) {
        this.subscribers = subscribers;
        this.guard = new WebSocketGuard(allowedOrigins, problems, "GET /api/values reads the log", "subscribe");
    }

    @Override
    public boolean beforeHandshake(
            ServerHttpRequest request,
            ServerHttpResponse response,
            WebSocketHandler handler,
            Map<String, Object> attributes)
            throws IOException {
        if (!(request instanceof ServletServerHttpRequest servlet)) {
            throw new IllegalStateException("the handshake comes from no servlet: " + request.getClass());
        }
        if (!guard.passes(request, response)) {
            return false;
        }
        try {
            attributes.put(SUBSCRIPTION, subscribers.admit(servlet.getServletRequest().getParameterMap()));
            return true;
        } catch (ProblemException e) {
            return guard.refuse(response, Problems.of(e));
        }
    }

    @Override
    public void afterHandshake(
            ServerHttpRequest request,
            ServerHttpResponse response,
            WebSocketHandler handler,
            @Nullable Exception exception) {}
}
