package io.synod.node.api;

import io.synod.node.ServerNode;
import io.synod.node.http.Binding;
import io.synod.node.http.Call;
import io.synod.node.http.Request;
import io.synod.node.problem.ProblemException;
import io.synod.node.report.NodeProblems;
import io.synod.node.schema.RecordJson;
import io.synod.response.Health;
import io.synod.response.ProblemType;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.List;

/**
 * Answers the probes of health for a node with a learner that runs without Spring Boot, by the rules of a service's
 * health groups. Anyone may ask, so the reasons stay in {@code /actuator/paxos} and in the log. Thread-safe.
 */
public final class HealthProbes {

    private HealthProbes() {}

    /** Returns the handlers of {@link NodeApi#HEALTH} and {@link NodeApi#HEALTH_GROUP}. */
    public static List<Binding> of(ServerNode node) {
        return List.of(new Binding(NodeApi.HEALTH, request -> answer(node, "readiness", request)),
                new Binding(NodeApi.HEALTH_GROUP, request -> answer(node, request.text("group"), request)));
    }

    private static void answer(ServerNode node, String group, Request request) throws IOException {
        boolean isUp = switch (group) {
            case "liveness" -> NodeProblems.ofLiveness(node).isEmpty();
            case "readiness" -> NodeProblems.ofReadiness(node).isEmpty();
            case "member" -> NodeProblems.ofMember(node).isEmpty() && node.views().shortcomings().isEmpty();
            default -> throw ProblemException.notFound(ProblemType.NOT_FOUND,
                    "the groups of health are liveness, readiness and member");
        };
        write(isUp ? "UP" : group.equals("liveness") ? "DOWN" : "OUT_OF_SERVICE", isUp, request);
    }

    /** Answers a probe with the status of its group of health. */
    public static void write(String status, boolean isUp, Request request) throws IOException {
        // A probe gets its status whatever it accepts.
        byte[] json = RecordJson.bytes(new Health(status, null, null));
        request.begin(isUp ? HttpURLConnection.HTTP_OK : HttpURLConnection.HTTP_UNAVAILABLE, Call.JSON, json.length)
                .write(json);
    }
}
