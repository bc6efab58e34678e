package io.synod;

import org.jspecify.annotations.Nullable;

/** Something went wrong with the cluster, or with a copy of a state machine. The subclasses say what is certain about a value. */
public class SynodException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** @param message one line for people */
    public SynodException(String message) {
        super(message);
    }

    /** @param message one line for people */
    public SynodException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
