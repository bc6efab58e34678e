package io.synod;

/**
 * This process's version of a replicated object is not active yet. A command that needs it has certainly not run, and may be called
 * again after the activation.
 */
public final class NotActiveException extends SynodException {

    private static final long serialVersionUID = 1L;

    /** @param message one line for people */
    public NotActiveException(String message) {
        super(message);
    }
}
