package io.synod.acceptor.service;

import io.synod.http.Problems;
import io.synod.node.acceptor.Rejoins;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/** {@code /actuator/rejoin}: {@code POST} tells the acceptor to rejoin, and {@code GET} tells how it stands ({@link Rejoins}). */
@Endpoint(id = "rejoin")
public final class RejoinEndpoint {

    private final Rejoins rejoins;

    RejoinEndpoint(Rejoins rejoins) {
        this.rejoins = rejoins;
    }

    @ReadOperation
    public WebEndpointResponse<Object> standing() {
        return Problems.answer(rejoins::standing);
    }

    @WriteOperation
    public WebEndpointResponse<Object> rejoin() {
        return Problems.answer(rejoins::rejoin);
    }
}
