package io.synod;

/**
 * Thrown when the values at a position can no longer be read. Retention has dropped them, or they are lost at every
 * learner, or the position belongs to a log other than the cluster's current log.
 */
public final class LogGoneException extends SynodException {

    private static final long serialVersionUID = 1L;

    /** Creates an exception with a one-line message for people to read. */
    public LogGoneException(String message) {
        super(message);
    }
}
