package io.synod;

import io.synod.internal.aggregate.AggregateMachine;
import io.synod.protocol.stream.StreamLimits;
import java.lang.ref.SoftReference;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Runs commands on the states of streams of one kind, such as all accounts. {@link Log#aggregate} creates it. Keep it
 * for as long as the connection, since it holds the states of the 50,000 streams that were used last. It drops states
 * sooner if the heap is full. Thread-safe.
 *
 * <pre>{@code
 * Aggregate<Long, Long> accounts = log.aggregate(0L, Long::sum);
 * accounts.update("account-17", balance -> balance >= 30 ? Append.of(-30L) : Append.empty());
 * }</pre>
 *
 * @param <S> the type of states
 * @param <T> the type of events
 */
public final class Aggregate<S, T> {

    private static final int STREAMS_MAX = 50_000;
    /** After a read that was needed, so many needless ones follow before kept states are trusted again. */
    private static final int READS_IN_DOUBT = 16;

    final Log<T> log;
    final Fold<S, T> fold;
    /** The stream that was used longest ago comes first. The monitor of this field guards it. */
    private final LinkedHashMap<String, SoftReference<AggregateMachine<S, Thread>>> machines =
            new LinkedHashMap<>(16, 0.75f, true);
    private final AtomicInteger doubt = new AtomicInteger();

    Aggregate(Log<T> log, Fold<S, T> fold) {
        this.log = log;
        this.fold = fold;
    }

    /**
     * Returns an aggregate whose streams begin with another state if any of their events is erased. Erased events are
     * left out in either case.
     */
    public Aggregate<S, T> ifErased(S initial) {
        return new Aggregate<>(log, new Fold<>(fold.initial(), initial, fold.evolve(), fold.copy(), fold.codec()));
    }

    /**
     * Returns an aggregate that copies states by a function. Each command and each fold gets a copy, so that it may
     * change its argument. By default the library copies all that a replicated object may hold, and shares immutable
     * records. Pass {@code state -> state} for a large state that nobody changes.
     */
    public Aggregate<S, T> copiedBy(UnaryOperator<S> copy) {
        return new Aggregate<>(log, new Fold<>(fold.initial(), fold.ifErased(), fold.evolve(), copy, fold.codec()));
    }

    /**
     * Appends what a function decides on a stream's state, with the guarantees and the exceptions of
     * {@link LogStream#update(Function)}. The function runs on the calling thread, and should have no effects: it may
     * first get a state that turns out to be outdated, and then runs again. What it returns or throws counts only once
     * its state is confirmed.
     *
     * <p>Commands that wait for one stream share an append, unless they have a key, a move or a condition. An event
     * that cannot be decoded or folded is not written; the call throws that failure.
     *
     * @param stream the name of one stream
     * @param decide returns the append, or {@link Append#empty}. A value without a stream goes to this stream, and
     *     any other value only to its own. A warning is logged if this stream gets no value
     * @return the position of the command's first value; empty if it writes nothing
     * @throws IllegalArgumentException also if the state cannot be {@linkplain #copiedBy copied}
     */
    public Optional<Position> update(String stream, Function<? super S, Append<? extends T>> decide) {
        return new AggregateCall<>(this, stream, machineOf(stream), doubt.get() > 0).run(decide);
    }

    /** Works as {@link #update} does, and returns the result of the decision that has counted. */
    public <R> R decide(String stream, Function<? super S, Decision<R, T>> decide) {
        AtomicReference<Decision<R, T>> last = new AtomicReference<>();
        var unused = update(stream, state -> {
            Decision<R, T> decision = Objects.requireNonNull(decide.apply(state), "a command has returned null");
            last.set(decision);
            return decision.append();
        });
        return Objects.requireNonNull(last.get()).result();
    }

    /** Returns a copy of a stream's state, with every event that any process appended before this call. */
    public S read(String stream) {
        return decide(stream, Decision::of);
    }

    /** Two machines of one stream only cost conflicts, so a machine may be dropped while commands use it. */
    private AggregateMachine<S, Thread> machineOf(String stream) {
        synchronized (machines) {
            SoftReference<AggregateMachine<S, Thread>> kept = machines.get(stream);
            AggregateMachine<S, Thread> machine = kept == null ? null : kept.get();
            if (machine == null) {
                var unused = StreamLimits.stream(stream);
                machine = new AggregateMachine<>(stream);
                machines.put(stream, new SoftReference<>(machine));
                if (machines.size() > STREAMS_MAX) {
                    machines.pollFirstEntry();
                }
            }
            return machine;
        }
    }

    /** Where other clients write the same streams, or commands write nothing, it is quicker to read at once. */
    void onRead(boolean wasNeeded) {
        doubt.updateAndGet(left -> wasNeeded ? READS_IN_DOUBT : Math.max(0, left - 1));
    }
}
