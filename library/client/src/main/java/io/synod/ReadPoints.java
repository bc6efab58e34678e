package io.synod;

import io.synod.client.Client;
import io.synod.learner.ReadPoint;
import io.synod.role.Output;
import io.synod.runtime.EventLoop;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Asks acceptors how far the log is, through a client node. Thread-safe. */
final class ReadPoints {

    /** A question is lost only where the client's learner had to stop. */
    private static final long ATTEMPT_MILLIS = 1_000;
    private static final int ATTEMPTS = 15;

    private final Client client;
    private final Supplier<EventLoop> loop;
    /** By the number of the question; only the loop's thread uses it. */
    private final Map<Long, List<CompletableFuture<ReadPoint>>> waiting = new HashMap<>();

    ReadPoints(Client client, Supplier<EventLoop> loop) {
        this.client = client;
        this.loop = loop;
    }

    /**
     * Returns an instance that is not before any that was delivered anywhere before the call; completed on the loop's thread, which must not
     * wait. Or a {@link SynodException} if too few acceptors answer.
     */
    CompletableFuture<ReadPoint> ask() {
        return ask(1);
    }

    private CompletableFuture<ReadPoint> ask(int attempt) {
        CompletableFuture<ReadPoint> point =
                new CompletableFuture<ReadPoint>().orTimeout(ATTEMPT_MILLIS, TimeUnit.MILLISECONDS);
        boolean taken = loop.get().execute((nowNanos, _) -> waiting
                .computeIfAbsent(client.askReadPoint(nowNanos), _ -> new ArrayList<>()).add(point));
        if (!taken) {
            point.completeExceptionally(
                    new RefusedException(RefusedException.Reason.CLOSED, "this Synod was closed"));
        }
        return point.exceptionallyCompose(failure -> askAgain(attempt, failure));
    }

    private CompletableFuture<ReadPoint> askAgain(int attempt, Throwable failure) {
        if (failure instanceof TimeoutException && attempt < ATTEMPTS) {
            return ask(attempt + 1);
        }
        return CompletableFuture.failedFuture(failure instanceof TimeoutException
                ? new SynodException("too few acceptors tell how far the log is", failure)
                : failure);
    }

    /** Takes what the client node hands out, on the loop's thread. */
    void accept(Output output) {
        if (output instanceof ReadPoint point) {
            List<CompletableFuture<ReadPoint>> served = waiting.remove(point.question());
            if (served != null) {
                served.forEach(one -> one.complete(point));
            }
            waiting.values().removeIf(asked -> asked.getFirst().isDone());
        }
    }
}
