package io.synod.internal.read.learner;

import io.synod.internal.read.learner.LearnerFault.Kind;
import io.synod.response.Problem;
import io.synod.response.ProblemType;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Says why a learner refuses a call, or why a connection to it has ended or was not made. It has no stack trace,
 * because it is an answer and not a fault.
 */
public final class LearnerException extends IOException {

    /** Stands for the close code of a connection that broke without one. */
    public static final int BROKEN = 1_006;

    private static final long serialVersionUID = 1L;

    private final int code;
    private final @Nullable String problemType;

    /** @param code the status of HTTP, the close code of a WebSocket, or {@link #BROKEN} */
    public LearnerException(int code, String reason) {
        this(code, reason, null);
    }

    /** @param problemType the URI of the problem; null if the answer names none */
    public LearnerException(int code, String reason, @Nullable String problemType) {
        super(reason);
        this.code = code;
        this.problemType = problemType;
    }

    /** Returns the exception for a learner that cannot be reached, or has said nothing. */
    public static LearnerException broken(String reason) {
        return new LearnerException(BROKEN, reason);
    }

    public Kind kind() {
        return switch (code) {
            case 400 -> Kind.WRONG_REQUEST;
            case 401 -> Kind.NO_TOKEN;
            case 403 -> Kind.FORBIDDEN;
            case 404 -> Kind.UNSUPPORTED;
            case 409, 4_409 -> is(ProblemType.FENCED) ? Kind.FENCED : Kind.CONFLICT;
            case 410, 4_410 -> Kind.GONE;
            case 429 -> Kind.BUSY;
            case 500, 4_500 -> reason().contains(Problem.LOST) ? Kind.LOST : Kind.DAMAGED;
            case 503 -> Kind.UNAVAILABLE;
            case 1_013 -> Kind.PAUSED;
            case 4_412 -> Kind.FENCED;
            default -> Kind.OTHER;
        };
    }

    public LearnerFault fault() {
        return new LearnerFault(kind(), reason());
    }

    public boolean isLoss() {
        return kind() == Kind.LOST;
    }

    public boolean is(ProblemType type) {
        return type.uri().toString().equals(problemType);
    }

    public int code() {
        return code;
    }

    public String reason() {
        return String.valueOf(getMessage());
    }

    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }
}
