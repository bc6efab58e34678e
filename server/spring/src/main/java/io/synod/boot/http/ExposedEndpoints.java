package io.synod.boot.http;

import io.synod.node.api.ErasureApi;
import io.synod.node.api.OperatorApi;
import io.synod.node.api.RetentionApi;
import io.synod.node.http.Binding;
import io.synod.node.http.Call;
import io.synod.node.problem.ProblemException;
import io.synod.response.ProblemType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.web.ExposableWebEndpoint;
import org.springframework.web.cors.CorsConfiguration;

/**
 * Says which of Synod's endpoints Spring Boot exposes over HTTP, where, and with which operations. The filter answers
 * those requests by the table, because Spring's dispatcher would read parameters in another way than an embedded member
 * does. Immutable.
 */
public final class ExposedEndpoints {

    /** Exposes nothing, for a filter that serves only other calls. */
    public static final ExposedEndpoints NONE = new ExposedEndpoints(List.of(), "", null);

    static final String BASE = "/actuator/";

    private static final List<String> ROOTS = List.of(BASE + "paxos", BASE + "rejoin", BASE + "members", BASE + "trim",
            BASE + "backup", BASE + "continue", BASE + "scrub", BASE + "repair");
    /** No entry of the table has a path that begins with this prefix. */
    private static final String VACATED = "/vacated";

    /**
     * These calls have no endpoint of their own, and are restricted with another call. An erasure and a change of
     * retention drop values too, and an upload of a backup is a step into a new log.
     */
    private static final Map<Call, Call> RESTRICTED_WITH = Map.of(ErasureApi.ERASE, OperatorApi.TRIM, RetentionApi.SET,
            OperatorApi.TRIM, OperatorApi.RESTORE, OperatorApi.CONTINUE);

    /** These calls say why they are forbidden. After status 404, the clients of every release try the next learner. */
    private static final Map<Call, String> REFUSALS =
            Map.of(ErasureApi.ERASE, ErasureApi.FORBIDDEN_DETAIL, RetentionApi.SET, RetentionApi.FORBIDDEN_DETAIL);

    private record Exposed(String path, boolean writes) {}

    /** The endpoints, by the paths that they have in the table. */
    private final Map<String, Exposed> exposed = new HashMap<>();
    private final @Nullable CorsConfiguration cors;

    /**
     * @param discovered all endpoints that Spring Boot exposes, with the operations that it permits
     * @param basePath the value of {@code management.endpoints.web.base-path}, without a slash at its end
     * @param cors which pages of other origins may call the endpoints; null for none
     */
    ExposedEndpoints(Collection<ExposableWebEndpoint> discovered, String basePath, @Nullable CorsConfiguration cors) {
        for (ExposableWebEndpoint endpoint : discovered) {
            String root = BASE + endpoint.getEndpointId();
            if (ROOTS.contains(root)) {
                exposed.put(root, new Exposed(basePath + "/" + endpoint.getRootPath().replaceAll("^/|/$", ""),
                        endpoint.getOperations().stream().anyMatch(one -> one.getType() != OperationType.READ)));
            }
        }
        this.cors = cors;
    }

    /** Returns the handlers of the calls that the operator permits, and a refusal in place of a forbidden erasure. */
    List<Binding> restrict(List<Binding> bindings) {
        List<Binding> restricted = new ArrayList<>();
        for (Binding binding : bindings) {
            String refusal = REFUSALS.get(binding.call());
            if (permits(binding.call())) {
                restricted.add(binding);
            } else if (refusal != null) {
                restricted.add(new Binding(binding.call(), _ -> {
                    throw ProblemException.notFound(ProblemType.NOT_FOUND, refusal);
                }));
            }
        }
        return restricted;
    }

    /** Returns whether the operator lets this service answer the call. */
    boolean permits(Call call) {
        String root = rootOf(RESTRICTED_WITH.getOrDefault(call, call).path());
        if (root == null) {
            return true;
        }
        Exposed endpoint = exposed.get(root);
        return endpoint != null && (endpoint.writes() || Call.reads(call.method()));
    }

    /** Returns the path under which the table of calls knows a requested path. */
    String tablePath(String requested) {
        for (Map.Entry<String, Exposed> endpoint : exposed.entrySet()) {
            String served = endpoint.getValue().path();
            if (isWithin(requested, served)) {
                return endpoint.getKey() + requested.substring(served.length());
            }
        }
        String root = rootOf(requested);
        return root != null && exposed.containsKey(root) ? VACATED + requested : requested;
    }

    /** Returns the path at which callers find a path of the table. */
    String servedPath(String tablePath) {
        String root = rootOf(tablePath);
        Exposed endpoint = exposed.get(root);
        return root == null || endpoint == null ? tablePath : endpoint.path() + tablePath.substring(root.length());
    }

    /** Returns which pages of other origins may call a path of the table, or null if the operator has named none. */
    @Nullable
    CorsConfiguration cors(String tablePath) {
        return rootOf(tablePath) == null ? null : cors;
    }

    private static @Nullable String rootOf(String tablePath) {
        return ROOTS.stream().filter(root -> isWithin(tablePath, root)).findFirst().orElse(null);
    }

    private static boolean isWithin(String path, String root) {
        return path.startsWith(root) && (path.length() == root.length() || path.charAt(root.length()) == '/');
    }
}
