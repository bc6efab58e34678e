package io.synod.internal.replicate;

import io.synod.protocol.LogId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Tracks how far a copy has applied the log, and wakes the queries that wait for it. Thread-safe. */
public final class CopyProgress {

    private record Waiting(long instance, CompletableFuture<Long> reached) {}

    private final PriorityQueue<Waiting> waiting = new PriorityQueue<>(Comparator.comparingLong(Waiting::instance));
    private volatile long applied;
    private volatile LogId log = LogId.UNKNOWN;
    private @Nullable RuntimeException failure;

    /** Returns the last instance of which every command was applied; 0 for none. */
    public long applied() {
        return applied;
    }

    /**
     * Returns the log that the copy's state belongs to, as a learner has confirmed it; unknown before anything was
     * applied.
     */
    public LogId log() {
        return log;
    }

    /** Says that a log was applied up to an instance, which is 0 while the copy loads another state. */
    void reach(LogId of, long instance) {
        if (!of.equals(log)) {
            log = of;
        }
        applied = instance;
        for (Waiting query : takeThrough(instance)) {
            query.reached().complete(instance);
        }
    }

    /**
     * Removes the queries that wait for this instance or an earlier one. The caller completes them outside the lock,
     * because the end of a query may begin the next call on the same thread.
     */
    private synchronized List<Waiting> takeThrough(long instance) {
        List<Waiting> taken = new ArrayList<>();
        while (!waiting.isEmpty() && waiting.element().instance() <= instance) {
            taken.add(waiting.remove());
        }
        return taken;
    }

    /**
     * Returns a future that is completed when the copy has reached the instance. Its value is the instance that the
     * copy has then.
     */
    CompletableFuture<Long> reached(long instance) {
        CompletableFuture<Long> reached = new CompletableFuture<>();
        synchronized (this) {
            if (failure != null) {
                reached.completeExceptionally(failure);
                return reached;
            }
            if (instance > applied) {
                waiting.add(new Waiting(instance, reached));
                return reached;
            }
        }
        reached.complete(applied);
        return reached;
    }

    /** Says that the copy has stopped, and fails all who wait for it. */
    void fail(RuntimeException why) {
        synchronized (this) {
            failure = why;
        }
        failWaiting(why);
    }

    /** Fails those who wait for the copy now. */
    void failWaiting(RuntimeException why) {
        takeThrough(Long.MAX_VALUE).forEach(query -> query.reached().completeExceptionally(why));
    }
}
