package io.synod;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Keeps the first failure of a connection's appends for the next {@link Log#flush}. Thread-safe. */
final class FailedAppends {

    private final AtomicReference<@Nullable SynodException> first = new AtomicReference<>();

    /** Returns a future whose failure is kept. A dependent stage would cost each append two more objects. */
    CompletableFuture<Position> newFuture() {
        return new CompletableFuture<>() {
            @Override
            public boolean completeExceptionally(Throwable failure) {
                if (failure instanceof SynodException own) {
                    first.compareAndSet(null, own);
                }
                return super.completeExceptionally(failure);
            }
        };
    }

    /** @throws SynodException if an append has failed since the last call */
    void requireNone() {
        SynodException failure = first.getAndSet(null);
        if (failure != null) {
            throw new SynodException("an append before this flush has failed: " + failure.getMessage(), failure);
        }
    }
}
