package io.synod.model;

import org.jspecify.annotations.Nullable;

/**
 * One attempt to erase a stream. Its outcome is unknown until an answer is recorded. Record the answer after it has
 * arrived, and at most once: a second answer throws {@link IllegalStateException}. Thread-safe.
 */
public final class ErasureCall extends Attempt {

    final String stream;
    /** Null stands for all values that were known when the call began, and perhaps some later ones. */
    final @Nullable Place before;
    /** Null until the call is acknowledged. */
    @Nullable
    String log;
    long instance;

    ErasureCall(Clock clock, String caller, String stream, @Nullable Place before) {
        super(clock, caller);
        this.stream = stream;
        this.before = before;
    }

    /** The caller was told that the erasure is in this instance of this log. */
    public void acknowledged(String logId, long erasureInstance) {
        synchronized (clock) {
            answer();
            log = logId;
            instance = erasureInstance;
        }
    }

    /** The caller was told that this attempt erased nothing, and never will. */
    public void refused() {
        synchronized (clock) {
            answer();
        }
    }

    boolean isRefused() {
        return answered != Clock.NEVER && log == null;
    }

    @Override
    public String toString() {
        return "the erasure of " + stream + " by " + caller;
    }
}
