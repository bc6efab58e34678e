package io.synod.client.output;

import io.synod.protocol.message.SubmitRefused;

/**
 * Says why a value was definitely not delivered, and never will be. With {@link #SESSION_ENDED},
 * {@link #KEY_OF_ANOTHER_VALUE} and {@link #CONFLICT} the value may be in the log, but learners skip it. With every
 * other reason the value is not in the log and never will be. The library, the command line, HTTP and the WebSocket
 * each translate these reasons for their users.
 */
public enum RefusalReason {
    /** The proposers or the acceptors did not have room for the value in time. */
    OVERLOADED,
    /** No leader was found in time. */
    NO_LEADER,
    /** The value exceeds the largest size that the client or the proposers allow. */
    TOO_LARGE,
    /** The proposers did not understand the value's entry. */
    MALFORMED,
    /**
     * The value was not sent before its deadline, because no session was open or the window was full. This reason is
     * also used when the client changes to another log. The client then refuses the atomic appends and the values of
     * replicated objects that were meant for the former log, and values that wait with them (rules T11, O4).
     */
    NOT_SENT,
    /**
     * The value's session ended before the value was delivered. The value may be in the log, but no learner delivers
     * it.
     */
    SESSION_ENDED,
    /** A different value was already delivered under the value's idempotency key. */
    KEY_OF_ANOTHER_VALUE,
    /**
     * The value is an atomic append to streams, and the append could not take effect. Either a condition of the append
     * failed, or the append could not move a consumer's stored position.
     */
    CONFLICT,

    /** A learner does not relay the value of an application, because of its token or the cluster's protocol level. */
    DENIED,
    /** The client did not take the value, because too many values were already waiting. */
    QUEUE_FULL,
    /** The client node has stopped or failed, and did not take the value. */
    NOT_RUNNING;

    /** Whether the value was refused as too large or malformed, so that sending it again is useless. */
    public boolean isOfContents() {
        return this == TOO_LARGE || this == MALFORMED;
    }

    public static RefusalReason of(SubmitRefused.Reason reason) {
        return switch (reason) {
            case OVERLOADED -> OVERLOADED;
            case NO_LEADER -> NO_LEADER;
            case TOO_LARGE -> TOO_LARGE;
            case MALFORMED -> MALFORMED;
        };
    }
}
