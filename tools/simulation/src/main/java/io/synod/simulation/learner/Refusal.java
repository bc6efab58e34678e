package io.synod.simulation.learner;

import io.synod.node.learner.log.PositionGoneException;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.problem.ProblemException;

/** Says why a call to a learner has failed. */
public final class Refusal extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** The kinds of failure that callers tell apart. */
    public enum Reason {
        /** The host is down, or went down during the call. */
        DOWN,
        /** No answer has come in time. */
        SILENT,
        /** The learner cannot serve the call, for a reason that no caller tells from others. */
        UNAVAILABLE,
        /** Retention has dropped the instance. */
        GONE,
        OTHER_LOG,
        /** Another owner has the consumer. */
        OWNED,
        /** The caller's epoch has ended. */
        FENCED,
        NOT_UPGRADED,
        NOT_FOUND,
        /** The learner has no disk. */
        NO_STORE,
        DAMAGED
    }

    private final Reason reason;

    public Refusal(Reason reason, String detail) {
        super(detail, null, false, false);
        this.reason = reason;
    }

    /** Returns the refusal for an exception with which the product refuses a call; rethrows any other exception. */
    static Refusal of(RuntimeException thrown) {
        return new Refusal(switch (thrown) {
            case Refusal refusal -> refusal.reason;
            case PositionGoneException _ -> Reason.GONE;
            case RecordDamagedException _ -> Reason.DAMAGED;
            case ProblemException problem -> switch (problem.type()) {
                case GONE -> Reason.GONE;
                case DAMAGED -> Reason.DAMAGED;
                case OTHER_LOG -> Reason.OTHER_LOG;
                case OWNED -> Reason.OWNED;
                case FENCED -> Reason.FENCED;
                case NOT_UPGRADED -> Reason.NOT_UPGRADED;
                case NO_CHECKPOINT -> Reason.NOT_FOUND;
                case NO_STORE -> Reason.NO_STORE;
                default -> Reason.UNAVAILABLE;
            };
            default -> throw thrown;
        }, String.valueOf(thrown.getMessage()));
    }

    public Reason reason() {
        return reason;
    }

    /** Returns this refusal as the caller sees it. */
    public <T> Answer<T> toAnswer() {
        return new Answer.Failed<>(reason, String.valueOf(getMessage()));
    }
}
