package io.synod.node.access;

import io.synod.cluster.HttpRole;
import io.synod.cluster.HttpStreamCalls;
import io.synod.protocol.entry.ObjectLayout;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What each HTTP call takes where tokens are in force. A call that stands nowhere here takes the most: a read the role reader, anything else
 * the role operator; so a new one is guarded before anybody thinks of it.
 */
public final class HttpRights {

    /** What a load balancer, Prometheus and a browser that shows a page read without a token; below a slash at the end all. */
    private static final List<String> OPEN = List.of("/", "/console/", "/api.html", "/openapi.json",
            "/actuator/health", "/actuator/health/", "/actuator/info", "/actuator/prometheus");

    private static final Set<String> READS = Set.of("GET", "HEAD", "OPTIONS");

    private HttpRights() {}

    /** Returns whether a method changes nothing. */
    public static boolean reads(String method) {
        return READS.contains(method);
    }

    /**
     * Returns the role that a call takes; null for none.
     *
     * @param path without the query, decoded
     * @param names gives the values of the query's parameter "name"; null if it has none
     */
    public static @Nullable HttpRole needed(String method, String path, Supplier<String @Nullable []> names) {
        if (reads(method)) {
            return isOpen(path) ? null : path.equals("/ws/submit") ? HttpRole.SUBMITTER : HttpRole.READER;
        }
        if (method.equals("POST") && (path.equals("/api/values") || path.equals("/api/appends"))) {
            return HttpRole.SUBMITTER;
        }
        if (method.equals("POST") && (path.equals("/api/tickets") || path.equals(HttpStreamCalls.PATH))) {
            return HttpRole.READER;
        }
        // Whoever may submit an object's commands decides its state anyway.
        return method.equals("PUT") && path.startsWith("/api/checkpoints/") && isOfObject(names.get())
                ? HttpRole.SUBMITTER : HttpRole.OPERATOR;
    }

    private static boolean isOfObject(String @Nullable [] names) {
        return names != null && names.length == 1 && names[0].startsWith(ObjectLayout.SNAPSHOTS);
    }

    private static boolean isOpen(String path) {
        return OPEN.stream().anyMatch(open -> open.equals(path)
                || open.length() > 1 && open.endsWith("/") && path.startsWith(open));
    }
}
