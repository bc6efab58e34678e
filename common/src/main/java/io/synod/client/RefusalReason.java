package io.synod.client;

import io.synod.protocol.message.SubmitRefused;

/**
 * Says why a value is certainly not delivered, now or later. Except for {@link #SESSION_ENDED}, {@link #KEY_OF_ANOTHER_VALUE} and {@link #CONFLICT} the value is
 * not in the log and never will be. The library, the command line, HTTP and the WebSocket each translate this one type for their users.
 */
public enum RefusalReason {
    /** The proposers or the acceptors had no room before the value's deadline. */
    OVERLOADED,
    /** There was no leader before the value's deadline. */
    NO_LEADER,
    /** The value exceeds the largest size that the client or the proposers allow. */
    TOO_LARGE,
    /** The proposers did not understand the value's entry. */
    MALFORMED,
    /** The value was not sent before its deadline, because no session was open or the window was full. Or it waited with an append while the log changed (rule T11). */
    NOT_SENT,
    /** Its session ended in the log first: the value may be in the log, but no learner delivers it. */
    SESSION_ENDED,
    /** Its idempotency key is remembered with another value. */
    KEY_OF_ANOTHER_VALUE,
    /** The value is an append, and one of its conditions failed or one of its consumers could not be moved. */
    CONFLICT,

    /** Too many values waited at the client, which did not take this one. */
    QUEUE_FULL,
    /** The client node has stopped or failed, and did not take the value. */
    NOT_RUNNING;

    /** Whether a value's own bytes are refused, so that it is useless to send them again. */
    boolean isOfContents() {
        return this == TOO_LARGE || this == MALFORMED;
    }

    static RefusalReason of(SubmitRefused.Reason reason) {
        return switch (reason) {
            case OVERLOADED -> OVERLOADED;
            case NO_LEADER -> NO_LEADER;
            case TOO_LARGE -> TOO_LARGE;
            case MALFORMED -> MALFORMED;
        };
    }
}
