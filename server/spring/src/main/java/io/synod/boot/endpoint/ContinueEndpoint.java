package io.synod.boot.endpoint;

import io.synod.node.api.OperatorApi;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/** Takes one step into a new log. Thread-safe. */
@Endpoint(id = "continue")
public record ContinueEndpoint(LocalCalls calls) {

    @WriteOperation
    public WebEndpointResponse<Object> step(String step, String continues, String members, int phase1, int phase2,
            String learner, @Nullable Long bytes) {
        return calls.call(OperatorApi.CONTINUE, step, continues, members, phase1, phase2, learner, bytes);
    }
}
