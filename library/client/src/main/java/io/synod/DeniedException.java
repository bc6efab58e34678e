package io.synod;

/**
 * The cluster has refused a call, and would refuse it again. Most often the token is not valid, or does not have the
 * right; the message names the cause. A value or command that fails in this way is certainly not in the log.
 */
public final class DeniedException extends SynodException {

    private static final long serialVersionUID = 1L;

    /** Creates the exception with a message of one line. */
    public DeniedException(String message) {
        super(message);
    }
}
