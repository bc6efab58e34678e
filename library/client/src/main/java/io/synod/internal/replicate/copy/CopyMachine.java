package io.synod.internal.replicate.copy;

import io.synod.internal.Failure;
import io.synod.internal.replicate.notice.Notice;
import io.synod.internal.replicate.object.CallResult;
import io.synod.internal.replicate.object.ObjectCopy;
import io.synod.internal.replicate.object.ObjectMachine;
import io.synod.internal.replicate.snapshot.SnapshotStore;
import io.synod.learner.output.ReadIndex;
import io.synod.protocol.LogId;
import io.synod.role.Deterministic;
import io.synod.submission.outcome.ValueOutcome;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Makes every decision of one copy of a replicated object: loading, snapshots, agreement with the other copies, and
 * the rollout of a version. A shell follows the {@link LoadStep}s from {@link #start} on, calls {@link #tick} at least
 * every {@link #nanosUntilTick}, and carries out the {@linkplain #takeEffects effects} after each call. Calls must not
 * overlap, except as {@link StateAccess} allows, and except where a method says that any thread may call it.
 */
@Deterministic
public final class CopyMachine {

    /** The time between two calls of {@link #tick}, unless the copy is at rest. */
    public static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** A copy whose state is larger leaves no snapshot when it is closed, because that would take too long. */
    private static final long PARTING_BYTES_MAX = 8L << 20;

    private final List<CopyEffect> effects = new ArrayList<>();
    private final CopyParts parts;
    private final CopyEntries entries;
    private final ContinuityGuard continuity;
    private final CopyLoading loading;
    private final CopyWatch watch;

    /**
     * Makes a copy that has not started.
     *
     * @param caller the number that this process's entries have in the log; no other copy may have it
     * @param process names this process for people
     * @param deadlineNanos how long a call waits for a copy that makes no progress
     * @param nanoTime a monotonic clock. It is no argument of the calls, because the application's code takes time
     * @throws IllegalArgumentException if the name is empty or too long
     */
    public CopyMachine(String name, long caller, String process, ObjectCopy<?> copy, long deadlineNanos,
            LongSupplier nanoTime,
            RandomGenerator random, StateAccess access) {
        long nowNanos = nanoTime.getAsLong();
        Consumer<CopyEffect> out = effects::add;
        CopyStatus status = new CopyStatus(name, out);
        parts = new CopyParts(name, caller, process, nanoTime, access, out, status, new DigestAgreement(caller),
                new HeldAnswers(name, deadlineNanos, out), new SnapshotSchedule(status, random, nowNanos, out),
                new Rollout(copy.activatesItself(), nowNanos, out));
        entries = new CopyEntries(parts, copy, random);
        continuity = new ContinuityGuard(entries);
        loading = new CopyLoading(parts, entries, continuity);
        watch = new CopyWatch(parts, entries, deadlineNanos);
    }

    /** Returns the effects since the last call of this method, in their order. */
    public List<CopyEffect> takeEffects() {
        List<CopyEffect> taken = switch (effects.size()) {
            case 0 -> List.of();
            case 1 -> List.of(effects.getFirst());
            default -> List.copyOf(effects);
        };
        effects.clear();
        return taken;
    }

    /** Returns the object's state machine, which encodes commands and runs queries. Any thread may call it. */
    public ObjectMachine<?> object() {
        return entries.machine();
    }

    /** Returns what is wrong with the copy. Any thread may call it. */
    public CopyStatus status() {
        return parts.status();
    }

    CopyEntries entries() {
        return entries;
    }

    /** Returns the first step of the copy's reader. */
    public LoadStep start() {
        return loading.begin();
    }

    /** Takes the result of {@link LoadStep.Look}; null if learners keep no snapshots. */
    public LoadStep onLooked(SnapshotStore.@Nullable Newest newest) {
        return loading.onLooked(newest);
    }

    /** Takes the result of {@link LoadStep.Fetch}, and restores the snapshot. */
    public LoadStep onFound(SnapshotStore.Found found) {
        return loading.onFound(found);
    }

    /** Says why {@link LoadStep.Fetch} has no result for now. */
    public LoadStep onNotFound(String why) {
        return loading.onNotFound(why);
    }

    /** Says that {@link LoadStep.Open} is done. */
    public LoadStep onOpened() {
        return loading.onOpened();
    }

    /**
     * Says that {@link LoadStep.Read} is done.
     *
     * @param isLacking whether a learner lacks what follows, and no other learner has given it yet
     */
    public LoadStep onRead(boolean isLacking) {
        Failure unfit = watch.whyUnfit();
        return unfit == null ? loading.onRead(isLacking) : stop(unfit);
    }

    /**
     * Returns whether the copy knows that the log has more than it was given. The reader asks after each read, and
     * leaves a learner that brings nothing new meanwhile.
     *
     * @param clientLog the log that the client's node is in; may be unknown
     * @param newest the last read index that the process has got, for the copy's start or a query; null for none
     */
    public boolean isBehind(LogId clientLog, @Nullable ReadIndex newest) {
        return entries.end().isAfter(entries.appliedLog(), entries.applied(), clientLog, newest);
    }

    /** Takes an exception of a step, including one that this machine has thrown for the step's result or values. */
    public LoadStep onFailed(RuntimeException why) {
        LoadStep next = loading.onFailed(why);
        return next == null ? stop(why) : next;
    }

    /** Stops the copy for good, and fails all calls. */
    public LoadStep stop(RuntimeException why) {
        parts.status().stop(why);
        Failure stopped = parts.status().refusal(String.valueOf(parts.status().whyStopped()));
        Failure unknown = new Failure.OutcomeUnknown("the copy of '" + parts.name()
                + "' here stopped before it saw the command's outcome: " + why.getMessage());
        parts.emit(new CopyEffect.Stopped(stopped));
        parts.rollout().refuse(stopped, parts.nowNanos());
        entries.checks().abandon(unknown);
        parts.emit(new CopyEffect.FailThrough(Long.MAX_VALUE, unknown));
        return new LoadStep.End();
    }

    /**
     * Takes the next value of the log, whether or not it is of this object.
     *
     * @param stamp the time of the value's instance, 0 for none, or {@code LogEntry.Timestamp.UNKNOWN}
     * @throws Failure if the value cannot be applied
     */
    public void onValue(LogId log, long instance, int index, long stamp, ByteBuffer value) {
        if (index == 0) {
            onComplete(log, instance);
        }
        parts.schedule().read(value.remaining());
        long step = entries.step();
        entries.apply(log, instance, index, stamp, value);
        if (entries.step() != step && watch.endRest()) {
            parts.emit(new CopyEffect.Wake());
        }
    }

    /** Says that the log has grown by so many bytes that are not given to this copy. */
    public void onPassedOver(long bytes) {
        parts.schedule().read(bytes);
    }

    /**
     * Says that the copy was given all values before an instance.
     *
     * @throws Failure if the log may lack a state that the copy had before it loaded its present state
     */
    public void onComplete(LogId log, long next) {
        loading.onReading(log);
        long last = next - 1;
        if (entries.reach(log, last)) {
            if (entries.checks().onEnd(log, last) || !watch.isReady() && entries.isCurrent()) {
                parts.emit(new CopyEffect.Wake());
            }
            if (entries.isCurrent()) {
                parts.schedule().complete(last, parts.nowNanos());
            }
        }
    }

    /** Does what is due by the clock. */
    public void tick() {
        if (parts.status().whyStopped() == null) {
            watch.tick(parts.nowNanos());
            if (entries.isCurrent()) {
                continuity.onCurrent();
            }
        }
    }

    /** Returns how long after the last tick the next may come. A thousand copies cannot all tick often. */
    public long nanosUntilTick() {
        return watch.isResting() ? CopyWatch.REST_NANOS : TICK_NANOS;
    }

    /** Returns whether calls may be sent, as of the last {@link #tick}. Otherwise they must wait, in their order. */
    public boolean isReady() {
        return watch.isReady() && parts.status().whyStopped() == null;
    }

    /** Says where a log ends. What stands up to there is replayed, and what follows happens while this copy runs. */
    public void onPresent(LogId log, long last) {
        entries.beginAfter(last);
        watch.onPresent(log);
        parts.emit(new CopyEffect.Wake());
    }

    /** Says that acceptors have not told where the log ends. */
    public void onPresentUnknown() {
        watch.onPresentUnknown();
    }

    /**
     * Takes the outcome of {@link CopyEffect.Submit}.
     *
     * @param notice the very object that the effect has
     * @param decided where the notice was decided; null if it was refused, or its outcome is unknown
     */
    public void onSubmitted(Notice notice, ValueOutcome.@Nullable Decided decided) {
        long instance = 0;
        // The present log may lack a notice that was decided in a former log.
        if (decided != null && !entries.end().hasLeft(decided.log())) {
            instance = decided.instance();
            entries.end().onDecided(decided);
        }
        watch.onSubmitted(notice, instance);
        if (instance == 0 && notice instanceof Notice.Report report) {
            parts.agreement().reported(report.instance(), parts.nowNanos());
        }
    }

    /** Says that the cluster takes no notices from this process. The other copies could not count on this copy. */
    public void onDenied(Failure.Denied why) {
        watch.stopFor(why);
    }

    /** Takes the answer to {@link CopyEffect.AskNewestSnapshot}; null if learners keep no snapshots. */
    public void onNewestSnapshot(SnapshotStore.@Nullable Newest newest) {
        parts.schedule().onNewest(newest);
    }

    /** Takes what the check of {@link CopyEffect.VerifySnapshot} has thrown; null if the snapshot has passed. */
    public void onSnapshotVerified(@Nullable RuntimeException failure) {
        if (failure == null) {
            parts.schedule().onVerified();
        } else {
            parts.schedule().onUnstorable(failure, parts.nowNanos());
        }
    }

    /** Says that a learner has taken the snapshot of {@link CopyEffect.StoreSnapshot}. */
    public void onSnapshotStored() {
        parts.schedule().onStored(parts.nowNanos());
    }

    /** Says why {@link CopyEffect.StoreSnapshot} or {@link CopyEffect.AskNewestSnapshot} has failed. */
    public void onSnapshotFailed(String why) {
        parts.schedule().onFailed(why, parts.nowNanos());
    }

    /** Says why listeners have missed events. */
    public void onEventsMissed(String why) {
        parts.status().warn(CopyStatus.Concern.EVENTS, "has left out events, because " + why);
    }

    /** Says that the application is running a query. Any thread may call it. */
    public void onQueried() {
        entries.checks().onCall();
    }

    /** Returns whether the result of a query must go through {@link #onQuery}. Any thread may call it. */
    public boolean isInDoubt() {
        return parts.agreement().doubted() != 0;
    }

    /** Takes the result of a query that has just run, and answers that call once this copy is known to be right. */
    public void onQuery(long number, CallResult result) {
        String why = parts.status().whyUnavailable();
        if (why == null) {
            entries.answer(new CopyEffect.Answer(number, result), true);
        } else {
            parts.emit(new CopyEffect.Fail(number, new Failure(why)));
        }
    }

    /**
     * Notes where a command of this copy was decided, for {@link #isBehind}. Any thread may call it.
     *
     * @return why the command gets no answer; null if it may get one
     */
    public @Nullable Failure onCommandDecided(ValueOutcome.Decided decided) {
        entries.end().onDecided(decided);
        return decided.instance() <= loading.restored() ? CopyLoading.missed() : null;
    }

    /**
     * Takes a call that asks for the activation of this process's version. It is answered once that version is active.
     */
    public void requestActivation(long number) {
        String why = parts.status().whyStopped();
        if (why == null) {
            parts.rollout().request(number);
            parts.emit(new CopyEffect.Wake());
        } else {
            parts.emit(new CopyEffect.Fail(number, new Failure(why)));
        }
    }

    /** Tries the migration, because a migration that fails would stop every copy. Then submits the activation. */
    public void tryActivation() {
        ObjectMachine<?> object = object();
        int generation = object.generation();
        try {
            parts.access().run(true, object::tryActivation);
        } catch (Failure damage) {
            // The state is still locked, so nothing sees it before the copy has stopped.
            parts.status().stop(damage);
            watch.stopFor(damage);
            return;
        } catch (RuntimeException e) {
            entries.refuseActivation(String.valueOf(e.getMessage()));
            return;
        } catch (Error e) {
            entries.refuseActivation("the trial of the migration has failed with " + e);
            return;
        }
        if (parts.rollout().onTried(parts.nowNanos())) {
            parts.submit(new Notice.Activation(generation, object.copy().schema(), object.copy().hasMigration()));
        }
    }

    /**
     * Says that the copy will be closed. It leaves a snapshot, so that the next process need not replay the commands.
     */
    public void prepareToClose() {
        entries.checks().onClosing();
        long unsavedBytes = parts.schedule().unsavedBytes();
        if (unsavedBytes > 0 && object().bytes() + unsavedBytes <= PARTING_BYTES_MAX) {
            parts.schedule().require();
        }
    }

    /** Returns whether this copy is about to store a snapshot, or is storing one. */
    public boolean isSnapshotPending() {
        return isReady() && object().isWhole() && parts.schedule().isPending(parts.nowNanos());
    }

    /** Tells the other copies that their checks need not wait for this copy any more. */
    public void sayFarewell() {
        parts.submit(new Notice.Farewell());
    }

    /** Says that the application has closed the copy, so that its problems are not reported any more. */
    public void close() {
        parts.status().close();
        parts.emit(new CopyEffect.EndRead());
    }
}
