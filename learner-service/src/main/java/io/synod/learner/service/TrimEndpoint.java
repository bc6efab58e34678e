package io.synod.learner.service;

import io.synod.http.AuditLog;
import io.synod.http.Problems;
import io.synod.node.learner.Trims;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/** {@code POST /actuator/trim} with {@code {"instance": N}}, and perhaps {@code "exclude": "L,M"} ({@link Trims}). */
@Endpoint(id = "trim")
public final class TrimEndpoint {

    private final Trims trims;

    TrimEndpoint(Trims trims) {
        this.trims = trims;
    }

    @WriteOperation
    public WebEndpointResponse<Object> trim(String instance, @Nullable String exclude) {
        return Problems.answer(() -> trims.trim(instance, exclude, AuditLog::what));
    }
}
