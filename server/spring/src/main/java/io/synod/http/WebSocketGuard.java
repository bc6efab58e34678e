package io.synod.http;

import io.synod.node.problem.ProblemType;
import java.io.IOException;
import java.util.Set;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.http.server.ServerHttpResponse;
import org.springframework.web.util.WebUtils;

/**
 * Answers requests that open no WebSocket, before the upgrade, by a problem (RFC 9457): 405 and 400 where none is asked for, 403 for a
 * page of a foreign origin. Programs that send no origin always may. Thread-safe.
 */
public final class WebSocketGuard {

    private final Set<String> allowedOrigins;
    private final ProblemJson problems;
    private final String instead;
    private final String action;

    /**
     * @param allowedOrigins the web origins, beside the service's own, whose pages may open it
     * @param instead what does the like without a WebSocket, such as {@code GET /api/values reads the log}
     * @param action what it is for, such as {@code subscribe}
     */
    public WebSocketGuard(Set<String> allowedOrigins, ProblemJson problems, String instead, String action) {
        this.allowedOrigins = allowedOrigins;
        this.problems = problems;
        this.instead = instead;
        this.action = action;
    }

    /** Returns whether a request may open a WebSocket; one that may not is answered. */
    public boolean passes(ServerHttpRequest request, ServerHttpResponse response) throws IOException {
        if (!request.getMethod().equals(HttpMethod.GET)) {
            response.getHeaders().setAllow(Set.of(HttpMethod.GET));
            return refuse(response, Problems.of(HttpStatus.METHOD_NOT_ALLOWED, "there is no " + request.getMethod()
                    + " of " + request.getURI().getPath() + " here; use GET"));
        }
        if (!"websocket".equalsIgnoreCase(request.getHeaders().getUpgrade())) {
            return refuse(response, Problems.of(HttpStatus.BAD_REQUEST, "Upgrade is '"
                    + request.getHeaders().getUpgrade() + "'; must be websocket. " + instead + " without one"));
        }
        String origin = request.getHeaders().getOrigin();
        if (origin != null && !allowedOrigins.contains(origin) && !WebUtils.isSameOrigin(request)) {
            return refuse(response, Problems.of(HttpStatus.FORBIDDEN, ProblemType.FOREIGN_ORIGIN, "pages of " + origin
                    + " may not " + action + " here; paxos.learner.allowed-origins allows them"));
        }
        return true;
    }

    /** Answers by a problem; returns false, as a handshake that was refused does. */
    public boolean refuse(ServerHttpResponse response, ProblemDetail problem) throws IOException {
        response.setStatusCode(HttpStatus.valueOf(problem.getStatus()));
        response.getHeaders().setContentType(MediaType.APPLICATION_PROBLEM_JSON);
        response.getBody().write(problems.write(problem));
        return false;
    }
}
