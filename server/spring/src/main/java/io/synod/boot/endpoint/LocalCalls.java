package io.synod.boot.endpoint;

import io.synod.node.http.Binding;
import io.synod.node.http.Call;
import io.synod.node.http.CallServer;
import io.synod.node.http.CallTable;
import io.synod.node.http.Guard;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs the table's handlers for operations that come over JMX. It asks for no token, since JMX authenticates its own
 * callers, and it writes the audit log as HTTP does. Thread-safe.
 */
public final class LocalCalls {

    private final List<Binding> bindings;
    private final CallServer server;

    /** @param bindings all handlers of this service */
    public LocalCalls(CallTable table, List<Binding> bindings) {
        this.bindings = List.copyOf(bindings);
        this.server = new CallServer(table, Guard.ofService(null, null, List.of(), List.of()), bindings);
    }

    /** Returns all handlers of this service, whatever the operator has restricted. */
    public List<Binding> bindings() {
        return bindings;
    }

    /**
     * Makes a call, and returns its status and its response or problem.
     *
     * @param arguments the members of the body, in the order of the entry's parameters; null for one that is absent
     */
    WebEndpointResponse<Object> call(Call call, @Nullable Object... arguments) {
        Map<String, Object> members = new LinkedHashMap<>();
        for (int i = 0; i < arguments.length; i++) {
            Object argument = arguments[i];
            if (argument != null) {
                members.put(call.parameters().get(i).name(), argument);
            }
        }
        return serve(
                new LocalExchange(call.method(), call.path(), "", JsonMapper.shared().writeValueAsBytes(members)));
    }

    /** @param query encoded, without the question mark */
    WebEndpointResponse<Object> get(String path, String query) {
        return serve(new LocalExchange("GET", path, query, new byte[0]));
    }

    private WebEndpointResponse<Object> serve(LocalExchange exchange) {
        try {
            server.serve(exchange);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        byte[] answer = exchange.answer();
        String type = exchange.header("Content-Type");
        if (type == null) {
            return new WebEndpointResponse<>(exchange.status());
        }
        return new WebEndpointResponse<>(
                type.endsWith("json") ? JsonMapper.shared().readValue(answer, Object.class) : answer,
                exchange.status());
    }
}
