package io.synod.http;

import io.synod.node.http.Call;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.autoconfigure.endpoint.PropertiesEndpointAccessResolver;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.IncludeExcludeEndpointFilter;
import org.springframework.boot.actuate.autoconfigure.endpoint.web.CorsEndpointProperties;
import org.springframework.boot.actuate.autoconfigure.endpoint.web.WebEndpointProperties;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.web.ExposableWebEndpoint;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.web.cors.CorsConfiguration;

/**
 * Applies Spring Boot's properties of management endpoints to Synod's calls below {@code /actuator}. Spring never sees
 * those calls, but an operator hides, restricts and moves them as any other endpoint. Immutable.
 */
final class EndpointSettings {

    private static final String WEB = "management.endpoints.web";
    private static final List<String> IDS = List.of("paxos", "rejoin", "members", "trim", "backup", "continue");
    /** No entry of the table has a path that begins with this prefix. */
    private static final String VACATED = "/vacated";

    private record Endpoint(String tablePath, String servedPath, Access access) {}

    private final List<Endpoint> endpoints = new ArrayList<>();
    private final @Nullable CorsConfiguration cors;

    EndpointSettings(Environment environment) {
        Binder binder = Binder.get(environment);
        WebEndpointProperties web = binder.bindOrCreate(WEB, WebEndpointProperties.class);
        var exposure = new IncludeExcludeEndpointFilter<>(ExposableWebEndpoint.class, environment, WEB + ".exposure");
        var access = new PropertiesEndpointAccessResolver(environment);
        for (String name : IDS) {
            EndpointId id = EndpointId.of(name);
            String mapped = Objects.requireNonNullElse(web.getPathMapping().get(name), name).replaceAll("^/|/$", "");
            endpoints.add(new Endpoint("/actuator/" + name, web.getBasePath() + "/" + mapped,
                    exposure.match(id) ? access.accessFor(id, Access.UNRESTRICTED) : Access.NONE));
        }
        cors = binder.bindOrCreate(WEB + ".cors", CorsEndpointProperties.class).toCorsConfiguration();
    }

    /** Returns whether the operator lets this service answer the call. */
    boolean permits(Call call) {
        Endpoint endpoint = endpointAt(call.path());
        return endpoint == null || endpoint.access() == Access.UNRESTRICTED
                || (endpoint.access() == Access.READ_ONLY && Call.reads(call.method()));
    }

    /** Returns the path under which the table of calls knows a requested path. */
    String tablePath(String requested) {
        for (Endpoint endpoint : endpoints) {
            if (isWithin(requested, endpoint.servedPath())) {
                return endpoint.tablePath() + requested.substring(endpoint.servedPath().length());
            }
        }
        return endpointAt(requested) == null ? requested : VACATED + requested;
    }

    /** Returns which pages of other origins may call a path of the table, or null if these properties name none. */
    @Nullable
    CorsConfiguration cors(String tablePath) {
        return endpointAt(tablePath) == null ? null : cors;
    }

    private @Nullable Endpoint endpointAt(String tablePath) {
        for (Endpoint endpoint : endpoints) {
            if (isWithin(tablePath, endpoint.tablePath())) {
                return endpoint;
            }
        }
        return null;
    }

    private static boolean isWithin(String path, String root) {
        return path.startsWith(root) && (path.length() == root.length() || path.charAt(root.length()) == '/');
    }
}
