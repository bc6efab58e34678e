package io.synod.storage;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a node cannot start because its store is unusable, or unsafe to use. The message is one line for the
 * operator. It names the directory, the problem and the remedy.
 */
public final class StoreUnusableException extends RuntimeException {

    private final @Nullable String damage;

    StoreUnusableException(String message, @Nullable String damage, @Nullable Throwable cause) {
        super(message, cause);
        this.damage = damage;
    }

    public StoreUnusableException(String message, @Nullable Throwable cause) {
        this(message, null, cause);
    }

    public StoreUnusableException(String message) {
        this(message, null);
    }

    /** Returns the problem without the remedy if the store is damaged; null if the store may be sound. */
    public @Nullable String damage() {
        return damage;
    }
}
