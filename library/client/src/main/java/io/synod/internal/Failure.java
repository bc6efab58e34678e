package io.synod.internal;

import io.synod.client.output.RefusalReason;
import io.synod.submission.outcome.ValueOutcome;
import org.jspecify.annotations.Nullable;

/**
 * A failure of the machinery. Applications never see one: the API throws its own exception of the same meaning, with
 * the same message.
 */
public sealed class Failure extends RuntimeException {

    /** No learner has the part of the log that is needed. */
    public static final class LogGone extends Failure {
        public LogGone(String message) {
            super(message);
        }
    }

    /** The epoch at which this process has run a consumer has ended. */
    public static final class Fenced extends Failure {
        public Fenced(String message) {
            super(message);
        }
    }

    /** The value may be in the log, or may still come into it. */
    public static final class OutcomeUnknown extends Failure {
        public OutcomeUnknown(String message) {
            super(message);
        }
    }

    /** The active version of an object lacks what a call needs, or another version cannot be activated. */
    public static final class NotActive extends Failure {

        public NotActive(String message) {
            super(message);
        }
    }

    /** A command or a query has thrown an {@link Error}, which is the cause. */
    public static final class ErrorThrown extends Failure {

        public ErrorThrown(String operation, Throwable error) {
            super(operation + " failed: " + error, error);
        }
    }

    /** A learner has refused a request for a reason that a repetition does not remove. */
    public static sealed class Denied extends Failure {
        public Denied(String message) {
            super(message);
        }
    }

    /** A learner has refused a call about an erasure. Applications get no subclass for it. */
    public static final class NotErased extends Denied {

        public NotErased(String message) {
            super(message);
        }
    }

    /** The value is certainly not in the log. */
    public static final class Refused extends Failure {
        private final RefusalReason reason;

        public Refused(RefusalReason reason, String message) {
            super(message);
            this.reason = reason;
        }

        public RefusalReason reason() {
            return reason;
        }
    }

    /** @param message one line for people */
    public Failure(String message) {
        super(message);
    }

    /** @param message one line for people */
    public Failure(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** Returns the failure that an outcome stands for; null if the value is in the log. */
    public static @Nullable Failure of(ValueOutcome outcome) {
        return switch (outcome) {
            case ValueOutcome.Decided unused -> null;
            case ValueOutcome.Refused refused -> refused.reason() == RefusalReason.DENIED ? new Denied(explain(refused))
                    : new Refused(refused.reason(), explain(refused));
            case ValueOutcome.NodeFailed(String why) -> new OutcomeUnknown(why + "; the value may be in the log");
            case ValueOutcome.Unknown unknown ->
                    new OutcomeUnknown("the answer was missed, or did not come in time; the value may be in the log"
                            + " (session " + unknown.session() + ", number " + unknown.number() + ")");
        };
    }

    private static String explain(ValueOutcome.Refused refused) {
        return switch (refused.reason()) {
            case TOO_LARGE -> "the value exceeds the largest size (paxos.limits.value-bytes-max)";
            case KEY_OF_ANOTHER_VALUE ->
                    "the key stands for another value, or was used by a different call; each value needs an"
                            + " idempotency key of its own, and a single value is no retry of an Append, nor the"
                            + " reverse";
            case CONFLICT -> "a condition does not hold";
            case NOT_RUNNING -> "closed: " + refused.detail();
            case QUEUE_FULL -> "too many values are waiting in this process; the value is not in the log";
            case NO_LEADER -> untilDeadline("no proposer led");
            case OVERLOADED -> untilDeadline("proposers or acceptors had no room");
            case DENIED -> refused.detail() + "; the value is not in the log";
            case NOT_SENT -> !refused.detail().isEmpty() ? refused.detail() + "; the value is not in the log"
                    : "it could not be sent before the deadline, or the cluster has changed to another log;"
                            + " the value is not in the log. A cluster does not answer while it has no quorum, cannot"
                            + " be reached, or has other keys than this client";
            case SESSION_ENDED -> untilDeadline("the session ended");
            case MALFORMED ->
                    untilDeadline("the proposers did not understand this library; it may be newer than they are");
        };
    }

    private static String untilDeadline(String why) {
        return why + " until the deadline; the value is not in the log";
    }
}
