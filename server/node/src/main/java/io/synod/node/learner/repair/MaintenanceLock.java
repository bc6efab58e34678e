package io.synod.node.learner.repair;

import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Lets one thread at a time erase, check or fill a learner's store, in the order in which they come. A fill between
 * two steps of an erasure could otherwise put back what that erasure has passed. Thread-safe.
 */
public final class MaintenanceLock {

    /** What a thread does while it holds the lock. */
    @FunctionalInterface
    public interface Work<T> {
        T run() throws IOException, InterruptedException;
    }

    private final AtomicReference<CompletableFuture<Boolean>> last =
            new AtomicReference<>(CompletableFuture.completedFuture(true));
    private final Scheduler scheduler;

    /** A lock of the JDK would not do, since the simulation's threads may wait only through their scheduler. */
    public MaintenanceLock(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Waits for the lock, and holds it during some work. */
    public <T> T withLock(Work<T> work) throws IOException, InterruptedException {
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        CompletableFuture<Boolean> before = last.getAndSet(ended);
        try {
            var unused = scheduler.awaitDone(before, Long.MAX_VALUE);
            return work.run();
        } finally {
            // A thread that was interrupted while it waited passes the lock on only when it is free.
            var unused = before.thenRun(() -> ended.complete(true));
        }
    }
}
