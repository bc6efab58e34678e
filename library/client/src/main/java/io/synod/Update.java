package io.synod;

import io.synod.internal.aggregate.ImmutableValues;
import io.synod.internal.aggregate.WrittenKeys;
import io.synod.internal.read.ReadResult;
import io.synod.internal.read.SeenLog;
import io.synod.internal.read.UpdateMachine;
import io.synod.internal.read.UpdateQueue;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.StreamLimits;
import io.synod.read.LogEnd;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One call of {@link LogStream#update}: carries out the steps of an {@link UpdateMachine} on the calling thread. */
final class Update<T> {

    /** What the updates of one {@link Synod} share. */
    record Shared(SeenLog seen, ImmutableValues immutables,
            UpdateQueue<UpdateMachine.Known<StreamEntry<byte[]>>> queue) {

        Shared() {
            this(new SeenLog(), new ImmutableValues(), new UpdateQueue<>(Duration.ofSeconds(1), Duration.ofSeconds(5)));
        }
    }

    private final Log<T> log;
    private final LogStream<T> view;
    private final List<String> streams;
    private final @Nullable Position from;
    private final boolean needsWhole;
    private final @Nullable CallKey key;
    /** Why the last attempt has written nothing; null if the function had nothing to write. */
    private @Nullable Throwable failure;
    private @Nullable Position written;
    /** What the function has last returned or thrown. */
    private Append<? extends T> decided = Append.empty();
    private @Nullable Throwable thrown;
    /** The append that is made of that decision; null if it writes nothing. */
    private @Nullable Append<? extends T> guarded;
    /** The history of the last attempt, as it was read and as it was decoded. */
    private List<StreamEntry<byte[]>> lastRead = List.of();
    private List<StreamEntry<T>> lastDecoded = List.of();

    /**
     * @param from where the history begins; null for the earliest value
     * @param needsWhole whether a history is refused if retention may have cut it
     * @throws IllegalArgumentException unless there are streams, and none of them is a prefix
     */
    Update(Log<T> log, LogStream<T> view, List<String> streams, @Nullable Position from, boolean needsWhole,
            @Nullable CallKey key) {
        if (streams.isEmpty()) {
            throw new IllegalArgumentException("an update needs named streams, and cannot guard the whole log");
        }
        streams.forEach(StreamLimits::stream);
        this.log = log;
        this.view = view;
        this.streams = streams.size() == 1 ? streams : streams.stream().distinct().toList();
        this.from = from;
        this.needsWhole = needsWhole;
        this.key = key;
    }

    Optional<Position> run(Function<? super History<T>, Append<? extends T>> decide) {
        long calledNanos = System.nanoTime();
        log.submitAll();
        try (var permit = log.updates().queue().take(streams)) {
            // Only whole histories are the same for all updates of the streams.
            var machine = new UpdateMachine<>(needsWhole ? permit.heritage() : null, log.updates().seen().mark(),
                    calledNanos, System.nanoTime());
            UpdateMachine.Step step = machine.begin();
            while (!(step instanceof UpdateMachine.End)) {
                step = step instanceof UpdateMachine.Read read ? read(read, machine)
                        : attempt(decide, (UpdateMachine.Decide) step, machine);
            }
            permit.leave(needsWhole ? machine.known() : null);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SynodException("interrupted while updating " + streams + "; nothing is written", e);
        }
        if (failure != null) {
            Update.<RuntimeException>rethrow(failure);
        }
        return Optional.ofNullable(written);
    }

    @SuppressWarnings("unchecked") // a function in Kotlin throws checked exceptions, which its caller expects unwrapped
    static <X extends Throwable> void rethrow(Throwable thrown) throws X {
        throw (X) thrown;
    }

    private UpdateMachine.Step read(UpdateMachine.Read read, UpdateMachine<StreamEntry<byte[]>> machine)
            throws InterruptedException {
        if (read.pauseNanosMax() > 0) {
            TimeUnit.NANOSECONDS.sleep(ThreadLocalRandom.current().nextLong(read.pauseNanosMax()));
        }
        ReadResult after = read.after();
        Entries entries = new Entries(null, false);
        try {
            LogEnd seen = read.isLinearizable() ? null : log.updates().seen().end();
            ReadResult end = after == null ? view.read(from, needsWhole, seen, entries)
                    : view.readAfter(after, needsWhole, seen, entries);
            return machine.onRead(List.copyOf(entries.all()), end);
        } catch (LogGoneException e) {
            failure = needsWhole ? e.suggesting("updateRetained") : e;
            return machine.onReadGone();
        } catch (SynodException e) {
            if (failure != null) {
                e.addSuppressed(failure);
            }
            throw e;
        }
    }

    private UpdateMachine.Step attempt(Function<? super History<T>, Append<? extends T>> decide,
            UpdateMachine.Decide step, UpdateMachine<StreamEntry<byte[]>> machine) {
        var known = Objects.requireNonNull(machine.known());
        failure = null;
        if (key != null) {
            WrittenKeys keys = new WrittenKeys();
            known.entries().forEach(one -> keys.note(one.headers(), one.position().place(), one.time().toEpochMilli()));
            LogPosition first = keys.firstOf(key.text);
            if (first != null) {
                written = Log.positionOf(known.end().log(), first);
                return new UpdateMachine.End();
            }
        }
        if (!step.isConfirmation()) {
            decide(decide, known);
        }
        failure = thrown;
        // An append with a move has no room for a guard.
        boolean takesMark = decided.moves.isEmpty();
        CompletableFuture<Position> outcome = null;
        try {
            if (guarded != null && (takesMark || machine.isConfirmed())) {
                outcome = log.append(guarded, takesMark ? machine.mark() : AtomicAppend.NO_MARK);
            }
        } catch (Exception | AssertionError e) {
            failure = e;
        }
        if (outcome == null) {
            if (key != null && machine.isConfirmed() && isPartial(known.end())) {
                key.requireUnused(log, known.end().log(), streams);
            }
            return machine.onUnwritten();
        }
        try {
            written = outcome.get();
            return new UpdateMachine.End();
        } catch (ExecutionException e) {
            failure = e.getCause() instanceof SynodException told ? told : SynodException.of(e);
            if (key != null && machine.isConfirmed()) {
                failure = key.explain(failure, isPartial(known.end()));
            }
            return afterRefusal(failure, machine);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnknownOutcomeException(
                    "interrupted while updating " + streams + "; the append may be in the log");
        }
    }

    private void decide(Function<? super History<T>, Append<? extends T>> decide,
            UpdateMachine.Known<StreamEntry<byte[]>> known) {
        thrown = null;
        guarded = null;
        History<T> history = null;
        try {
            history = view.historyOf(decoded(known.entries()), known.end(), false);
            if (acceptsLosses()) {
                history.acceptCut();
                history.acceptErasure();
            }
            decided = Objects.requireNonNull(decide.apply(history),
                    "the function of an update has returned null; Append.empty() writes nothing").decidedOn(streams);
            if (!decided.values.isEmpty() || !decided.moves.isEmpty()) {
                guarded = (key == null ? decided : key.mark(decided, streams)).ifUnchanged(history);
            }
        } catch (Exception | AssertionError e) {
            thrown = e;
        }
        // A refusal or an exception of the function may rest on the loss just as an append may.
        if (history != null && history.hasOverlookedLoss() && !(thrown instanceof LogGoneException)) {
            LogGoneException refusal = history.refusal();
            if (thrown != null) {
                refusal.addSuppressed(thrown);
            }
            thrown = refusal;
        }
    }

    /** Returns whether the streams may have had values that the history lacks. */
    private boolean isPartial(ReadResult end) {
        return end.hasOmittedErased() || !end.isComplete() || from != null;
    }

    /** Returns whether this is a call of {@link LogStream#updateRetained}. */
    private boolean acceptsLosses() {
        return !needsWhole && from == null;
    }

    /** Decodes what is new, and what the last attempt may have changed. A codec may hand out the bytes themselves. */
    @SuppressWarnings("ReferenceEquality") // a history that is continued keeps its entries
    private List<StreamEntry<T>> decoded(List<StreamEntry<byte[]>> entries) {
        List<StreamEntry<T>> all = new ArrayList<>(entries.size());
        for (StreamEntry<byte[]> one : entries) {
            int at = all.size();
            boolean isKept = at < lastRead.size() && lastRead.get(at) == one
                    && log.updates().immutables().isImmutable(lastDecoded.get(at).value());
            all.add(isKept ? lastDecoded.get(at) : new StreamEntry<>(one.position(), one.time(), one.streams(),
                    one.headers(), log.codec().decode(one.value().clone())));
        }
        lastRead = entries;
        lastDecoded = all;
        return all;
    }

    private UpdateMachine.Step afterRefusal(Throwable why, UpdateMachine<?> machine) {
        if (why instanceof ConflictException conflict && conflict.conflicts().stream()
                .anyMatch(one -> one.kind() == ConflictException.Kind.STREAM && streams.contains(one.name()))) {
            return machine.onConflict(System.nanoTime());
        }
        if (why instanceof LogGoneException && decided.conditions.isEmpty() && decided.moves.isEmpty()) {
            return machine.onPositionGone(System.nanoTime());
        }
        boolean isFinal = why instanceof UnknownOutcomeException
                || why instanceof RefusedException refused && refused.reason() == RefusedException.Reason.UNAVAILABLE;
        return isFinal ? new UpdateMachine.End() : machine.onUnwritten();
    }
}
