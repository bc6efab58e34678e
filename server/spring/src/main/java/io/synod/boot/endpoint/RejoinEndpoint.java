package io.synod.boot.endpoint;

import io.synod.node.api.OperatorApi;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/** Says whether an acceptor votes, and has it rejoin. Thread-safe. */
@Endpoint(id = "rejoin")
public record RejoinEndpoint(LocalCalls calls) {

    @ReadOperation
    public WebEndpointResponse<Object> standing() {
        return calls.call(OperatorApi.STANDING);
    }

    @WriteOperation
    public WebEndpointResponse<Object> rejoin() {
        return calls.call(OperatorApi.REJOIN);
    }
}
