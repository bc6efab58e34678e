package io.synod.boot.http;

import io.synod.node.api.HealthProbes;
import io.synod.node.http.Handler;
import io.synod.node.http.Request;
import io.synod.node.problem.ProblemException;
import io.synod.response.ProblemType;
import java.io.IOException;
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
    public void respond(Request request) throws IOException {
        String name = request.text("group");
        HealthDescriptor group = GROUPS.contains(name) ? health.healthForPath(name) : null;
        if (group == null) {
            throw ProblemException.notFound(ProblemType.NOT_FOUND,
                    "the groups of health are liveness, readiness and member");
        }
        Status status = group.getStatus();
        boolean isDown = status.equals(Status.DOWN) || status.equals(Status.OUT_OF_SERVICE);
        HealthProbes.write(status.getCode(), !isDown, request);
    }
}
