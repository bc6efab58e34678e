package io.synod.consumer;

import org.jspecify.annotations.Nullable;

/** Keeps a consumer's position of the type {@code P} during one claim. One thread at a time uses it. */
public interface ConsumerCursor<P> {

    /** Runs a handler and moves on, atomically if this cursor can. Returns false if the handler must run again. */
    boolean advance(P next, Runnable handler);

    /**
     * Stores what is due, between two calls of the handler.
     *
     * @param reached the reader's position, which also passes other streams' values; null if no learner has answered
     * @param isAtEnd false if more values may be waiting
     */
    void keepUp(@Nullable P reached, boolean isAtEnd);

    /** Stores all that is handled and not stored yet. */
    void flush();
}
