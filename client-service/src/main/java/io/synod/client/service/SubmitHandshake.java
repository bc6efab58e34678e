package io.synod.client.service;

import io.synod.http.Problems;
import io.synod.http.WebSocketGuard;
import io.synod.node.problem.ProblemType;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.http.server.ServerHttpResponse;
import org.springframework.http.server.ServletServerHttpRequest;
import org.springframework.web.socket.WebSocketHandler;
import org.springframework.web.socket.server.HandshakeInterceptor;

/**
 * What a WebSocket that submits values asks for: {@code keys}, which makes {@code KEYS:NUMBER} the idempotency key of each value.
 * What is wrong is answered before the upgrade, as a problem.
 */
final class SubmitHandshake implements HandshakeInterceptor {

    /** The attribute that holds the beginning of the keys, if there are any. */
    static final String KEYS = "synod.keys";

    /** With a colon and any number it is no longer than a key may be. */
    private static final int KEYS_CHARS_MAX = 44;

    private final Submitters submitters;
    private final WebSocketGuard guard;

    SubmitHandshake(Submitters submitters, WebSocketGuard guard) {
        this.submitters = submitters;
        this.guard = guard;
    }

    @Override
    public boolean beforeHandshake(ServerHttpRequest request, ServerHttpResponse response, WebSocketHandler handler,
            Map<String, Object> attributes) throws IOException {
        if (!guard.passes(request, response)) {
            return false;
        }
        if (!(request instanceof ServletServerHttpRequest servlet)) {
            throw new IllegalStateException("the handshake comes from no servlet: " + request.getClass());
        }
        for (Map.Entry<String, String[]> parameter : servlet.getServletRequest().getParameterMap().entrySet()) {
            String wrong = wrong(parameter.getKey(), parameter.getValue());
            if (wrong != null) {
                return guard.refuse(response, Problems.of(HttpStatus.BAD_REQUEST, wrong));
            }
            if (parameter.getKey().equals("keys")) {
                attributes.put(KEYS, parameter.getValue()[0]);
            }
        }
        if (submitters.count() >= Submitters.MAX) {
            return guard.refuse(response, Problems.of(HttpStatus.SERVICE_UNAVAILABLE, ProblemType.OVERLOADED,
                    "there are " + Submitters.MAX + " WebSockets that submit, and no more are taken"));
        }
        return true;
    }

    private static @Nullable String wrong(String name, String[] values) {
        if (values.length != 1) {
            return name + " is given " + values.length + " times; once is enough";
        }
        return switch (name) {
            case "ticket" -> null;
            case "keys" -> values[0].matches("[!-~]{1," + KEYS_CHARS_MAX + "}")
                    ? null
                    : "keys must be 1 to " + KEYS_CHARS_MAX + " characters of printable ASCII, without spaces";
            default -> "the parameter '" + name + "' is not known; there are keys and ticket";
        };
    }

    @Override
    public void afterHandshake(ServerHttpRequest request, ServerHttpResponse response, WebSocketHandler handler,
            @Nullable Exception exception) {}
}
