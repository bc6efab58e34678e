package io.synod.proposer.service;

import io.synod.http.AuditLog;
import io.synod.http.Problems;
import io.synod.node.proposer.MemberCalls;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/** {@code /actuator/members}: {@code GET} tells who belongs to the cluster, and {@code POST} changes that ({@link MemberCalls}). */
@Endpoint(id = "members")
public final class MembersEndpoint {

    private final MemberCalls calls;

    MembersEndpoint(MemberCalls calls) {
        this.calls = calls;
    }

    @ReadOperation
    public WebEndpointResponse<Object> members() {
        return Problems.answer(calls::members);
    }

    @WriteOperation
    public WebEndpointResponse<Object> change(@Nullable String put, @Nullable String remove, @Nullable Integer phase1,
            @Nullable Integer phase2, @Nullable Integer level) {
        return Problems.answer(() -> calls.change(put, remove, phase1, phase2, level, AuditLog::what));
    }
}
