package io.synod.http;

import io.synod.node.problem.ProblemException;
import io.synod.node.problem.ProblemType;
import java.net.URI;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;

/** Problem details (RFC 9457) as all services write them. */
public final class Problems {

    private Problems() {}

    /** A problem of a type. */
    public static ProblemDetail of(HttpStatus status, ProblemType type, String detail) {
        return of(status, type.uri(), type.title(), detail);
    }

    /** A problem that only its status tells apart: what HTTP calls the status gives type and title. */
    public static ProblemDetail of(HttpStatus status, String detail) {
        return switch (status) {
            case BAD_REQUEST -> of(status, ProblemType.BAD_REQUEST, detail);
            case NOT_FOUND -> of(status, ProblemType.NOT_FOUND, detail);
            case METHOD_NOT_ALLOWED -> of(status, ProblemType.METHOD_NOT_ALLOWED, detail);
            case NOT_ACCEPTABLE -> of(status, ProblemType.NOT_ACCEPTABLE, detail);
            case PRECONDITION_FAILED -> of(status, ProblemType.PRECONDITION_FAILED, detail);
            case UNSUPPORTED_MEDIA_TYPE -> of(status, ProblemType.UNSUPPORTED_MEDIA_TYPE, detail);
            default -> of(status, URI.create(ProblemType.PREFIX + "http-" + status.value()), status.getReasonPhrase(),
                    detail);
        };
    }

    private static ProblemDetail of(HttpStatus status, URI type, String title, String detail) {
        ProblemDetail problem = ProblemDetail.forStatusAndDetail(status, detail);
        problem.setType(type);
        problem.setTitle(title);
        return problem;
    }

    /** Whether a problem has a type that we gave it. */
    public static boolean isOurs(ProblemDetail problem) {
        return String.valueOf(problem.getType()).startsWith(ProblemType.PREFIX);
    }

    /** The problem that a node refused a call with. */
    public static ProblemDetail of(ProblemException refusal) {
        ProblemDetail problem =
                of(HttpStatus.valueOf(refusal.status()), refusal.type(), String.valueOf(refusal.getMessage()));
        refusal.properties().forEach(problem::setProperty);
        return problem;
    }

    /** A call of an actuator endpoint to the node. */
    @FunctionalInterface
    public interface NodeCall {

        /** Returns the body of the answer; null for none. */
        @Nullable
        Object call() throws InterruptedException;
    }

    /** Answers an operation of an actuator endpoint with what the node returns, or with the problem that the node throws. */
    public static WebEndpointResponse<Object> answer(NodeCall call) {
        ProblemException refusal;
        try {
            Object body = call.call();
            return body == null ? new WebEndpointResponse<>(HttpStatus.NO_CONTENT.value())
                    : new WebEndpointResponse<>(body);
        } catch (ProblemException e) {
            refusal = e;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            refusal = ProblemException.unavailable(ProblemType.UNAVAILABLE, "this service is stopping");
        }
        return new WebEndpointResponse<>(of(refusal), refusal.status(), MediaType.APPLICATION_PROBLEM_JSON);
    }
}
