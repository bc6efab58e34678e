package io.synod.client.service;

import io.synod.protocol.Bytes;
import io.synod.submission.Turns;
import io.synod.submission.ValueOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Submits the values of requests: at once while few are under way, otherwise in {@link Turns}. Requests come one by one, and an instance for
 * every few of them costs the cluster more than HTTP does. Thread-safe.
 */
final class PostedValues {

    /** With so many under way, a further value waits for its turn. */
    static final int AT_ONCE_MAX = 2;

    private record Posted(Bytes value, Consumer<ValueOutcome> outcome) {}

    private final Submitters.Submissions target;
    private final Turns<Void> turns = Turns.ofCommands(this::submitTurn);
    private final AtomicInteger underWay = new AtomicInteger();
    /** Whether the last turn had several values: those who sent them are about to come back. */
    private volatile boolean crowded;
    /** Of the thread that begins a turn. */
    private List<Posted> turn = new ArrayList<>();

    PostedValues(Submitters.Submissions target) {
        this.target = target;
    }

    /**
     * Submits a value that is not too large.
     *
     * @param key its idempotency key, null for none. With one it takes no turn, which it would hold up until a learner answers
     */
    CompletableFuture<ValueOutcome> submit(Bytes value, @Nullable Bytes key) {
        CompletableFuture<ValueOutcome> outcome = new CompletableFuture<>();
        if (underWay.getAndIncrement() < AT_ONCE_MAX && !crowded || key != null) {
            target.submit(List.of(value), key == null ? null : List.of(key), (_, _, known) -> end(outcome, known));
        } else {
            turns.call(ended -> turn.add(new Posted(value, known -> {
                end(outcome, known);
                ended.run();
            })));
        }
        return outcome;
    }

    private void end(CompletableFuture<ValueOutcome> outcome, ValueOutcome known) {
        underWay.decrementAndGet();
        outcome.complete(known);
    }

    private void submitTurn() {
        List<Posted> all = turn;
        turn = new ArrayList<>();
        crowded = all.size() > 1;
        submitTogether(all);
    }

    private void submitTogether(List<Posted> all) {
        target.submit(all.stream().map(Posted::value).toList(), null, (first, count, outcome) -> {
            for (int i = 0; i < count; i++) {
                Posted one = all.get(first + i);
                if (count > 1 && outcome instanceof ValueOutcome.Overloaded) {
                    // There may be room for some.
                    submitTogether(List.of(one));
                } else {
                    one.outcome.accept(outcome.further(i));
                }
            }
        });
    }
}
