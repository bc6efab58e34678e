package io.synod;

/**
 * Thrown when this process's {@link Version} of a replicated object has not been activated yet. If you called a
 * command, it has certainly not run, and you may call it again after the activation.
 */
public final class NotActiveException extends SynodException {

    private static final long serialVersionUID = 1L;

    /** Creates an exception with a one-line message for people to read. */
    public NotActiveException(String message) {
        super(message);
    }
}
