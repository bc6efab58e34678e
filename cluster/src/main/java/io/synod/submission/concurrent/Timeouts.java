package io.synod.submission.concurrent;

import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Fails futures that take too long, with one timer for all of them. {@link CompletableFuture#orTimeout} would wake the
 * JDK's timer thread twice for each future. Thread-safe.
 */
public final class Timeouts {

    private record Limited(CompletableFuture<?> future, long sinceNanos) {}

    private final long nanosMax;
    private final ArrayDeque<Limited> oldestFirst = new ArrayDeque<>();
    private boolean hasTimer;

    /** @param nanosMax how long each future may take */
    public Timeouts(long nanosMax) {
        this.nanosMax = nanosMax;
    }

    /**
     * Puts the time limit on a future, and returns the same future. If it does not complete in time, the JDK's timer
     * thread fails it with a {@link TimeoutException}.
     */
    public synchronized <T> CompletableFuture<T> limit(CompletableFuture<T> future) {
        while (!oldestFirst.isEmpty() && oldestFirst.getFirst().future.isDone()) {
            oldestFirst.removeFirst();
        }
        oldestFirst.addLast(new Limited(future, System.nanoTime()));
        if (!hasTimer) {
            hasTimer = true;
            setTimer(nanosMax);
        }
        return future;
    }

    private void setTimer(long nanos) {
        CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS, Runnable::run).execute(() -> {
            for (Limited late = takeLate(); late != null; late = takeLate()) {
                late.future.completeExceptionally(new TimeoutException());
            }
        });
    }

    /** Returns the oldest future if its time is up. Otherwise sets the timer for that future, and returns null. */
    private synchronized @Nullable Limited takeLate() {
        Limited oldest = oldestFirst.peekFirst();
        if (oldest == null) {
            hasTimer = false;
            return null;
        }
        long nanosLeft = nanosMax - (System.nanoTime() - oldest.sinceNanos);
        if (nanosLeft <= 0) {
            return oldestFirst.removeFirst();
        }
        setTimer(nanosLeft);
        return null;
    }
}
