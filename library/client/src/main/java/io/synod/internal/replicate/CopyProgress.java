package io.synod.internal.replicate;

import io.synod.protocol.LogId;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** How far a copy is, for those who wait until it is far enough. Thread-safe. */
final class CopyProgress {

    private record Waiting(long instance, CompletableFuture<Long> reached) {}

    private final PriorityQueue<Waiting> waiting = new PriorityQueue<>(Comparator.comparingLong(Waiting::instance));
    private volatile long applied;
    private volatile LogId log = LogId.UNKNOWN;
    private @Nullable RuntimeException failure;

    /** The last instance of which every command was applied; 0 for none. */
    long applied() {
        return applied;
    }

    /** The log of which the copy's state is a part, as a learner has confirmed; unknown before anything was applied. */
    LogId log() {
        return log;
    }

    /** Everything up to an instance of a log was applied. A log that continues the former one may begin with what was. */
    void reach(LogId of, long instance) {
        if (!of.equals(log)) {
            log = of;
        }
        if (instance <= applied) {
            return;
        }
        applied = instance;
        synchronized (this) {
            while (!waiting.isEmpty() && waiting.element().instance() <= instance) {
                waiting.remove().reached().complete(instance);
            }
        }
    }

    /** Is completed, with an instance up to which the copy is, when it has got so far. */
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

    /** The copy goes no further. */
    synchronized void fail(RuntimeException why) {
        failure = why;
        waiting.forEach(one -> one.reached().completeExceptionally(why));
        waiting.clear();
    }
}
