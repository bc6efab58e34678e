package io.synod;

import io.synod.internal.Failure;
import io.synod.internal.aggregate.AggregateMachine;
import io.synod.internal.aggregate.KeptState;
import io.synod.internal.read.ReadResult;
import io.synod.internal.read.UpdateQueue;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.StreamLimits;
import io.synod.protocol.stream.TraceContext;
import io.synod.submission.outcome.AppendOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * One command of an {@link Aggregate}: carries out the steps of an {@link AggregateMachine} on the calling thread. The
 * machine's monitor guards the machine.
 */
final class AggregateCall<S, T> {

    /** No fold gets this position, since {@link AggregateEvent#position} refuses it. */
    private static final Position UNWRITTEN = Position.of(LogId.UNKNOWN, 1, 0);

    private final Aggregate<S, T> aggregate;
    private final Log<T> log;
    private final List<String> streams;
    private final @Nullable CallKey key;
    /** The next two fields change only when the aggregate's trial ends. */
    private Aggregate.Shared<S, T> shared;
    private AggregateMachine<S, Thread>.Command command;

    /** Lets one command of the stream at a time read and decide. */
    private UpdateQueue<?>.@Nullable Permit permit;
    /** The next three fields describe the last decision. */
    private Append<? extends T> decided = Append.empty();
    private @Nullable Throwable thrown;
    private Tracing.@Nullable Span span;
    private boolean isRepeat;

    AggregateCall(Aggregate<S, T> aggregate, String stream, @Nullable CallKey key, boolean prefersRead) {
        this.aggregate = aggregate;
        this.log = aggregate.log;
        this.streams = List.of(stream);
        this.key = key;
        this.shared = aggregate.shared(stream);
        this.command =
                machine().call(Thread.currentThread(), key == null ? null : key.text, prefersRead, System.nanoTime());
    }

    private AggregateMachine<S, Thread> machine() {
        return shared.machine();
    }

    /** No append will confirm the state, so a quorum is asked at once. */
    S read() {
        command.confirmFirst();
        return decide(Decision::of);
    }

    @SuppressWarnings("ReferenceEquality") // only the state's own object is given away
    <R> R decide(Function<? super S, Decision<R, T>> decide) {
        AtomicReference<Decision<R, T>> last = new AtomicReference<>();
        Position at = update(state -> {
            Decision<R, T> decision = Objects.requireNonNull(decide.apply(state), "a command has returned null");
            last.set(decision);
            if (decision.result() == state && !log.updates().immutables().isImmutable(state)) {
                command.takeState();
            }
            return decision.append();
        }).orElse(null);
        if (key != null && isRepeat) {
            throw new RepeatedCommandException(key.text, at);
        }
        return Objects.requireNonNull(last.get()).result();
    }

    Optional<Position> update(Function<? super S, Append<? extends T>> decide) {
        log.submitAll();
        Throwable failure = null;
        try {
            return takeSteps(decide);
        } catch (Throwable e) {
            failure = e;
            throw e;
        } finally {
            closePermit();
            if (span != null) {
                TracedCalls.end(span, failure);
            }
        }
    }

    private Optional<Position> takeSteps(Function<? super S, Append<? extends T>> decide) {
        try {
            while (true) {
                AggregateMachine.Step<S> step;
                synchronized (machine()) {
                    step = machine().next(command, log.updates().seen().mark(), System.nanoTime());
                    if (permit != null) {
                        machine().borrow(step);
                    }
                }
                if (step instanceof AggregateMachine.Repeat<S> repeat) {
                    isRepeat = true;
                    return Optional.ofNullable(Log.positionOf(repeat.log(), repeat.first()));
                }
                if (step instanceof AggregateMachine.End<S> end) {
                    return resultOf(end.outcome());
                }
                take(step, decide);
            }
        } catch (InterruptedException e) {
            AtomicBoolean mayBeWritten = new AtomicBoolean();
            tell(now -> mayBeWritten.set(machine().abandon(command, now)));
            Thread.currentThread().interrupt();
            String text = "interrupted while updating " + streams;
            throw mayBeWritten.get() ? new UnknownOutcomeException(text + "; the append may be in the log")
                    : new SynodException(text + "; nothing is written", e);
        } catch (Failure e) {
            throw SynodException.of(e);
        }
    }

    private void take(AggregateMachine.Step<S> step, Function<? super S, Append<? extends T>> decide)
            throws InterruptedException {
        switch (step) {
            case AggregateMachine.Send<S> send -> send(send);
            case AggregateMachine.Wait<S> unused -> {
                LockSupport.park(this);
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
            }
            case AggregateMachine.Read<S> read when permit != null -> read(read);
            case AggregateMachine.Fold<S> own when permit != null -> fold(own);
            case AggregateMachine.Decide<S> on when permit != null -> attempt(on, decide);
            default -> permit = log.updates().queue().take(streams);
        }
    }

    /** Returns whether a state may be given to the machine, which shares the states of a fold on trial. */
    private boolean mayKeep(S state) {
        return !shared.isOnTrial() || log.updates().immutables().isImmutable(state);
    }

    /** Begins the command anew. The command is in no batch, so nothing of it can still be written. */
    private void foldInPlace() {
        aggregate.endTrial();
        shared = aggregate.shared(streams.getFirst());
        command = machine().call(Thread.currentThread(), key == null ? null : key.text, false, System.nanoTime());
    }

    private void closePermit() {
        if (permit != null) {
            permit.close();
            permit = null;
        }
    }

    private void tell(LongConsumer input) {
        List<Thread> woken = new ArrayList<>();
        synchronized (machine()) {
            input.accept(System.nanoTime());
            for (Thread next = machine().nextWoken(); next != null; next = machine().nextWoken()) {
                woken.add(next);
            }
        }
        woken.forEach(LockSupport::unpark);
    }

    /** To the machine, a read that this command finishes for an earlier one is only a slow read. */
    private void read(AggregateMachine.Read<S> step) throws InterruptedException {
        Aggregate.Unfinished<S, T> left = shared.unfinished().getAndSet(null);
        boolean resumes = left != null && left.step().serves(step);
        Aggregate.Unfinished<S, T> read = left != null && resumes ? left
                : new Aggregate.Unfinished<>(step,
                        new Fold.Run<>(shared.fold(), streams.getFirst(), step.after()));
        boolean continues = resumes || step.after() != null;
        ReadResult end;
        try {
            if (step.pauseNanosMax() > 0) {
                TimeUnit.NANOSECONDS.sleep(ThreadLocalRandom.current().nextLong(step.pauseNanosMax()));
            }
            end = read.run().read(log.pages(streams), read.step().isLinearizable() ? null : log.updates().seen().end());
        } catch (Failure.LogGone e) {
            if (!continues && step.isLinearizable()) {
                throw ((LogGoneException) SynodException.of(e)).suggesting("LogStream.updateRetained");
            }
            command.confirmFirst();
            tell(machine()::forget);
            return;
        } catch (InterruptedException | Failure e) {
            shared.unfinished().set(read);
            throw e;
        }
        log.onRead(end);
        if (step.after() != null) {
            aggregate.onRead(read.run().hasEvents());
        }
        // Not even a failure of the fold counts if an erased event may have caused it.
        if (read.run().hasFailed() && !read.step().isLinearizable()) {
            command.confirmFirst();
            tell(machine()::forget);
        } else if ((continues && end.mayPassErasure()) || isLossNew(read.step().after(), end)) {
            tell(machine()::forget);
        } else if (read.run().hasFailed() && isRefused(end.hasOmittedErased())) {
            // The fold may have failed only because it has missed an event.
            throw erased();
        } else {
            S state = read.run().state();
            if (mayKeep(state)) {
                tell(now -> machine().onRead(read.step(), state, read.run().keys, end, now));
            } else {
                foldInPlace();
            }
        }
    }

    /** A read hides a value whose erasure comes during the read, although the erasure lies beyond the read's end. */
    private static boolean isLossNew(@Nullable KeptState<?> continued, ReadResult end) {
        return continued != null && end.hasOmittedErased() && !continued.read().hasErased();
    }

    private boolean isRefused(boolean hasErased) {
        return hasErased && shared.fold().ifErased() == null;
    }

    private LogGoneException erased() {
        return new LogGoneException("an event of " + streams + " is erased, so its state may be wrong, and nothing is"
                + " written. Say by Aggregate.ifErasedFrom with which state such a stream begins");
    }

    /** If the fold throws, the read that follows meets the same failure, and reports it. */
    private void fold(AggregateMachine.Fold<S> own) {
        Fold.Run<S, T> run = new Fold.Run<>(shared.fold(), streams.getFirst(), own.after());
        run.fold(own.after().log(), own.first(), own.append());
        if (run.hasFailed()) {
            tell(machine()::forget);
        } else if (mayKeep(run.state())) {
            tell(now -> machine().onFolded(own, run.state(), run.keys, now));
        } else {
            foldInPlace();
        }
    }

    private void attempt(AggregateMachine.Decide<S> on, Function<? super S, Append<? extends T>> decide)
            throws InterruptedException {
        S own = shared.fold().handOut(on.state());
        S folded = on.state();
        AtomicAppend encoded = null;
        List<UnwrittenStreams> unwritten = new ArrayList<>(1);
        thrown = null;
        try {
            if (isRefused(command.hasErased())) {
                throw erased();
            }
            decided = Objects.requireNonNull(decide.apply(own),
                    "the function of an update has returned null; Append.empty() writes nothing").decidedOn(streams);
            if (!decided.values.isEmpty() || !decided.moves.isEmpty()) {
                decided = key == null ? decided : key.mark(decided, streams);
                AtomicAppend traced = encode(log.valuesOf(decided));
                folded = stateAfter(on.state(), traced.decodedValues(), unwritten);
                encoded = traced;
            }
        } catch (Exception | AssertionError e) {
            thrown = e;
        }
        if (unwritten.stream().anyMatch(UnwrittenStreams::isPositionAsked) || !mayKeep(folded)) {
            foldInPlace();
            return;
        }
        AtomicAppend append = encoded;
        S after = folded;
        tell(now -> machine().onDecided(command, on, append, after, now));
        closePermit();
    }

    /**
     * Folds the events from their bytes, so that the kept state is the one that a read would give.
     *
     * @param unwritten gets the mark of each event that the fold gets
     */
    private S stateAfter(S before, List<AtomicAppend.Value> values, List<UnwrittenStreams> unwritten) {
        S state = shared.fold().handOut(before);
        for (AtomicAppend.Value value : values) {
            if (!value.labels().streams().containsAll(streams)) {
                continue;
            }
            // A fold in place gets this event once it is in the log, where it must be readable.
            T event = log.codec().decode(value.bytes().toByteArray());
            if (!shared.fold().isInPlace()) {
                unwritten.add(new UnwrittenStreams(value.labels().streams()));
                state = shared.fold().apply(state, new AggregateEvent<>(streams.getFirst(), UNWRITTEN,
                        unwritten.getLast(), value.labels().headers(), event));
            }
        }
        return state;
    }

    private AtomicAppend encode(List<AtomicAppend.Value> values) {
        if (decided.conditions.size() >= StreamLimits.CONDITIONS_MAX) {
            throw new IllegalArgumentException("a command has " + decided.conditions.size()
                    + " conditions beside that of its stream; must have fewer than " + StreamLimits.CONDITIONS_MAX);
        }
        AtomicAppend append = Log.atomic(decided, values);
        span = span == null ? log.traced().start(decided) : span;
        TraceContext trace = span == null || command.isAlone() ? null : TracedCalls.contextOf(span);
        return trace == null ? append : trace.addTo(append, ProtocolLimits.VALUE_BYTES_USUAL);
    }

    private void send(AggregateMachine.Send<S> send) {
        LogPosition next = send.basis().next();
        Position since = Position.of(send.basis().log(), next.instance(), next.index());
        log.send(decided.ifUnchanged(streams.getFirst(), since), send.append(), outcome -> {
            log.updates().seen().note(outcome);
            tell(now -> machine().onOutcome(command, outcome, now));
        });
    }

    private Optional<Position> resultOf(@Nullable AppendOutcome outcome) {
        CompletableFuture<Position> position = new CompletableFuture<>();
        if (outcome != null) {
            log.complete(position, outcome);
            thrown = position.isCompletedExceptionally() ? position.exceptionNow() : null;
            thrown = thrown == null || key == null ? thrown : key.explain(thrown, command.hasErased());
        } else if (command.hasErased()) {
            if (key != null) {
                key.requireUnused(log, command.basis().log(), streams);
            }
            // The function does not run again if the read that found the erasure has given the same state.
            thrown = isRefused(true) ? erased() : thrown;
        }
        if (thrown != null) {
            Update.<RuntimeException>rethrow(thrown);
        }
        return outcome == null ? Optional.empty() : Optional.of(position.resultNow());
    }
}
