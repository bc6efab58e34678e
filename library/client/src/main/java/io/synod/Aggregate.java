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
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs commands on the states of streams of one kind, such as all accounts. {@link Log#aggregateFrom} creates it. Keep
 * it for as long as the connection, since it holds the states of the 50,000 streams that were used last. It drops
 * states sooner if the heap is full. Thread-safe.
 *
 * <pre>{@code
 * Aggregate<Long, Long> accounts = log.aggregateFrom(() -> 0L, (balance, event) -> balance + event.value());
 * accounts.update("account-17", requestKey, balance -> balance >= 30 ? Append.of(-30L) : Append.empty());
 * }</pre>
 *
 * @param <S> the type of states
 * @param <T> the type of events
 */
public final class Aggregate<S, T> {

    private static final int STREAMS_MAX = 50_000;
    /** After a read that was needed, so many needless ones follow before kept states are trusted again. */
    private static final int READS_IN_DOUBT = 16;

    /** A read that has broken off, with all that it has folded. */
    record Unfinished<S, T>(AggregateMachine.Read<S> step, Fold.Run<S, T> run) {}

    /**
     * What the commands of one stream share.
     *
     * @param isOnTrial whether the fold is meant to be in place, but is run on unwritten events for as long as its
     *     states are immutable and it asks for no position (rule T19)
     */
    record Shared<S, T>(Fold<S, T> fold, boolean isOnTrial, AggregateMachine<S, Thread> machine,
            AtomicReference<@Nullable Unfinished<S, T>> unfinished) {}

    final Log<T> log;
    private final Fold<S, T> fold;
    /** The stream that was used longest ago comes first. The monitor of this field guards it. */
    private final LinkedHashMap<String, SoftReference<Shared<S, T>>> machines = new LinkedHashMap<>(16, 0.75f, true);
    private final AtomicInteger doubt = new AtomicInteger();
    /** As in {@link Shared}. The monitor of {@link #machines} guards it. */
    private boolean isOnTrial;

    Aggregate(Log<T> log, Fold<S, T> fold) {
        this.log = log;
        this.fold = fold;
        this.isOnTrial = fold.isInPlace() && log.updates().immutables().isImmutable(fold.initial().get());
    }

    /**
     * Returns an aggregate whose streams begin with another state if any of their events is erased. The events that
     * are left are folded onto that state. Without this call, the commands and reads of such a stream throw
     * {@link LogGoneException}. Give the initial state if the events that are left suffice.
     */
    public Aggregate<S, T> ifErasedFrom(Supplier<? extends S> initial) {
        return new Aggregate<>(log, new Fold<>(fold.initial(), initial, fold.evolve(), fold.copy(), fold.codec()));
    }

    /**
     * Works as {@link #ifErasedFrom} does, with a state that is shared or copied as the initial one is.
     *
     * @throws IllegalStateException if {@link Log#aggregateFrom} has made this aggregate
     * @throws IllegalArgumentException if the aggregate takes only immutable states, and this state is none
     */
    public Aggregate<S, T> ifErased(S initial) {
        if (fold.isInPlace()) {
            throw new IllegalStateException("an aggregate of aggregateFrom changes its states; use ifErasedFrom");
        }
        S own = fold.handOut(Objects.requireNonNull(initial, "the state of an erased stream is null"));
        return ifErasedFrom(() -> own);
    }

    /**
     * Appends what a function decides on a stream's state, with the guarantees and the exceptions of
     * {@link LogStream#update(Function)}. The function runs on the calling thread, and should have no effects: it may
     * first get a state that turns out to be outdated, and then runs again. What it returns or throws counts only once
     * its state is confirmed.
     *
     * <p>The function must neither change the state nor keep it, unless the aggregate copies its states. An event that
     * cannot be decoded is not written; the call throws that failure.
     *
     * @param stream the name of one stream
     * @param decide returns the append, or {@link Append#empty}. A value without a stream goes to this stream, and
     *     any other value only to its own.
     * @return the position of the command's first value; empty if it writes nothing
     * @throws LogGoneException also if an event of the stream is erased, unless {@link #ifErasedFrom} was given
     * @throws IllegalArgumentException also if the aggregate takes only immutable states, and the fold returns another
     */
    public Optional<Position> update(String stream, Function<? super S, Append<? extends T>> decide) {
        return update(stream, null, decide);
    }

    /**
     * Works as {@link #update(String, Function)} does, under an idempotency key. If an earlier call with this key has
     * written to the stream, the function does not count, and the result is that call's position. A call that writes
     * nothing does not use its key up.
     *
     * @param key identifies the request, with 1 to 64 characters of printable ASCII without spaces; null for none
     * @throws RepeatedCommandException if the call is a repeat, and the first call's events are erased
     * @throws RefusedException also if something other than a call on this stream has used the key
     * @throws IllegalArgumentException also if the append has moves and no value
     */
    public Optional<Position> update(String stream, @Nullable String key,
            Function<? super S, Append<? extends T>> decide) {
        return CallKey.run(key, own -> call(stream, own).update(decide));
    }

    /**
     * Works as {@link #update(String, Function)} does, and returns the result of the decision that has counted. The
     * result must hold no part of the state that the fold changes, unless the aggregate copies its states.
     */
    public <R> R decide(String stream, Function<? super S, Decision<R, T>> decide) {
        return decide(stream, null, decide);
    }

    /**
     * Works as {@link #decide(String, Function)} does, with a key as in {@link #update(String, String, Function)}.
     *
     * @throws RepeatedCommandException if an earlier call with this key was written, since the log holds no results
     */
    public <R> R decide(String stream, @Nullable String key, Function<? super S, Decision<R, T>> decide) {
        return CallKey.run(key, own -> call(stream, own).decide(decide));
    }

    /**
     * Returns a stream's state, with every event that any process appended before this call. The caller owns that
     * state. So the next call folds the whole stream again, unless the state is immutable or the aggregate copies it.
     * {@link #decide(String, Function)} answers a question about a state without that cost.
     *
     * @throws LogGoneException if retention may have dropped events of the stream, or if an event is erased and
     *     {@link #ifErasedFrom} was not given
     */
    public S read(String stream) {
        return call(stream, null).read();
    }

    private AggregateCall<S, T> call(String stream, @Nullable CallKey key) {
        return new AggregateCall<>(this, stream, key, doubt.get() > 0);
    }

    /** Two machines of one stream only cost conflicts, so a machine may be dropped while commands use it. */
    Shared<S, T> shared(String stream) {
        synchronized (machines) {
            SoftReference<Shared<S, T>> kept = machines.get(stream);
            Shared<S, T> shared = kept == null ? null : kept.get();
            if (shared == null) {
                var unused = StreamLimits.stream(stream);
                Fold<S, T> used = isOnTrial ? fold.ofImmutables() : fold;
                shared = new Shared<>(used, isOnTrial, new AggregateMachine<>(stream, used.isInPlace()),
                        new AtomicReference<>());
                machines.put(stream, new SoftReference<>(shared));
                if (machines.size() > STREAMS_MAX) {
                    machines.pollFirstEntry();
                }
            }
            return shared;
        }
    }

    /** Has all streams folded in place from now on. */
    void endTrial() {
        synchronized (machines) {
            if (isOnTrial) {
                isOnTrial = false;
                machines.clear();
            }
        }
    }

    /** Where other clients write the same streams, it is quicker to read at once. */
    void onRead(boolean wasNeeded) {
        doubt.updateAndGet(left -> wasNeeded ? READS_IN_DOUBT : Math.max(0, left - 1));
    }
}
