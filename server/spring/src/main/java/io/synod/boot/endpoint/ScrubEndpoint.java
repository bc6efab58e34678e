package io.synod.boot.endpoint;

import io.synod.node.api.RepairApi;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/** Has a learner check its store. Thread-safe. */
@Endpoint(id = "scrub")
public record ScrubEndpoint(LocalCalls calls) {

    @WriteOperation
    public WebEndpointResponse<Object> scrub() {
        return calls.call(RepairApi.SCRUB);
    }
}
