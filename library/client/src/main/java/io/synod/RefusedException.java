package io.synod;

import io.synod.client.output.RefusalReason;

/** Thrown when a value is certainly not in the log and never will be. Appending it again creates no duplicate. */
public final class RefusedException extends SynodException {

    private static final long serialVersionUID = 1L;

    /** Why a value was refused. */
    public enum Reason {
        /**
         * The cluster could not take the value before the deadline, because the cluster had no leader, had no room, or
         * did not answer. Another attempt may succeed.
         */
        UNAVAILABLE,
        /** The value exceeds the largest size that the cluster allows. */
        TOO_LARGE,
        /** The value's idempotency key was already used for a different value. */
        KEY_OF_ANOTHER_VALUE,
        /** The {@link Synod} was closed. */
        CLOSED;

        static Reason of(RefusalReason reason) {
            return switch (reason) {
                case OVERLOADED, QUEUE_FULL, NO_LEADER, MALFORMED, NOT_SENT, SESSION_ENDED, CONFLICT, DENIED ->
                        UNAVAILABLE;
                case TOO_LARGE -> TOO_LARGE;
                case KEY_OF_ANOTHER_VALUE -> KEY_OF_ANOTHER_VALUE;
                case NOT_RUNNING -> CLOSED;
            };
        }
    }

    private final Reason reason;

    /** Creates an exception with a reason and a one-line message for people to read. */
    public RefusedException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    /** Returns why the value was refused. */
    public Reason reason() {
        return reason;
    }
}
