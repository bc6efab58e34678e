package io.synod.boot.http;

import io.synod.response.ProblemType;
import java.net.URI;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;

/** Gives the errors of Spring and of the container the form of our problems (RFC 9457). */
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

    /**
     * Makes the problem of an error that the web server has found.
     *
     * @param reason what the server says; null if it says nothing
     */
    static ProblemDetail ofServer(int code, @Nullable String reason) {
        HttpStatus status = Objects.requireNonNullElse(HttpStatus.resolve(code), HttpStatus.INTERNAL_SERVER_ERROR);
        if (status == HttpStatus.INTERNAL_SERVER_ERROR) {
            return of(status, "the service failed; its log has more");
        }
        if (reason != null && !reason.isBlank()) {
            return of(status, reason);
        }
        return of(status, status == HttpStatus.BAD_REQUEST
                ? "the request cannot be read; it must follow RFC 9112, and path and query must be encoded as in"
                        + " RFC 3986, such as from=42%3A7"
                : status.getReasonPhrase());
    }

    /** Whether a problem has a type that we gave it. */
    public static boolean isOurs(ProblemDetail problem) {
        return String.valueOf(problem.getType()).startsWith(ProblemType.PREFIX);
    }

}
