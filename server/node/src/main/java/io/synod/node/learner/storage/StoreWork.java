package io.synod.node.learner.storage;

import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Lets a thread that erases or heals work on a store's engine, in step with the commits of the store's own thread.
 *
 * @param hand hands a change to the store's thread
 * @param isCommitting says whether the store has neither failed nor begun to close
 */
record StoreWork(StoredRecords records, Consumer<LogChange> hand, BooleanSupplier isCommitting, Scheduler scheduler) {

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    void change(StoredRecords.EngineUser user) throws IOException, InterruptedException {
        requireCommitting();
        records.use(user);
    }

    /** Has a change committed, and waits for that. */
    void commit(LogChange change) throws IOException, InterruptedException {
        hand.accept(change);
        awaitCommits();
    }

    /** Waits until everything that was handed over is durable. */
    void awaitCommits() throws IOException, InterruptedException {
        requireCommitting();
        CompletableFuture<Boolean> durable = new CompletableFuture<>();
        hand.accept(new LogChange.Awaited(durable));
        while (!scheduler.awaitDone(durable, POLL_NANOS)) {
            requireCommitting();
        }
    }

    private void requireCommitting() throws IOException {
        if (!isCommitting.getAsBoolean()) {
            throw new IOException("the store is closed or has failed");
        }
    }
}
