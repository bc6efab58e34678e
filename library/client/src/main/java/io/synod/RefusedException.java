package io.synod;

import io.synod.client.RefusalReason;

/** The value is certainly not in the log, and never will be: it may be appended again. */
public final class RefusedException extends SynodException {

    private static final long serialVersionUID = 1L;

    /** Why a value was refused. */
    public enum Reason {
        /** The cluster could not take it until the deadline: no leader, no room, or nobody answered. Worth another try. */
        UNAVAILABLE,
        /** It exceeds the largest size that the cluster allows. */
        TOO_LARGE,
        /** Its idempotency key stands for another value. */
        KEY_OF_ANOTHER_VALUE,
        /** The {@link Synod} was closed. */
        CLOSED;

        static Reason of(RefusalReason reason) {
            return switch (reason) {
                case OVERLOADED, QUEUE_FULL, NO_LEADER, MALFORMED, NOT_SENT, SESSION_ENDED, CONFLICT -> UNAVAILABLE;
                case TOO_LARGE -> TOO_LARGE;
                case KEY_OF_ANOTHER_VALUE -> KEY_OF_ANOTHER_VALUE;
                case NOT_RUNNING -> CLOSED;
            };
        }
    }

    private final Reason reason;

    /** @param message one line for people */
    public RefusedException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    /** Why. */
    public Reason reason() {
        return reason;
    }
}
