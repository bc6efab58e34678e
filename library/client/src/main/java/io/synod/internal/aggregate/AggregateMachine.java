package io.synod.internal.aggregate;

import io.synod.client.output.RefusalReason;
import io.synod.internal.read.ReadResult;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.StreamLimits;
import io.synod.role.Deterministic;
import io.synod.submission.outcome.AppendOutcome;
import io.synod.submission.outcome.AppendOutcome.Obstacle;
import io.synod.submission.outcome.ValueOutcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides the steps of all commands of one client on one stream (rules T18 to T20). A command decides on the state
 * that the command before it has left, and joins the last <em>batch</em>. Only the first batch is under way. If it
 * fails, all later commands decide again. Each caller asks for its {@linkplain #next next step} until that is the end.
 *
 * <p>A state that is folded <em>in place</em> cannot be taken back. It therefore gets only events that are in the log,
 * and a command waits for the batch before it.
 *
 * @param <S> the type of the state
 * @param <C> the type of callers
 */
@Deterministic
public final class AggregateMachine<S, C> {

    private static final long RETRY_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);
    private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long PAUSE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(200);
    private static final int SHARED_BYTES_MAX = 64 << 10;
    /** A read fetches the client's own events since the last read again, so it is not put off for ever. */
    private static final int UNREAD_MAX = 10_000;
    private static final long LONG_AGO = 1L << 61;

    /** What the caller of a command does next. Only {@link Send} binds it; it may ask again in place of another. */
    public sealed interface Step<S> {}

    /** The caller folds the events of an acknowledged append, and answers with {@link #onFolded} or {@link #forget}. */
    public record Fold<S>(KeptState<S> after, AtomicAppend append, LogPosition first,
            long currentNanos) implements Step<S> {}

    /**
     * The caller reads, and answers with {@link #onRead} or {@link #forget}.
     *
     * @param after the state that is continued; null to fold the whole stream
     * @param pauseNanosMax the caller first waits for a random time below this one
     */
    public record Read<S>(@Nullable KeptState<S> after, boolean isLinearizable, long pauseNanosMax,
            long nanos) implements Step<S> {

        /** Returns whether it pays to finish this read in place of a later one. */
        public boolean serves(Read<S> later) {
            return later.after == null || (after != null && after.next().equals(later.after.next()));
        }
    }

    /** The caller runs the function, and answers with {@link #onDecided}. */
    public record Decide<S>(S state) implements Step<S> {}

    /** The caller submits the append of its batch, and passes on the {@linkplain #onOutcome outcome}. */
    public record Send<S>(AtomicAppend append, KeptState<S> basis) implements Step<S> {}

    /** The caller waits until it is {@linkplain #nextWoken woken}. */
    public record Wait<S>() implements Step<S> {}

    /** @param outcome that of the command's own values; null if its decision to write nothing stands */
    public record End<S>(@Nullable AppendOutcome outcome) implements Step<S> {}

    /** The command ends, since an earlier call has written under its key. */
    public record Repeat<S>(LogId log, LogPosition first) implements Step<S> {}

    /** One call. */
    public final class Command {

        private final C caller;
        private final @Nullable String key;
        private final long calledNanos;
        private final boolean prefersRead;
        private boolean needsQuorum;
        private boolean isAlone;
        private boolean takesState;
        private @Nullable Batch batch;
        private @Nullable AtomicAppend append;
        /** The state on which the command has decided to write nothing. */
        private @Nullable S declined;
        private @Nullable KeptState<S> basis;
        private @Nullable End<S> end;

        private Command(C caller, @Nullable String key, long calledNanos, boolean prefersRead) {
            this.caller = caller;
            this.key = key;
            this.calledNanos = calledNanos;
            this.prefersRead = prefersRead;
        }

        /** Says that only a confirmed state is of use to the command. */
        public void confirmFirst() {
            needsQuorum = true;
        }

        private boolean isConfirmedOn(KeptState<S> known) {
            return !known.predates(calledNanos);
        }

        /** Says that the application keeps the borrowed state, which therefore must never be folded again. */
        public void takeState() {
            takesState = isInPlace;
        }

        /** Returns the kept state that the last decision rests on, and that does not have the command's key. */
        public KeptState<S> basis() {
            return Objects.requireNonNull(basis);
        }

        /** Returns whether the command's state may lack erased events. Only the log can then tell a repeat. */
        public boolean hasErased() {
            return basis != null && basis.read().hasErased();
        }

        /** Returns whether an attempt was refused, so that the next has nothing but the command's own values. */
        public boolean isAlone() {
            return isAlone;
        }
    }

    /** The commands that share an append, and those that wait for it. The first sends it. */
    private final class Batch {

        final List<Command> commands = new ArrayList<>();
        final List<AtomicAppend> appends = new ArrayList<>();
        final boolean isShared;
        /** Whether the append can have a guard, and whether it has got one. */
        final boolean takesMark;
        boolean isGuarded;
        S state;
        int values;
        long bytes;
        boolean isSent;
        long sentNanos;

        Batch(S state, boolean isShared, boolean takesMark) {
            this.takesMark = takesMark;
            this.state = state;
            this.isShared = isShared;
        }

        boolean precedes(Command command) {
            return sentNanos - command.calledNanos <= 0;
        }

        /** Returns whether the state after this batch is known only once the batch has its outcome. */
        boolean hidesState() {
            return isInPlace || values == 0 || appends.getFirst().hasKey();
        }
    }

    private final String stream;
    private final boolean isInPlace;
    private final ArrayDeque<Batch> batches = new ArrayDeque<>(1);
    private final ArrayDeque<C> woken = new ArrayDeque<>(1);
    private @Nullable KeptState<S> kept;
    /** What the kept state lacks of the last append, until a command folds or reads it. */
    private @Nullable Fold<S> unfolded;
    private boolean isStale;
    private int conflicts;

    public AggregateMachine(String stream, boolean isInPlace) {
        this.stream = stream;
        this.isInPlace = isInPlace;
    }

    /** @param prefersRead whether the kept state is likely to be of no use without a read */
    public Command call(C caller, @Nullable String key, boolean prefersRead, long nowNanos) {
        return new Command(caller, key, nowNanos, prefersRead);
    }

    /** @param mark the erasure mark of the client's latest read */
    @SuppressWarnings("ReferenceEquality") // a read that finds nothing new keeps the state's object
    public Step<S> next(Command command, long mark, long nowNanos) {
        if (command.end != null) {
            return command.end;
        }
        if (command.batch != null) {
            return sendOrWait(command, command.batch, nowNanos);
        }
        if (unfolded != null) {
            return command.needsQuorum ? read(true, nowNanos) : unfolded;
        }
        KeptState<S> known = kept;
        if (known == null || isStale) {
            return read(command.needsQuorum || mark <= 0 || conflicts > 1, nowNanos);
        }
        if (!command.isConfirmedOn(known) && !mayGuess(command, known, mark)) {
            return batches.isEmpty() ? read(command.needsQuorum || mark <= 0 || isReadSince(command, known), nowNanos)
                    : await(command);
        }
        command.basis = known;
        if (isRepeat(command, known)) {
            return new Repeat<>(known.log(), Objects.requireNonNull(known.keys().firstOf(command.key)));
        }
        if (batches.isEmpty() && command.declined == known.state()) {
            return new End<>(null);
        }
        return decideOrWait(command, known);
    }

    /** Returns whether a command may decide on a state that only its append will confirm. */
    private boolean mayGuess(Command command, KeptState<S> known, long mark) {
        if (known.read().mark() <= 0 || known.read().checked() == 0 || command.needsQuorum && batches.isEmpty()) {
            return false;
        }
        return isReadSince(command, known) || known.read().mark() == mark && known.unread() < UNREAD_MAX
                && !(command.prefersRead && batches.isEmpty());
    }

    private boolean isReadSince(Command command, KeptState<S> known) {
        return known.read().nanos() - command.calledNanos > 0;
    }

    private boolean isRepeat(Command command, KeptState<S> known) {
        return known.keys().firstOf(command.key) != null;
    }

    /**
     * Says that the caller takes the step that it has just got. If the step has a state that is folded in place, nobody
     * else gets that state before the caller's answer. So a state whose fold has failed is never used again.
     */
    public void borrow(Step<S> step) {
        if (isExclusive(step)) {
            kept = null;
            unfolded = null;
        }
    }

    private boolean isExclusive(Step<S> step) {
        return isInPlace && (step instanceof Read || step instanceof Fold || step instanceof Decide);
    }

    private Step<S> decideOrWait(Command command, KeptState<S> known) {
        Batch last = batches.peekLast();
        return last == null ? new Decide<>(known.state())
                : last.hidesState() ? await(command) : new Decide<>(last.state);
    }

    private Step<S> await(Command command) {
        command.declined = null;
        join(command, batches.getLast());
        return new Wait<>();
    }

    /** Writers that collide twice in a row must get out of step. */
    private Step<S> read(boolean isLinearizable, long nowNanos) {
        long pauseNanos = conflicts < 2 || !isStale ? 0 : PAUSE_NANOS_MIN << Math.min(conflicts - 2, Byte.SIZE);
        return new Read<>(kept == null || kept.read().checked() == 0 ? null : kept, isLinearizable,
                Math.min(pauseNanos, PAUSE_NANOS_MAX), nowNanos);
    }

    private Step<S> sendOrWait(Command command, Batch batch, long nowNanos) {
        if (batch.isSent || !batch.equals(batches.peek()) || !command.equals(batch.commands.getFirst())) {
            return new Wait<>();
        }
        KeptState<S> basis = Objects.requireNonNull(kept);
        batch.isSent = true;
        batch.sentNanos = nowNanos;
        AtomicAppend all = AtomicAppend.joined(batch.appends);
        List<AtomicAppend.Condition> conditions = new ArrayList<>(all.conditions());
        conditions.add(new AtomicAppend.Condition(stream, basis.next()));
        long mark = batch.takesMark ? basis.read().mark() : AtomicAppend.NO_MARK;
        batch.isGuarded = mark > 0 && !batch.commands.stream().allMatch(one -> one.isConfirmedOn(basis));
        return new Send<>(all.withConditions(conditions).withMark(isGuarded(batch) ? mark : Math.min(0, mark)), basis);
    }

    private boolean isGuarded(Batch batch) {
        return batch.isGuarded;
    }

    /** Takes the state after the values that a read has found from {@link KeptState#next} on, and their keys. */
    public void onRead(Read<S> read, S state, WrittenKeys keys, ReadResult end, long nowNanos) {
        forget(nowNanos);
        KeptState<S> after = read.after;
        if (after == null || !end.mayPassErasure() && end.log().equals(after.log())) {
            // A learner that lags may end before the events that the state has.
            LogPosition next = after == null || after.next().isBefore(end.next()) ? end.next() : after.next();
            kept = new KeptState<>(state, next,
                    new KeptState.LastRead(end.log(), end.mayPassErasure() ? 0 : end.next().instance(), end.mark(),
                            read.nanos, after == null ? end.hasOmittedErased() : after.read().hasErased()),
                    read.isLinearizable ? read.nanos : after == null ? read.nanos - LONG_AGO : after.currentNanos(), 0,
                    after == null ? keys : after.keys().addAll(keys));
        }
    }

    /** Takes the state after the events of a {@link Fold}, and their keys. */
    public void onFolded(Fold<S> fold, S state, WrittenKeys keys, long nowNanos) {
        forget(nowNanos);
        kept = fold.after.after(state, fold.first, fold.append.values().size(), fold.currentNanos);
        var unused = fold.after.keys().addAll(keys);
    }

    /** Drops the kept state, as when no learner continues it. */
    public void forget(long nowNanos) {
        kept = null;
        unfolded = null;
        isStale = false;
        dropBatches(nowNanos);
    }

    /** A batch that is under way still gets its outcome, but no later one rests on it. */
    private void dropBatches(long nowNanos) {
        for (Batch batch = batches.poll(); batch != null; batch = batches.poll()) {
            if (!batch.isSent) {
                batch.commands.forEach(command -> release(command, retry(command, null, nowNanos)));
            }
        }
    }

    /**
     * Takes what the function has decided.
     *
     * @param append without the stream's condition; null if the function writes nothing, or has thrown
     * @param after the state after the append
     */
    public void onDecided(Command command, Decide<S> step, @Nullable AtomicAppend append, S after, long nowNanos) {
        command.declined = append == null && !isInPlace ? step.state : null;
        boolean isConfirmed = command.isConfirmedOn(command.basis());
        boolean waits = append == null || !takesMark(command, append) && !isConfirmed;
        command.needsQuorum |= waits;
        if (isInPlace && batches.isEmpty()) {
            forget(nowNanos);
            kept = command.takesState ? command.basis().unchecked() : command.basis;
            isStale = command.takesState && waits;
        }
        command.takesState = false;
        if (isInPlace && append == null && isConfirmed) {
            command.end = new End<>(null);
        } else if (isOvertaken(command, step)) {
            command.end = retry(command, null, nowNanos);
        } else if (append != null && !waits) {
            add(command, append, after);
        } else if (!batches.isEmpty()) {
            join(command, batches.getLast());
        }
    }

    @SuppressWarnings("ReferenceEquality") // a read that finds nothing new keeps the state's object
    private boolean isOvertaken(Command command, Decide<S> step) {
        // A state such as a small number is the same object also after a load that has found an erasure.
        if (kept != null && kept.read().hasErased() != command.hasErased()) {
            return true;
        }
        Batch last = batches.peekLast();
        return last == null ? kept == null || isStale || unfolded != null || kept.state() != step.state
                : last.hidesState() || last.state != step.state;
    }

    /** A move leaves no room for a guard, and a guard may have made an append too large. */
    private boolean takesMark(Command command, AtomicAppend append) {
        return !command.isAlone && append.moves().isEmpty();
    }

    private void add(Command command, AtomicAppend append, S after) {
        boolean isShared =
                !command.isAlone && !append.hasKey() && append.moves().isEmpty() && append.conditions().isEmpty();
        long bytes = 0;
        for (Bytes value : append.values()) {
            bytes += value.length();
        }
        Batch batch = batches.peekLast();
        if (batch == null || batch.isSent || !isShared || !batch.isShared || batch.bytes + bytes > SHARED_BYTES_MAX
                || batch.values + append.values().size() > StreamLimits.VALUES_AN_APPEND_MAX) {
            batch = new Batch(after, isShared, takesMark(command, append));
            batches.add(batch);
        }
        batch.appends.add(append);
        batch.values += append.values().size();
        batch.bytes += bytes;
        batch.state = after;
        join(command, batch);
        command.append = append;
    }

    private void join(Command command, Batch batch) {
        batch.commands.add(command);
        command.batch = batch;
        command.append = null;
    }

    /** Takes the outcome of the append that a command's caller has sent. */
    public void onOutcome(Command sender, AppendOutcome outcome, long nowNanos) {
        Batch batch = Objects.requireNonNull(sender.batch);
        ValueOutcome.Decided at = outcome instanceof AppendOutcome.Submitted(ValueOutcome.Decided made) ? made : null;
        conflicts = isConflict(outcome) ? conflicts + 1 : 0;
        if (batches.remove(batch)) {
            advance(batch, at, nowNanos);
        }
        int index = 0;
        for (Command command : batch.commands) {
            AtomicAppend own = command.append;
            if (own == null) {
                boolean stands = command.declined != null && !leavesOpen(batch, at, command);
                release(command, stands ? new End<>(null) : retry(command, null, nowNanos));
            } else {
                release(command, at == null ? afterFailure(command, batch, outcome, nowNanos)
                        : new End<>(new AppendOutcome.Submitted(at.further(index))));
                index += own.values().size();
            }
        }
    }

    /** Another client's value may follow an append that was sent before the call, and precede the call. */
    private boolean leavesOpen(Batch batch, ValueOutcome.@Nullable Decided at, Command declining) {
        return at == null || batch.precedes(declining) || isUnconfirmed(batch, declining);
    }

    private boolean isUnconfirmed(Batch batch, Command declining) {
        return !batch.isGuarded && !declining.isConfirmedOn(declining.basis());
    }

    private void advance(Batch batch, ValueOutcome.@Nullable Decided at, long nowNanos) {
        KeptState<S> before = Objects.requireNonNull(kept);
        if (at == null || at.index() < 0 || !at.log().equals(before.log())
                || batch.hidesState() && before.read().checked() == 0) {
            isStale = true;
            dropBatches(nowNanos);
            return;
        }
        LogPosition first = new LogPosition(at.instance(), at.index());
        long currentNanos = batch.isGuarded ? batch.sentNanos : before.currentNanos();
        if (batch.hidesState()) {
            unfolded = new Fold<>(before, batch.appends.getFirst(), first, currentNanos);
        } else {
            kept = before.after(batch.state, first, batch.values, currentNanos);
            wakeSender();
        }
    }

    private void wakeSender() {
        if (!batches.isEmpty()) {
            woken.add(batches.getFirst().commands.getFirst().caller);
        }
    }

    private boolean isConflict(AppendOutcome outcome) {
        return outcome instanceof AppendOutcome.Conflicting conflicting
                && conflicting.conflicts().stream().anyMatch(one -> !one.isOfConsumer() && one.name().equals(stream));
    }

    private @Nullable End<S> afterFailure(Command command, Batch batch, AppendOutcome outcome, long nowNanos) {
        AtomicAppend own = Objects.requireNonNull(command.append);
        boolean isGone = outcome instanceof AppendOutcome.Impossible why && (why.obstacle() == Obstacle.GONE
                || why.obstacle() == Obstacle.OTHER_LOG) && own.conditions().isEmpty() && own.moves().isEmpty();
        if (isGone || isConflict(outcome)) {
            return retry(command, outcome, nowNanos);
        }
        // Another command's values, or an outdated state, may be the cause of any refusal.
        boolean isSuspect = batch.appends.size() > 1
                || !command.isConfirmedOn(command.basis()) && !(outcome instanceof AppendOutcome.Impossible);
        if (isUnknown(outcome) || command.isAlone || (!isSuspect && !mayBeOwnDoing(outcome))) {
            return new End<>(outcome);
        }
        command.isAlone = true;
        command.needsQuorum = true;
        return retry(command, outcome, nowNanos);
    }

    private static boolean isUnknown(AppendOutcome outcome) {
        return outcome instanceof AppendOutcome.Submitted(ValueOutcome told) && !(told instanceof ValueOutcome.Refused);
    }

    /** Returns whether the kept position, a guard or a trace may have caused a refusal. */
    private static boolean mayBeOwnDoing(AppendOutcome outcome) {
        return outcome instanceof AppendOutcome.Submitted(ValueOutcome.Refused refused)
                ? refused.reason() == RefusalReason.TOO_LARGE
                : outcome instanceof AppendOutcome.Impossible why && why.obstacle() != Obstacle.UNAVAILABLE;
    }

    /** Returns null if the command has time left to decide again. */
    private @Nullable End<S> retry(Command command, @Nullable AppendOutcome why, long nowNanos) {
        if (nowNanos - command.calledNanos <= RETRY_NANOS_MAX) {
            return null;
        }
        return new End<>(why != null ? why : new AppendOutcome.Impossible(Obstacle.UNAVAILABLE,
                "the state of '" + stream + "' has changed under each decision for 30 s; nothing is written"));
    }

    private void release(Command command, @Nullable End<S> end) {
        command.batch = null;
        command.end = end;
        woken.add(command.caller);
    }

    /** Says that a caller takes no more steps, and returns whether its values may be in the log. */
    public boolean abandon(Command command, long nowNanos) {
        if (command.append != null && command.batch != null && !command.batch.isSent) {
            isStale = true;
            dropBatches(nowNanos);
            return false;
        }
        return command.append != null && (command.batch != null || command.end != null);
    }

    /** Removes and returns a caller whose next step has changed; null if there is none. */
    public @Nullable C nextWoken() {
        return woken.poll();
    }
}
