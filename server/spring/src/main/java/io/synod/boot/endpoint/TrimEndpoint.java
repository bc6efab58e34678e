package io.synod.boot.endpoint;

import io.synod.node.api.OperatorApi;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/** Has acceptors forget what learners hold. Thread-safe. */
@Endpoint(id = "trim")
public record TrimEndpoint(LocalCalls calls) {

    @WriteOperation
    public WebEndpointResponse<Object> trim(String instance, @Nullable String exclude) {
        return calls.call(OperatorApi.TRIM, instance, exclude);
    }
}
