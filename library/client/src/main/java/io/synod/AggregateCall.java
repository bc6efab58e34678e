package io.synod;

import io.synod.internal.Failure;
import io.synod.internal.aggregate.AggregateMachine;
import io.synod.internal.aggregate.KeptState;
import io.synod.internal.read.ReadResult;
import io.synod.internal.read.UpdateQueue;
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
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * One command of an {@link Aggregate}: carries out the steps of an {@link AggregateMachine} on the calling thread. The
 * machine's monitor guards the machine.
 */
final class AggregateCall<S, T> {

    private final Aggregate<S, T> aggregate;
    private final Log<T> log;
    private final List<String> streams;
    private final AggregateMachine<S, Thread> machine;
    private final AggregateMachine<S, Thread>.Command command;

    /** Lets one command of the stream at a time read and decide. */
    private UpdateQueue<?>.@Nullable Permit permit;
    /** The next three fields describe the last decision. */
    private Append<? extends T> decided = Append.empty();
    private @Nullable Throwable thrown;
    private Tracing.@Nullable Span span;

    AggregateCall(Aggregate<S, T> aggregate, String stream, AggregateMachine<S, Thread> machine, boolean prefersRead) {
        this.aggregate = aggregate;
        this.log = aggregate.log;
        this.streams = List.of(stream);
        this.machine = machine;
        this.command = machine.call(Thread.currentThread(), prefersRead, System.nanoTime());
    }

    Optional<Position> run(Function<? super S, Append<? extends T>> decide) {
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
                synchronized (machine) {
                    step = machine.next(command, log.updates().erasures().gap(), System.nanoTime());
                }
                if (step instanceof AggregateMachine.End<S> end) {
                    return resultOf(end.outcome());
                }
                take(step, decide);
            }
        } catch (InterruptedException e) {
            AtomicBoolean mayBeWritten = new AtomicBoolean();
            tell(now -> mayBeWritten.set(machine.abandon(command, now)));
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
            case AggregateMachine.AskErasures<S> ask -> {
                if (!log.updates().erasures().ask(log.pages(streams), ask.kept())) {
                    command.readFirst();
                }
            }
            case AggregateMachine.Send<S> send -> send(send);
            case AggregateMachine.Wait<S> unused -> {
                LockSupport.park(this);
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
            }
            case AggregateMachine.Read<S> read when permit != null -> read(read);
            case AggregateMachine.Decide<S> on when permit != null -> decide(on, decide);
            default -> permit = log.updates().queue().take(streams);
        }
    }

    private void closePermit() {
        if (permit != null) {
            permit.close();
            permit = null;
        }
    }

    private void tell(LongConsumer input) {
        List<Thread> woken = new ArrayList<>();
        synchronized (machine) {
            input.accept(System.nanoTime());
            for (Thread next = machine.nextWoken(); next != null; next = machine.nextWoken()) {
                woken.add(next);
            }
        }
        woken.forEach(LockSupport::unpark);
    }

    private void read(AggregateMachine.Read<S> read) throws InterruptedException {
        if (read.pauseNanosMax() > 0) {
            TimeUnit.NANOSECONDS.sleep(ThreadLocalRandom.current().nextLong(read.pauseNanosMax()));
        }
        KeptState<S> after = read.after();
        if (after == null) {
            load(read);
            return;
        }
        Fold.Run<S, T> run = new Fold.Run<>(aggregate.fold, after.state(), after.next());
        try {
            ReadResult end = log.pages(streams).readAfter(after.log(), after.readFrom(), false, null, run);
            aggregate.onRead(run.hasEvents());
            // The machine drops a state that an erasure may have passed.
            onRead(read, end.mayPassErasure() ? after.state() : run.state(), end);
        } catch (Failure.LogGone e) {
            tell(machine::forget);
        }
    }

    /** Only the end of a read tells whether events were erased, so such a stream is folded a second time. */
    private void load(AggregateMachine.Read<S> read) throws InterruptedException {
        Fold<S, T> fold = aggregate.fold;
        Fold.Run<S, T> run = new Fold.Run<>(fold, fold.initial(), LogPosition.NOWHERE);
        ReadResult end = log.pages(streams).readWhole(run);
        if (end.hasOmittedErased()) {
            run = new Fold.Run<>(fold, fold.ifErased(), LogPosition.NOWHERE);
            end = log.pages(streams).readWhole(run);
        }
        onRead(read, run.state(), end);
    }

    private void onRead(AggregateMachine.Read<S> read, S state, ReadResult end) {
        log.onRead(end);
        tell(now -> machine.onRead(read, state, end, now));
    }

    private void decide(AggregateMachine.Decide<S> on, Function<? super S, Append<? extends T>> decide)
            throws InterruptedException {
        S copy = aggregate.fold.copy().apply(on.state());
        Fold.Run<S, T> run = new Fold.Run<>(aggregate.fold, on.state(), LogPosition.NOWHERE);
        AtomicAppend encoded = null;
        thrown = null;
        try {
            decided = Objects.requireNonNull(decide.apply(copy),
                    "the function of an update has returned null; Append.empty() writes nothing").otherwiseTo(streams);
            encoded = decided.values.isEmpty() && decided.moves.isEmpty() ? null : encode(run);
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception | AssertionError e) {
            thrown = e;
        }
        AtomicAppend append = encoded;
        if (append == null) {
            aggregate.onRead(true);
        }
        S after = append == null ? on.state() : run.state();
        tell(now -> machine.onDecided(command, on, append, after, now));
        closePermit();
    }

    /** Folds the events from their bytes, so that the kept state is the one that a read would give. */
    private AtomicAppend encode(Fold.Run<S, T> run) throws InterruptedException {
        if (decided.conditions.size() >= StreamLimits.CONDITIONS_MAX) {
            throw new IllegalArgumentException("a command has " + decided.conditions.size()
                    + " conditions beside that of its stream; must have fewer than " + StreamLimits.CONDITIONS_MAX);
        }
        log.updates().strays().check(streams, decided);
        List<AtomicAppend.Value> values = log.valuesOf(decided);
        AtomicAppend append = Log.atomic(decided, values);
        for (AtomicAppend.Value value : values) {
            if (value.labels().streams().containsAll(streams)) {
                run.add(value.bytes());
            }
        }
        span = span == null ? log.traced().start(decided) : span;
        TraceContext trace = span == null || command.isAlone() ? null : log.traceOf(span, decided);
        return trace == null ? append : trace.addTo(append, ProtocolLimits.VALUE_BYTES_USUAL);
    }

    private void send(AggregateMachine.Send<S> send) {
        LogPosition next = send.basis().next();
        Position since = Position.of(send.basis().log(), next.instance(), next.index());
        log.send(decided.ifUnchanged(streams.getFirst(), since), send.append(),
                outcome -> tell(now -> machine.onOutcome(command, outcome, now)));
    }

    private Optional<Position> resultOf(@Nullable AppendOutcome outcome) {
        CompletableFuture<Position> position = new CompletableFuture<>();
        if (outcome != null) {
            log.complete(position, outcome);
            thrown = position.isCompletedExceptionally() ? position.exceptionNow() : null;
        }
        if (thrown != null) {
            Update.<RuntimeException>rethrow(thrown);
        }
        return outcome == null ? Optional.empty() : Optional.of(position.resultNow());
    }
}
