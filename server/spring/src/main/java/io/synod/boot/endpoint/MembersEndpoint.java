package io.synod.boot.endpoint;

import io.synod.node.api.OperatorApi;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/** Lists and changes the members, at a proposer. Thread-safe. */
@Endpoint(id = "members")
public record MembersEndpoint(LocalCalls calls) {

    @ReadOperation
    public WebEndpointResponse<Object> members() {
        return calls.call(OperatorApi.MEMBERS);
    }

    @WriteOperation
    public WebEndpointResponse<Object> change(@Nullable String put, @Nullable String remove, @Nullable Integer phase1,
            @Nullable Integer phase2, @Nullable Integer level) {
        return calls.call(OperatorApi.CHANGE_MEMBERS, put, remove, phase1, phase2, level);
    }
}
