package io.synod.simulation.learner;

/** Says why a call to a learner has failed. */
public final class Refusal extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** The kinds of failure that callers tell apart. */
    public enum Reason {
        /** The host is down, or went down during the call. */
        DOWN,
        /** No answer has come in time. */
        SILENT,
        /** The learner delivers nothing more, or is no member. */
        UNAVAILABLE,
        /** Retention has dropped the instance. */
        GONE,
        OTHER_LOG,
        NOT_DELIVERED,
        NOT_FOUND,
        /** Newer checkpoints would displace the checkpoint at once. */
        OUTDATED,
        /** The learner has no disk. */
        NO_STORE,
        DAMAGED
    }

    private final Reason reason;

    public Refusal(Reason reason, String detail) {
        super(detail, null, false, false);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }

    /** Returns this refusal as the caller sees it. */
    public <T> Answer<T> toAnswer() {
        return new Answer.Failed<>(reason, String.valueOf(getMessage()));
    }
}
