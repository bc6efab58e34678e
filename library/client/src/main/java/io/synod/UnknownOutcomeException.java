package io.synod;

/**
 * Thrown when no answer came before the deadline, or when this process has fallen so far behind the log that it has
 * missed the answer. The value may be in the log, or may still get there. If you appended the value under an
 * idempotency key, it is safe to append it again under the same key.
 */
public final class UnknownOutcomeException extends SynodException {

    private static final long serialVersionUID = 1L;

    /** Creates an exception with a one-line message for people to read. */
    public UnknownOutcomeException(String message) {
        super(message);
    }
}
