package io.synod.storage;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a node cannot start because its store is unusable, or unsafe to use. The message is one line for the
 * operator. It names the directory, the problem and the remedy.
 */
public final class StoreUnusableException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public StoreUnusableException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    public StoreUnusableException(String message) {
        super(message);
    }
}
