package io.synod.node.learner.storage;

import io.synod.node.learner.segment.LogChange;
import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Lets a thread that erases or repairs work on a store's table, in step with the commits of the store's own thread.
 * Of an erasure, only its notes go through those commits.
 *
 * @param hand hands a change to the store's thread
 * @param ended completes when the store fails or begins to close
 */
record StoreWork(StoredRecords records, Consumer<LogChange> hand, CompletableFuture<?> ended, Scheduler scheduler) {

    void change(StoredRecords.TableUser<InterruptedException> user) throws IOException, InterruptedException {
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
        var unused = scheduler.awaitDone(CompletableFuture.anyOf(durable, ended), Long.MAX_VALUE);
        if (!durable.isDone()) {
            requireCommitting();
        }
    }

    private void requireCommitting() throws IOException {
        if (ended.isDone()) {
            throw new IOException("the store is closed or has failed");
        }
    }
}
