package io.synod.submission;

import io.synod.client.output.RefusalReason;
import io.synod.protocol.Bytes;
import io.synod.submission.concurrent.CallBatcher;
import io.synod.submission.concurrent.Linger;
import io.synod.submission.outcome.ValueOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Submits the values of requests that have one value each. While few values are under way, a value is submitted at
 * once. Otherwise it waits for the next batch of a {@link CallBatcher}, because an instance for every few requests
 * would cost the cluster more than HTTP does.
 *
 * <p>After a batch of several values, the next batch waits for the same number of new requests. Without this wait, the
 * connections would split into groups that wait for each other. The requests may never come, so the wait lasts no
 * longer than the previous batch took. Thread-safe.
 */
final class RequestBatcher {

    /** If this many values are under way, a further value waits for the next batch. */
    static final int AT_ONCE_MAX = 2;

    /** After this time the next batch begins even if the present batch has not ended, as when no proposer leads. */
    private static final long BATCH_MILLIS_MAX = 10;
    /** The wait for new requests takes at most a fifth of that time, which is 2 ms. */
    private static final int LINGERS_A_BATCH = 5;

    /** Takes values as {@link Submissions#submit(List, List, Submissions.Outcomes)} does. */
    @FunctionalInterface
    interface Target {
        void submit(List<Bytes> values, @Nullable List<Bytes> keys, Submissions.Outcomes outcomes);
    }

    private record Posted(Bytes value, Consumer<ValueOutcome> outcome) {}

    private final Target target;
    private final CallBatcher<Void> batches;
    private final long lingerNanosMax;
    private final LongSupplier nanoClock;
    private final AtomicInteger underWay = new AtomicInteger();
    /** Whether the last batch had several values. Their senders are likely to send their next requests soon. */
    private volatile boolean crowded;
    private volatile @Nullable Linger linger;

    /** The values of the batch that is being sent. Only the thread that begins the batch uses this list. */
    private List<Posted> batch = new ArrayList<>();

    RequestBatcher(Target target) {
        this(target, BATCH_MILLIS_MAX, System::nanoTime);
    }

    RequestBatcher(Target target, long batchMillisMax, LongSupplier nanoClock) {
        this.target = target;
        this.batches = CallBatcher.ofCommands(this::submitBatch, batchMillisMax);
        this.lingerNanosMax = TimeUnit.MILLISECONDS.toNanos(batchMillisMax) / LINGERS_A_BATCH;
        this.nanoClock = nanoClock;
    }

    /**
     * Submits a value.
     *
     * @param key the value's idempotency key, null if it has none. A value with a key joins no batch, because it would
     *     hold up the batch until a learner answers
     */
    CompletableFuture<ValueOutcome> submit(Bytes value, @Nullable Bytes key) {
        CompletableFuture<ValueOutcome> outcome = new CompletableFuture<>();
        if (underWay.getAndIncrement() < AT_ONCE_MAX && !crowded || key != null) {
            target.submit(List.of(value), key == null ? null : List.of(key),
                    (first, count, known) -> end(outcome, known));
        } else {
            batches.call(ended -> join(value, outcome, ended));
            Linger waiting = linger;
            if (waiting != null) {
                waiting.arrived();
            }
        }
        return outcome;
    }

    private void join(Bytes value, CompletableFuture<ValueOutcome> outcome, Runnable ended) {
        List<Posted> all = batch;
        boolean isFirst = all.isEmpty();
        long begunNanos = nanoClock.getAsLong();
        all.add(new Posted(value, known -> {
            if (isFirst && all.size() > 1) {
                // The first value keeps the batch open. The wait begins before that value's outcome is told, so that
                // its sender's next request is counted.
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

    private void submitBatch() {
        List<Posted> all = batch;
        batch = new ArrayList<>();
        crowded = all.size() > 1;
        submitTogether(all);
    }

    private void submitTogether(List<Posted> all) {
        target.submit(all.stream().map(Posted::value).toList(), null, (first, count, outcome) -> {
            for (int i = 0; i < count; i++) {
                Posted one = all.get(first + i);
                if (count > 1 && outcome instanceof ValueOutcome.Refused refused
                        && refused.reason() == RefusalReason.QUEUE_FULL) {
                    // The queue may still have room for some of the values.
                    submitTogether(List.of(one));
                } else {
                    one.outcome.accept(outcome.further(i));
                }
            }
        });
    }
}
