package io.synod;

import io.synod.internal.Failure;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when the cluster or a copy of a replicated object fails. The subclass tells you more about the failure, such
 * as whether the value may be in the log.
 */
public class SynodException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** Creates an exception with a one-line message for people to read. */
    public SynodException(String message) {
        super(message);
    }

    /** Creates an exception with a one-line message for people to read, and a cause. */
    public SynodException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /**
     * Converts an internal failure to the exception that the application gets. If the failure is a
     * {@link CompletionException}, its cause is converted.
     */
    static SynodException of(Throwable failure) {
        String message = String.valueOf(failure.getMessage());
        Throwable cause = failure.getCause();
        return switch (failure) {
            case CompletionException unused when cause != null -> of(cause);
            case Failure.NotActive unused -> new NotActiveException(message);
            case Failure.LogGone unused -> new LogGoneException(message);
            case Failure.OutcomeUnknown unused -> new UnknownOutcomeException(message);
            case Failure.NotErased unused -> new SynodException(message);
            case Failure.Denied unused -> new DeniedException(message);
            case Failure.Refused refused -> new RefusedException(RefusedException.Reason.of(refused.reason()), message);
            case Failure unused -> new SynodException(message, cause instanceof Failure ? of(cause) : cause);
            default -> new SynodException(failure.toString(), failure);
        };
    }

    /** A call into the library's inner parts. */
    interface Call<R> {
        R run() throws InterruptedException;
    }

    /**
     * Runs a call that changes nothing, and throws its failure as an exception of the public API.
     *
     * @param doing continues the message "interrupted while"
     */
    static <R> R translating(String doing, Call<R> call) {
        try {
            return call.run();
        } catch (Failure e) {
            throw of(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SynodException("interrupted while " + doing, e);
        }
    }
}
