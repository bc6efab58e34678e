package io.synod.boot.http;

import io.synod.node.http.Call;
import io.synod.node.http.CallServer;
import io.synod.node.http.Exchange;
import io.synod.node.problem.ProblemException;
import io.synod.node.reading.ReadParameters;
import io.synod.response.ProblemType;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.core.Ordered;
import org.springframework.http.HttpHeaders;
import org.springframework.http.server.ServerHttpResponse;
import org.springframework.web.cors.CorsConfiguration;
import org.springframework.web.cors.CorsProcessor;
import org.springframework.web.cors.CorsUtils;
import org.springframework.web.cors.DefaultCorsProcessor;
import org.springframework.web.filter.ServerHttpObservationFilter;
import org.springframework.web.util.DisconnectedClientHelper;

/**
 * Gives every request of a service to its {@link CallServer}. Only what that server passes on reaches Spring's
 * dispatcher, which would take most of the processor time of a submitted value. Thread-safe.
 */
public final class CallFilter implements Filter {

    private static final int ORDER = Ordered.HIGHEST_PRECEDENCE + 100;

    private final CallServer server;
    private final ExposedEndpoints endpoints;
    private final @Nullable CorsConfiguration allowed;
    private final CorsProcessor cors = new DefaultCorsProcessor() {
        @Override
        protected void rejectRequest(ServerHttpResponse response) {
            // The server answers with a problem, where Spring would write a few words of plain text.
        }
    };

    /** @param origins the other origins whose pages may call what is below {@code /api} */
    public CallFilter(CallServer server, List<String> origins, ExposedEndpoints endpoints) {
        this.server = server;
        this.endpoints = endpoints;
        this.allowed = origins.isEmpty() ? null : allowing(origins);
    }

    /** A request is judged once, when it comes, and not again when the container forwards it. */
    FilterRegistrationBean<CallFilter> registration() {
        FilterRegistrationBean<CallFilter> registration = new FilterRegistrationBean<>(this);
        registration.setOrder(ORDER);
        registration.setDispatcherTypes(DispatcherType.REQUEST);
        return registration;
    }

    private static CorsConfiguration allowing(List<String> origins) {
        CorsConfiguration allowed = new CorsConfiguration().applyPermitDefaultValues();
        allowed.setAllowedOrigins(origins);
        allowed.setAllowedMethods(List.of("GET", "HEAD", "POST"));
        allowed.setExposedHeaders(List.of("WWW-Authenticate", "Retry-After", ReadParameters.COMPLETE_HEADER,
                "Synod-Instance", "Synod-Log", "ETag"));
        return allowed;
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain) throws IOException {
        HttpServletRequest http = (HttpServletRequest) request;
        ServletExchange exchange = new ServletExchange(http, (HttpServletResponse) response, chain, this);
        ServerHttpObservationFilter.findObservationContext(http).ifPresent(observed -> {
            Call call = server.answering(exchange);
            if (call != null) {
                observed.setPathPattern(endpoints.servedPath(call.path()).replace("...}", "}"));
            }
        });
        try {
            server.serve(exchange);
        } catch (IOException e) {
            // Tomcat logs any other failure, and closes the connection so that the response does not seem whole.
            if (!DisconnectedClientHelper.isClientDisconnectedException(e)) {
                throw e;
            }
        }
    }

    /** Returns the path under which the table of calls knows a requested path. */
    String tablePath(String requested) {
        return endpoints.tablePath(requested);
    }

    /** Does what {@link Exchange#answersPreflight} says. */
    boolean answersPreflight(String path, HttpServletRequest request, HttpServletResponse response) throws IOException {
        boolean ofApi = path.startsWith("/api/");
        CorsConfiguration rules = ofApi ? allowed : endpoints.cors(path);
        if (rules == null) {
            return false;
        }
        if (!cors.processRequest(rules, request, response)) {
            throw new ProblemException(HttpServletResponse.SC_FORBIDDEN, ProblemType.FOREIGN_ORIGIN,
                    "pages of " + request.getHeader(HttpHeaders.ORIGIN) + " may not do this here;"
                            + (ofApi ? " paxos.learner.allowed-origins allows GET and POST to an origin"
                                    : " management.endpoints.web.cors says what is allowed"));
        }
        return CorsUtils.isPreFlightRequest(request);
    }
}
