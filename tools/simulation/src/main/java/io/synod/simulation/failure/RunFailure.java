package io.synod.simulation.failure;

import org.jspecify.annotations.Nullable;

/** Something that a run found to be wrong. */
public final class RunFailure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** What kind of failure it is. */
    public enum Kind {
        /** A role threw, so its node stopped. */
        CRASH,
        /** A rule that must always hold does not. */
        SAFETY,
        /** No rule was broken, but the cluster makes no progress. */
        LIVENESS
    }

    private final Kind kind;

    private RunFailure(Kind kind, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    public static RunFailure crash(String who, Throwable cause) {
        return new RunFailure(Kind.CRASH, who + " failed: " + cause, cause);
    }

    public static RunFailure safety(String rule, String message, @Nullable Object... arguments) {
        return new RunFailure(Kind.SAFETY, rule + ": " + String.format(message, arguments), null);
    }

    public static RunFailure liveness(String message, @Nullable Object... arguments) {
        return new RunFailure(Kind.LIVENESS, "L1: " + String.format(message, arguments), null);
    }

    public Kind kind() {
        return kind;
    }
}
