package io.synod.torture.application;

import io.synod.ConflictException;
import io.synod.DeniedException;
import io.synod.LogGoneException;
import io.synod.RefusedException;
import io.synod.SynodException;
import io.synod.UnknownOutcomeException;
import io.synod.torture.application.Outcome.Kind;
import java.io.IOException;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** Says what the exceptions of the library mean for a call. */
final class LibraryFailures {

    /** A call of the library. */
    interface Call<T> {
        T make() throws InterruptedException;
    }

    private LibraryFailures() {}

    /** Makes a call, and turns whatever the call throws into a {@link CallFailure}. */
    static <T> T guarded(Call<T> call) throws CallFailure, InterruptedException {
        try {
            return call.make();
        } catch (RuntimeException e) {
            throw of(e);
        }
    }

    static CallFailure of(RuntimeException thrown) {
        Throwable cause = thrown.getCause();
        Throwable failure = thrown instanceof CompletionException && cause != null ? cause : thrown;
        Kind kind = switch (failure) {
            case ConflictException _ -> Kind.CONFLICT;
            case LogGoneException _ -> Kind.GONE;
            case RefusedException refused -> switch (refused.reason()) {
                case UNAVAILABLE, CLOSED -> Kind.REFUSED;
                case TOO_LARGE, KEY_OF_ANOTHER_VALUE -> Kind.WRONG;
            };
            case DeniedException _ -> Kind.WRONG;
            case SynodException _ -> Kind.UNKNOWN;
            default -> Kind.WRONG;
        };
        CallFailure told = new CallFailure(kind, failure.toString());
        told.initCause(failure);
        return told;
    }

    /** An update or a command promises that its append is not in the log, unless it says that this is unknown. */
    static Outcome ofUpdate(RuntimeException thrown) {
        Outcome failed = of(thrown).outcome();
        return failed.kind() == Kind.UNKNOWN && !(thrown instanceof UnknownOutcomeException)
                ? Outcome.failed(Kind.REFUSED, failed.why())
                : failed;
    }

    /** Says what it means that a copy of an object has stopped for a reason. */
    static Kind ofStoppedCopy(@Nullable Throwable reason) {
        if (reason == null) {
            return Kind.WRONG;
        }
        return switch (reason) {
            case LogGoneException _ -> Kind.GONE;
            case IOException _ -> Kind.UNKNOWN;
            default -> ofStoppedCopy(reason.getCause());
        };
    }
}
