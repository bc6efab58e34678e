package io.synod.internal.read.local;

import io.synod.client.Client;
import io.synod.client.output.RefusalReason;
import io.synod.internal.Failure;
import io.synod.learner.output.ReadIndex;
import io.synod.role.Output;
import io.synod.runtime.loop.EventLoop;
import io.synod.submission.concurrent.CallBatcher;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Asks acceptors how far the log is, through a client node. Thread-safe. */
public final class ReadIndexClient {

    /** A question is lost only where the client's learner had to stop. */
    private static final long ATTEMPT_MILLIS = 1_000;
    private static final int ATTEMPTS = 15;

    private final Client client;
    private final EventLoop loop;
    /** Holds the callers by the number of their question. Only the loop's thread uses it. */
    private final Map<Long, List<CompletableFuture<ReadIndex>>> waiting = new HashMap<>();
    private final CallBatcher<ReadIndex> shared = new CallBatcher<>(this::ask, () -> {});
    private volatile @Nullable ReadIndex newest;

    ReadIndexClient(Client client, EventLoop loop) {
        this.client = client;
        this.loop = loop;
    }

    /**
     * Returns an instance that is not before any instance that was delivered anywhere before the call. The future is
     * completed on the loop's thread, which must not wait. It fails with a {@link Failure} if too few acceptors answer.
     */
    public CompletableFuture<ReadIndex> ask() {
        return ask(1, readIndex -> {});
    }

    /** As {@link #ask}, and gives the answer to some code on the loop's thread too. */
    CompletableFuture<ReadIndex> ask(Consumer<ReadIndex> onLoop) {
        return ask(1, onLoop);
    }

    /** As {@link #ask}, but all threads that ask at a time share one question. */
    public CompletableFuture<ReadIndex> askShared() {
        return shared.ask();
    }

    /** Returns the last answer to anybody's question; null before the first. */
    public @Nullable ReadIndex newest() {
        return newest;
    }

    private CompletableFuture<ReadIndex> ask(int attempt, Consumer<ReadIndex> onLoop) {
        CompletableFuture<ReadIndex> point =
                new CompletableFuture<ReadIndex>().orTimeout(ATTEMPT_MILLIS, TimeUnit.MILLISECONDS);
        // The code is attached before the question exists, or it might run on this thread.
        var unused = point.thenAccept(onLoop);
        boolean taken = loop.execute((nowNanos, effects) -> waiting
                .computeIfAbsent(client.askReadIndex(nowNanos), question -> new ArrayList<>()).add(point));
        if (!taken) {
            point.completeExceptionally(
                    new Failure.Refused(RefusalReason.NOT_RUNNING, "this Synod was closed"));
        }
        return point.exceptionallyCompose(failure -> askAgain(attempt, onLoop, failure));
    }

    private CompletableFuture<ReadIndex> askAgain(int attempt, Consumer<ReadIndex> onLoop, Throwable failure) {
        if (failure instanceof TimeoutException && attempt < ATTEMPTS) {
            return ask(attempt + 1, onLoop);
        }
        return CompletableFuture.failedFuture(failure instanceof TimeoutException
                ? new Failure("too few acceptors have reported where the log ends", failure)
                : failure);
    }

    /** Takes an output of the client node, on the loop's thread. */
    void accept(Output output) {
        if (output instanceof ReadIndex readIndex) {
            newest = readIndex;
            List<CompletableFuture<ReadIndex>> served = waiting.remove(readIndex.question());
            if (served != null) {
                served.forEach(one -> one.complete(readIndex));
            }
            waiting.values().removeIf(asked -> asked.getFirst().isDone());
        }
    }
}
