package io.synod.model;

import org.jspecify.annotations.Nullable;

/**
 * One attempt to erase a stream. Its outcome is unknown until an answer is recorded. Record the answer after it has
 * arrived, and at most once: a second answer throws {@link IllegalStateException}. Thread-safe.
 */
public final class ErasureCall {

    final String caller;
    final String stream;
    /** Null stands for all values that were known when the call began, and perhaps some later ones. */
    final @Nullable Place before;
    final long began;
    long answered = Clock.NEVER;
    /** Null until the call is acknowledged. */
    @Nullable
    String log;
    long instance;
    private final Clock clock;

    ErasureCall(Clock clock, String caller, String stream, @Nullable Place before) {
        this.clock = clock;
        this.caller = caller;
        this.stream = stream;
        this.before = before;
        this.began = clock.tick();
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

    private void answer() {
        if (answered != Clock.NEVER) {
            throw new IllegalStateException(this + " has two answers");
        }
        answered = clock.tick();
    }

    @Override
    public String toString() {
        return "the erasure of " + stream + " by " + caller;
    }
}
