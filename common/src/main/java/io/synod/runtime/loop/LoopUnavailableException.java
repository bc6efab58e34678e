package io.synod.runtime.loop;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a loop did not run a call. Either the loop's mailbox is full, or the loop is too slow, has stopped or has
 * failed.
 */
public final class LoopUnavailableException extends RuntimeException {

    public LoopUnavailableException(String message) {
        super(message);
    }

    public LoopUnavailableException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
