package io.synod;

/** Nobody answered until the deadline: the value may be in the log, or may still come into it. An idempotency key makes it safe to retry. */
public final class UnknownOutcomeException extends SynodException {

    private static final long serialVersionUID = 1L;

    /** @param message one line for people */
    public UnknownOutcomeException(String message) {
        super(message);
    }
}
