package io.synod;

/**
 * Thrown when this process's version of a replicated object is not active yet. If you called a command, it has
 * certainly not run, and you may call it again after the activation.
 */
public final class NotActiveException extends SynodException {

    private static final long serialVersionUID = 1L;

    /** Creates an exception with a one-line message for people to read. */
    public NotActiveException(String message) {
        super(message);
    }
}
