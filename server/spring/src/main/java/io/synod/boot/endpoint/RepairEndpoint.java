package io.synod.boot.endpoint;

import io.synod.node.api.RepairApi;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/** Takes one step of filling a learner's log from a copy. Thread-safe. */
@Endpoint(id = "repair")
public record RepairEndpoint(LocalCalls calls) {

    @WriteOperation
    public WebEndpointResponse<Object> repair(String step, String repair, @Nullable String store,
            @Nullable String fingerprint, @Nullable Long bytes) {
        return calls.call(RepairApi.REPAIR, step, repair, store, fingerprint, bytes);
    }
}
