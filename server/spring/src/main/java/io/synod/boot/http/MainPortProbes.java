package io.synod.boot.http;

import io.synod.answer.ProblemType;
import io.synod.node.http.Call;
import io.synod.node.http.Handler;
import io.synod.node.http.Request;
import io.synod.node.problem.ProblemException;
import io.synod.node.schema.RecordJson;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.Map;
import java.util.Set;
import org.springframework.boot.health.actuate.endpoint.HealthDescriptor;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.contributor.Status;

/**
 * Answers the groups of health, without details, at the main port of a service that has a management port. Commands and
 * other nodes know only the main port. Thread-safe.
 */
record MainPortProbes(HealthEndpoint health) implements Handler {

    private static final Set<String> GROUPS = Set.of("liveness", "readiness", "member");

    @Override
    public void answer(Request request) throws IOException {
        String name = request.text("group");
        HealthDescriptor group = GROUPS.contains(name) ? health.healthForPath(name) : null;
        if (group == null) {
            throw ProblemException.notFound(ProblemType.NOT_FOUND,
                    "the groups of health are liveness, readiness and member");
        }
        Status status = group.getStatus();
        boolean isDown = status.equals(Status.DOWN) || status.equals(Status.OUT_OF_SERVICE);
        byte[] json = RecordJson.bytes(Map.of("status", status.getCode()));
        request.begin(isDown ? HttpURLConnection.HTTP_UNAVAILABLE : HttpURLConnection.HTTP_OK, Call.JSON, json.length)
                .write(json);
    }
}
