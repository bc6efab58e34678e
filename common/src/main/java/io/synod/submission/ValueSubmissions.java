package io.synod.submission;

import io.synod.client.Admission;
import io.synod.client.Client;
import io.synod.client.ClientOutput;
import io.synod.client.RefusalReason;
import io.synod.client.ValueKey;
import io.synod.protocol.Bytes;
import io.synod.role.Output;
import io.synod.runtime.EventLoop;
import io.synod.runtime.OutputSink;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Passes values from any thread to the client, which runs on the event loop's thread and takes all waiting values at
 * once. The values of one thread stay in their order. If too many calls wait, or the client's queue is full, a value is
 * refused and its caller is told at once.
 *
 * <p>A value is <em>outstanding</em> from the time the client takes it until it has an outcome. A second value with the
 * same idempotency key is not submitted during that time. It shares the first value's outcome if the two are equal, and
 * is refused if they differ.
 */
public final class ValueSubmissions implements OutputSink {

    /** The maximum number of calls of {@code submit} that may wait for the event loop to take their values. */
    private static final int WAITING_MAX = 1 << 17;
    /**
     * The client's lane that carries all values. A lane is an ordered sequence of values with its own session. All
     * threads use the same lane, so that their values can share log entries and datagrams.
     */
    private static final int LANE = 0;
    private static final ValueOutcome QUEUE_FULL = new ValueOutcome.Refused(RefusalReason.QUEUE_FULL);

    /** Receives the outcomes of the values that one call submitted. It must not block. */
    @FunctionalInterface
    public interface Outcomes {

        /**
         * Receives the common outcome of consecutive values.
         *
         * @param first the index of the first of these values in the submitted list, from 0
         * @param count the number of these values, 1 or more
         * @param outcome the outcome of the first value; {@link ValueOutcome#further} gives the outcomes of the others
         */
        void accept(int first, int count, ValueOutcome outcome);
    }

    /** The values of one call, with their keys; {@code keys} is null if the values have none. */
    private static final class Arrival {
        private final List<Bytes> values;
        private final @Nullable List<ValueKey> keys;
        private final Outcomes outcomes;
        /**
         * How many of the call's values, counted from the first, are handled. A handled value either has its outcome,
         * or waits for its outcome in {@code pending} or {@code keyed}. Only the loop's thread uses this count.
         */
        private int handled;

        Arrival(List<Bytes> values, @Nullable List<ValueKey> keys, Outcomes outcomes) {
            this.values = values;
            this.keys = keys;
            this.outcomes = outcomes;
        }

        /**
         * Passes an outcome to the caller. The values are marked as handled beforehand, so that they get no second
         * outcome if the caller's code throws.
         */
        void tell(int first, int count, ValueOutcome outcome) {
            handled = Math.max(handled, first + count);
            outcomes.accept(first, count, outcome);
        }

        void tellUnhandled(ValueOutcome outcome) {
            if (handled < values.size()) {
                tell(handled, values.size() - handled, outcome);
            }
        }
    }

    /**
     * A call whose values the client has taken. The values have no idempotency keys. {@code told} counts the values
     * whose outcomes the caller has already received.
     */
    private static final class Pending {
        private final long serial;
        private final int count;
        private final Outcomes outcomes;
        private int told;

        Pending(long serial, int count, Outcomes outcomes) {
            this.serial = serial;
            this.count = count;
            this.outcomes = outcomes;
        }
    }

    private final Client client;
    private final Supplier<EventLoop> loop;
    private final ConcurrentLinkedQueue<Arrival> arrivals = new ConcurrentLinkedQueue<>();
    /** How many calls wait for the event loop. The thread that raises this count from 0 wakes the loop. */
    private final AtomicInteger waiting = new AtomicInteger();
    /**
     * The calls that have no keys and still wait for outcomes, in the order in which the client took their values. Only
     * the loop's thread uses this queue.
     */
    private final ArrayDeque<Pending> pending = new ArrayDeque<>();
    private final KeysUnderWay keyed = new KeysUnderWay();
    private final AtomicBoolean followsLoop = new AtomicBoolean();
    private volatile LongConsumer latencyNanos = nanos -> {};

    public ValueSubmissions(Client client, Supplier<EventLoop> loop) {
        this.client = client;
        this.loop = loop;
    }

    /**
     * Sets the listener for the latency of each decided value, in nanoseconds. The listener runs on the loop's thread.
     */
    public void setLatencyListener(LongConsumer listener) {
        latencyNanos = listener;
    }

    /**
     * Submits a value. The returned future is completed on the event loop's thread, or at once if the value cannot be
     * queued.
     *
     * @param value the value, whose bytes must not be changed afterwards
     * @param key the value's idempotency key, null if it has none
     */
    public CompletableFuture<ValueOutcome> submit(Bytes value, @Nullable Bytes key) {
        CompletableFuture<ValueOutcome> outcome = new CompletableFuture<>();
        submit(value, key, outcome::complete);
        return outcome;
    }

    /**
     * Submits a value.
     *
     * @param value the value, whose bytes must not be changed afterwards
     * @param key the value's idempotency key, null if it has none
     * @param outcome receives the outcome once, on the loop's thread, or on the calling thread if the value cannot be
     *     queued; must not block
     */
    public void submit(Bytes value, @Nullable Bytes key, Consumer<ValueOutcome> outcome) {
        submit(List.of(value), key == null ? null : List.of(key), (first, count, known) -> outcome.accept(known));
    }

    /**
     * Submits values in their order. If the values have no keys, the client normally takes either all of them or none.
     * But if a value is too large, that value is refused, and the other values are submitted one by one.
     *
     * @param values one or more values; neither the list nor the values may be changed afterwards
     * @param keys the idempotency key of each value, null if none has one
     * @param outcomes receives each value's outcome once, on the loop's thread, or on the calling thread if the value
     *     cannot be queued
     */
    public void submit(List<Bytes> values, @Nullable List<Bytes> keys, Outcomes outcomes) {
        Arrival arrival = new Arrival(values, keys == null ? null : keysOf(keys, values), outcomes);
        int before = waiting.getAndIncrement();
        if (before >= WAITING_MAX) {
            waiting.decrementAndGet();
            outcomes.accept(0, values.size(), QUEUE_FULL);
            return;
        }
        arrivals.add(arrival);
        EventLoop target = loop.get();
        if (!followsLoop.get() && followsLoop.compareAndSet(false, true)) {
            target.whenEnded(() -> end(target));
        }
        if (before == 0 && !target.execute((nowNanos, effects) -> takeAll(nowNanos)) || hasEnded(target)) {
            refuseAll(target);
        }
    }

    private static List<ValueKey> keysOf(List<Bytes> keys, List<Bytes> values) {
        List<ValueKey> all = new ArrayList<>(keys.size());
        for (int i = 0; i < keys.size(); i++) {
            all.add(ValueKey.of(keys.get(i), values.get(i)));
        }
        return all;
    }

    private static boolean hasEnded(EventLoop loop) {
        return loop.state() == EventLoop.State.STOPPED || loop.state() == EventLoop.State.FAILED;
    }

    private static String whyEnded(EventLoop loop) {
        Throwable failure = loop.failure();
        return failure == null ? "the node has stopped" : failure.toString();
    }

    /**
     * Gives every outstanding value an outcome after the event loop has ended. The client cannot report these outcomes
     * itself if the loop has failed.
     */
    private void end(EventLoop target) {
        ValueOutcome failed = new ValueOutcome.NodeFailed(whyEnded(target));
        for (Pending next = pending.pollFirst(); next != null; next = pending.pollFirst()) {
            next.outcomes.accept(next.told, next.count - next.told, failed);
        }
        keyed.completeAll(failed);
        refuseAll(target);
    }

    private void refuseAll(EventLoop target) {
        ValueOutcome why = hasEnded(target)
                ? new ValueOutcome.Refused(RefusalReason.NOT_RUNNING, whyEnded(target))
                : QUEUE_FULL;
        int taken;
        do {
            taken = 0;
            for (Arrival next = arrivals.poll(); next != null; next = arrivals.poll()) {
                taken++;
                next.outcomes.accept(0, next.values.size(), why);
            }
            // Repeat if more calls arrived meanwhile. They saw a count above 0 and did not wake the event loop, so
            // nobody else would answer them. Once the event loop has ended, submit() refuses new calls itself.
        } while (waiting.addAndGet(-taken) > 0 && !hasEnded(target));
    }

    private void takeAll(long nowNanos) {
        List<Arrival> unkeyed = new ArrayList<>();
        Arrival next = null;
        try {
            int taken;
            do {
                taken = 0;
                for (next = arrivals.poll(); next != null; next = arrivals.poll()) {
                    taken++;
                    if (next.keys == null) {
                        unkeyed.add(next);
                    } else {
                        take(unkeyed, nowNanos);
                        takeKeyed(next, next.keys, nowNanos);
                    }
                }
                take(unkeyed, nowNanos);
                // Repeat if more calls arrived meanwhile. They saw a count above 0 and did not wake the event loop, so
                // nobody else would take them.
            } while (waiting.addAndGet(-taken) > 0);
        } catch (RuntimeException | Error e) {
            // The exception ends the event loop, and end() then gives an outcome to all queued and outstanding values.
            // But end() would miss the values that have left the queue and have not been taken by the client yet, so
            // fail those values here.
            ValueOutcome failed = new ValueOutcome.NodeFailed(e.toString());
            unkeyed.forEach(arrival -> arrival.tellUnhandled(failed));
            if (next != null) {
                next.tellUnhandled(failed);
            }
            throw e;
        }
    }

    /**
     * Submits the values of several calls together, and then empties the list. If the client refuses the combined
     * values, each call is tried separately.
     */
    private void take(List<Arrival> unkeyed, long nowNanos) {
        if (unkeyed.isEmpty()) {
            return;
        }
        Admission all = client.submit(LANE, valuesOf(unkeyed), nowNanos);
        long serial = all.firstSerial();
        for (Arrival arrival : unkeyed) {
            int count = arrival.values.size();
            if (all.isTaken()) {
                pending.addLast(new Pending(serial, count, arrival.outcomes));
                arrival.handled = count;
                serial += count;
            } else {
                takeAlone(arrival, 0, count, nowNanos);
            }
        }
        unkeyed.clear();
    }

    /**
     * Submits {@code count} values of one call, from the index {@code from} on. If a value is too large, each value is
     * submitted by itself, so that only the oversized value is refused.
     */
    private void takeAlone(Arrival arrival, int from, int count, long nowNanos) {
        Admission admission = client.submit(LANE, arrival.values.subList(from, from + count), nowNanos);
        RefusalReason refusal = admission.refusal();
        if (refusal == null) {
            // The lambda must not capture the Arrival object, or the values would stay in memory until their outcomes
            // are known.
            Outcomes outcomes = arrival.outcomes;
            pending.addLast(new Pending(admission.firstSerial(), count,
                    (first, told, outcome) -> outcomes.accept(from + first, told, outcome)));
            arrival.handled = from + count;
        } else if (refusal == RefusalReason.TOO_LARGE && count > 1) {
            for (int i = 0; i < count; i++) {
                takeAlone(arrival, from + i, 1, nowNanos);
            }
        } else {
            arrival.tell(from, count, new ValueOutcome.Refused(refusal));
        }
    }

    private static List<Bytes> valuesOf(List<Arrival> arrivals) {
        if (arrivals.size() == 1) {
            return arrivals.getFirst().values;
        }
        List<Bytes> values = new ArrayList<>();
        for (Arrival arrival : arrivals) {
            values.addAll(arrival.values);
        }
        return values;
    }

    private void takeKeyed(Arrival arrival, List<ValueKey> keys, long nowNanos) {
        for (int i = 0; i < keys.size(); i++) {
            int at = i;
            Consumer<ValueOutcome> outcome = known -> arrival.tell(at, 1, known);
            if (!keyed.join(keys.get(i), outcome)) {
                Admission admission = client.submit(LANE, keys.get(i), arrival.values.get(i), nowNanos);
                RefusalReason refusal = admission.refusal();
                if (refusal == null) {
                    keyed.begin(admission.firstSerial(), keys.get(i), outcome);
                } else {
                    outcome.accept(new ValueOutcome.Refused(refusal));
                }
            }
            arrival.handled = i + 1;
        }
    }

    @Override
    public void accept(Output output) {
        if (!(output instanceof ClientOutput own)) {
            return;
        }
        switch (own) {
            case ClientOutput.Decided decided -> {
                for (int i = 0; i < decided.count(); i++) {
                    latencyNanos.accept(decided.latencyNanos());
                }
                complete(decided.firstSerial(), decided.count(),
                        new ValueOutcome.Decided(client.logId(), decided.instance(), decided.firstIndex()));
            }
            case ClientOutput.Refused refused ->
                    complete(refused.firstSerial(), refused.count(), new ValueOutcome.Refused(refused.reason()));
            case ClientOutput.Unknown unknown -> complete(unknown.firstSerial(), unknown.count(),
                    new ValueOutcome.Unknown(unknown.session(), unknown.firstNumber()));
            case ClientOutput.SessionOpened unused -> {}
            case ClientOutput.SessionLost unused -> {}
        }
    }

    /**
     * Passes an outcome to the callers. The outcomes of values without a key arrive in the order in which the client
     * took the values. The outcomes of values with a key arrive one by one, in any order.
     */
    private void complete(long firstSerial, int count, ValueOutcome outcome) {
        if (count == 1 && keyed.complete(firstSerial, outcome)) {
            return;
        }
        int done = 0;
        while (done < count) {
            Pending next = pending.peekFirst();
            if (next == null || next.serial + next.told != firstSerial + done) {
                return;
            }
            int step = Math.min(count - done, next.count - next.told);
            next.outcomes.accept(next.told, step, outcome.further(done));
            next.told += step;
            if (next.told == next.count) {
                pending.removeFirst();
            }
            done += step;
        }
    }
}
