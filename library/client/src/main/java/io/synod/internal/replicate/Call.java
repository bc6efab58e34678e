package io.synod.internal.replicate;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** A command that was called here, until its outcome is known. */
final class Call extends CompletableFuture<CallResult> {

    private final AtomicBoolean taken = new AtomicBoolean();
    private Runnable ended = () -> {};
    private volatile long instance = Long.MAX_VALUE;

    /** Returns true once: to who submits the command, or to who gave up before. */
    boolean take() {
        return taken.compareAndSet(false, true);
    }

    /** Says where the command was decided. */
    void decided(long where) {
        instance = where;
    }

    /** Whether the command is known to be part of a state at an instance. */
    boolean isWithin(long state) {
        return instance <= state;
    }

    /** Has something run when those were woken who wait for the outcome; to be said before anybody can complete it. */
    void whenEnded(Runnable action) {
        ended = action;
    }

    @Override
    public boolean complete(CallResult outcome) {
        return ended(super.complete(outcome));
    }

    @Override
    public boolean completeExceptionally(Throwable failure) {
        return ended(super.completeExceptionally(failure));
    }

    private boolean ended(boolean first) {
        if (first) {
            ended.run();
        }
        return first;
    }
}
