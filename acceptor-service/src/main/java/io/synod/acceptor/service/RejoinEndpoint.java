package io.synod.acceptor.service;

import io.synod.acceptor.Acceptor;
import io.synod.acceptor.AcceptorView;
import io.synod.acceptor.RejoinView;
import io.synod.acceptor.Remedy;
import io.synod.http.ProblemType;
import io.synod.http.Problems;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.runtime.EventLoop;
import io.synod.runtime.LoopUnavailableException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;
import org.springframework.util.MimeType;

/**
 * {@code POST /actuator/rejoin}: tells an acceptor that lost what it knew to come back, by a change of members that the leader makes (rule S10); it answers at once, and
 * {@code GET} tells how it stands. 409 with the reason where the acceptor is not out, or cannot rejoin.
 */
@Endpoint(id = "rejoin")
public final class RejoinEndpoint {

    private static final long ANSWER_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);
    private static final MimeType PROBLEM = MediaType.APPLICATION_PROBLEM_JSON;

    /**
     * How the acceptor stands.
     *
     * @param acceptor its id
     * @param status whether it votes; {@code REJOINING} until the change of members is complete
     * @param reason in words: what it waits for, or why it stays out
     * @param storageId names this incarnation of its store
     * @param waitsFor always empty, since it asks no other acceptor; there for programs that read it
     * @param missing while the change is not complete: the first instance that it has not trimmed; otherwise 0
     * @param last then the last instance that the members before it decided; otherwise 0
     */
    public record Standing(int acceptor, AcceptorBeacon.Status status, String reason, String storageId,
            List<Integer> waitsFor, long missing, long last) {}

    private record Answer(@Nullable String obstacle, Standing standing, Remedy remedy) {}

    private final EventLoop loop;
    private final Acceptor acceptor;

    RejoinEndpoint(EventLoop loop, Acceptor acceptor) {
        this.loop = loop;
        this.acceptor = acceptor;
    }

    /** Tells how the acceptor stands. */
    @ReadOperation
    public WebEndpointResponse<Object> standing() {
        return answer(false);
    }

    /** Tells the acceptor to rejoin; where it does so already, nothing changes. */
    @WriteOperation
    public WebEndpointResponse<Object> rejoin() {
        return answer(true);
    }

    private WebEndpointResponse<Object> answer(boolean rejoin) {
        try {
            Answer answer = loop.call((nowNanos, effects) -> {
                String obstacle = rejoin ? acceptor.rejoin(nowNanos, effects) : null;
                AcceptorView view = acceptor.view(nowNanos);
                return new Answer(obstacle, standing(view), view.rejoin().remedy());
            }, ANSWER_NANOS_MAX);
            return answer.obstacle() == null
                    ? new WebEndpointResponse<>(answer.standing())
                    : refused(answer.obstacle(), answer.standing(), answer.remedy());
        } catch (LoopUnavailableException e) {
            return problem(HttpStatus.SERVICE_UNAVAILABLE, ProblemType.UNAVAILABLE,
                    String.valueOf(e.getMessage()), Map.of());
        }
    }

    private static Standing standing(AcceptorView view) {
        RejoinView rejoin = view.rejoin();
        AcceptorBeacon.Status status =
                rejoin.stage() == RejoinView.Stage.ADMITTED ? AcceptorBeacon.Status.REJOINING : view.status();
        return new Standing(view.id(), status, AcceptorProbe.reason(view), view.storageId().toString(), List.of(),
                rejoin.missing(), rejoin.last());
    }

    private static WebEndpointResponse<Object> refused(String obstacle, Standing standing, Remedy remedy) {
        return problem(HttpStatus.CONFLICT, ProblemType.CANNOT_REJOIN,
                "acceptor " + standing.acceptor() + " cannot rejoin: " + obstacle,
                Map.of("acceptorStatus", standing.status(), "remedy", remedy));
    }

    private static WebEndpointResponse<Object> problem(HttpStatus status, ProblemType type, String detail,
            Map<String, Object> properties) {
        ProblemDetail body = Problems.of(status, type, detail);
        properties.forEach(body::setProperty);
        return new WebEndpointResponse<>(body, status.value(), PROBLEM);
    }
}
