package io.synod.boot.endpoint;

import io.synod.node.api.NodeApi;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;

/** Says what a node knows. Thread-safe. */
@Endpoint(id = "paxos")
public record PaxosEndpoint(LocalCalls calls) {

    @ReadOperation
    public @Nullable Object paxos() {
        return calls.call(NodeApi.PAXOS).getBody();
    }
}
