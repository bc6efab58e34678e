package io.synod.client.service;

import io.synod.client.RefusalReason;
import io.synod.protocol.Bytes;
import io.synod.submission.CallBatcher;
import io.synod.submission.ValueOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Submits the values of requests: at once while few are under way, otherwise in the turns of a {@link CallBatcher}. Requests come one by one,
 * and an instance for every few of them costs the cluster more than HTTP does.
 *
 * <p>After a turn of several values the next waits for as many new requests, or connections would split into groups that wait for each
 * other. Since these may not come, it waits no longer than that turn took. Thread-safe.
 */
final class PostedValues {

    /** With so many under way, a further value waits for its turn. */
    static final int AT_ONCE_MAX = 2;

    /** Then the next turn begins, however far this one is: its values may wait for a leader. */
    private static final long TURN_MILLIS_MAX = 10;
    /** The wait for new requests takes a fifth of that limit at most: 2 ms. */
    private static final int LINGERS_A_TURN = 5;

    private record Posted(Bytes value, Consumer<ValueOutcome> outcome) {}

    private final Submitters.Submissions target;
    private final CallBatcher<Void> turns;
    private final long lingerNanosMax;
    private final LongSupplier nanoClock;
    private final AtomicInteger underWay = new AtomicInteger();
    /** Whether the last turn had several values: those who sent them are about to come back. */
    private volatile boolean crowded;
    private volatile @Nullable Linger linger;

    /** Of the thread that begins a turn. */
    private List<Posted> turn = new ArrayList<>();

    PostedValues(Submitters.Submissions target) {
        this(target, TURN_MILLIS_MAX, System::nanoTime);
    }

    PostedValues(Submitters.Submissions target, long turnMillisMax, LongSupplier nanoClock) {
        this.target = target;
        this.turns = CallBatcher.ofCommands(this::submitTurn, turnMillisMax);
        this.lingerNanosMax = TimeUnit.MILLISECONDS.toNanos(turnMillisMax) / LINGERS_A_TURN;
        this.nanoClock = nanoClock;
    }

    /**
     * Submits a value.
     *
     * @param key its idempotency key, null for none. With one it takes no turn, which it would hold up until a learner answers
     */
    CompletableFuture<ValueOutcome> submit(Bytes value, @Nullable Bytes key) {
        CompletableFuture<ValueOutcome> outcome = new CompletableFuture<>();
        if (underWay.getAndIncrement() < AT_ONCE_MAX && !crowded || key != null) {
            target.submit(List.of(value), key == null ? null : List.of(key), (_, _, known) -> end(outcome, known));
        } else {
            turns.call(ended -> join(value, outcome, ended));
            Linger waiting = linger;
            if (waiting != null) {
                waiting.arrived();
            }
        }
        return outcome;
    }

    private void join(Bytes value, CompletableFuture<ValueOutcome> outcome, Runnable ended) {
        List<Posted> all = turn;
        boolean isFirst = all.isEmpty();
        long begunNanos = nanoClock.getAsLong();
        all.add(new Posted(value, known -> {
            if (isFirst && all.size() > 1) {
                // The first value holds the turn open; from before its answer on, so that its sender's next request counts.
                linger = new Linger(all.size(), Math.min(nanoClock.getAsLong() - begunNanos, lingerNanosMax), ended);
                end(outcome, known);
            } else {
                end(outcome, known);
                ended.run();
            }
        }));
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
                if (count > 1 && outcome instanceof ValueOutcome.Refused refused
                        && refused.reason() == RefusalReason.QUEUE_FULL) {
                    // There may be room for some.
                    submitTogether(List.of(one));
                } else {
                    one.outcome.accept(outcome.further(i));
                }
            }
        });
    }
}
