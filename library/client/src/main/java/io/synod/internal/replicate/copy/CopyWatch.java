package io.synod.internal.replicate.copy;

import io.synod.client.output.RefusalReason;
import io.synod.internal.Failure;
import io.synod.internal.replicate.notice.Notice;
import io.synod.internal.replicate.object.ObjectMachine;
import io.synod.protocol.LogId;
import io.synod.role.Deterministic;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a copy does by the clock: it lets calls pass, rolls out its version, moves the time on for timers, asks
 * for checks, and notices an entry that does not return. None of that decides the state, which follows from the log.
 */
@Deterministic
final class CopyWatch {

    static final long REST_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long TICK_NANOS_MAX = TimeUnit.MINUTES.toNanos(1);
    private static final long WARNING_NANOS = TimeUnit.MINUTES.toNanos(10);
    private static final long AGAIN_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** An entry counts as stuck after so many of the client's deadlines. */
    private static final int STUCK_DEADLINES = 3;

    private final CopyParts parts;
    private final ObjectMachine<?> machine;
    private final CopyEntries entries;
    private final DigestChecks checks;
    private final Rollout rollout;
    private final long deadlineNanos;

    private boolean isReady;
    private boolean isResting;
    private @Nullable Failure unfit;
    private @Nullable Notice proposal;
    private boolean asksPresent;
    private long askedNanos;

    /** Acceptors have said where this log ends. It is unknown while a question is open. */
    private LogId presentLog = LogId.UNKNOWN;

    private boolean isDefining;
    private boolean isTicking;
    private long definedNanos;
    private long tickedNanos;
    private long step;
    private CopyEntries.Phase phase = CopyEntries.Phase.IDLE;
    private long stepNanos;
    private long applied;
    private long advancedNanos;

    /** @param deadlineNanos how long a call waits for a copy that makes no progress */
    CopyWatch(CopyParts parts, CopyEntries entries, long deadlineNanos) {
        this.parts = parts;
        this.machine = entries.machine();
        this.entries = entries;
        this.checks = entries.checks();
        this.rollout = parts.rollout();
        this.deadlineNanos = deadlineNanos;
        advancedNanos = parts.nowNanos();
        definedNanos = advancedNanos - AGAIN_NANOS;
        tickedNanos = advancedNanos - TICK_NANOS_MAX;
    }

    /** Returns whether calls may be sent, as of the last tick. */
    boolean isReady() {
        return isReady;
    }

    /** Returns why this copy must not run the object; null if it may. */
    @Nullable
    Failure whyUnfit() {
        return unfit;
    }

    /** Has the copy's reader stop the copy. */
    void stopFor(Failure why) {
        unfit = why;
        parts.emit(new CopyEffect.EndRead());
    }

    void onPresent(LogId log) {
        presentLog = log;
    }

    void onPresentUnknown() {
        asksPresent = false;
    }

    /** Says at which instance a notice of this copy was decided; 0 if it is not known to be decided. */
    @SuppressWarnings("ReferenceEquality") // all proposals of a copy are equal, and only the newest one counts
    void onSubmitted(Notice notice, long instance) {
        if (notice == proposal) {
            rollout.onProposed(instance, parts.nowNanos());
        }
        isDefining &= !(notice instanceof Notice.Define);
        isTicking &= !(notice instanceof Notice.Tick);
    }

    /** Returns whether nothing is due within {@link #REST_NANOS}, as of the last tick. */
    boolean isResting() {
        return isResting;
    }

    /** Says that the state has changed, and returns whether the copy was at rest. */
    boolean endRest() {
        boolean wasResting = isResting;
        isResting = false;
        return wasResting;
    }

    void tick(long now) {
        boolean hasChanged = entries.step() != step;
        if (!asksPresent || awaitsEndOfOtherLog() && now - askedNanos >= AGAIN_NANOS) {
            asksPresent = true;
            askedNanos = now;
            presentLog = LogId.UNKNOWN;
            parts.emit(new CopyEffect.AskPresent());
        }
        watchEntry(now);
        long wrongAt = checks.judge(now);
        if (wrongAt != 0) {
            differ(wrongAt);
        }
        if (entries.isCurrent()) {
            parts.status().clear(CopyStatus.Concern.DIFFERS);
            act(now);
        }
        isReady = entries.isCurrent() && parts.status().whyUnavailable() == null && machine.generation() >= 0
                && !(machine.isAhead() && rollout.isUndecided());
        if (!isReady) {
            failWaitingCalls(now);
        }
        isResting =
                isReady && !hasChanged && phase == CopyEntries.Phase.IDLE && !machine.isAhead() && checks.isIdle(now)
                        && entries.estimateMillis(now + 2 * REST_NANOS) < machine.time().timers().nextMillis();
        if (now - entries.errorNanos() > WARNING_NANOS) {
            parts.status().clear(CopyStatus.Concern.ERROR);
        }
    }

    /** After a recovery the log that the copy reads may never reach the instance at which the former log ended. */
    private boolean awaitsEndOfOtherLog() {
        LogId read = entries.appliedLog();
        return entries.isReplaying() && presentLog.isKnown() && read.isKnown() && !read.equals(presentLog);
    }

    private void act(long now) {
        if (machine.generation() < 0) {
            String why = machine.whyNotFirst();
            if (why != null) {
                stopFor(new Failure(why));
            } else if (!isDefining && now - definedNanos >= AGAIN_NANOS) {
                definedNanos = now;
                isDefining = true;
                parts.submit(new Notice.Define(machine.copy().schema()));
            }
            return;
        }
        switch (rollout.next(machine.isAhead(), entries.applied(), now)) {
            case PROPOSE -> {
                Notice newest = new Notice.Proposal(machine.copy().schema());
                proposal = newest;
                parts.submit(newest);
            }
            case ACTIVATE -> parts.emit(new CopyEffect.TryActivation());
            case NONE -> {}
        }
        if (!machine.isAhead()) {
            parts.status().clear(CopyStatus.Concern.ACTIVATION);
        }
        tickIfDue(now);
        checks.askIfDue(now);
    }

    /**
     * A copy only estimates the log's time, and the log may be quiet, so it also asks now and then while there are
     * timers.
     */
    private void tickIfDue(long now) {
        long dueMillis = machine.time().timers().nextMillis();
        if (dueMillis == Long.MAX_VALUE || isTicking) {
            return;
        }
        boolean isDue = entries.estimateMillis(now) >= dueMillis;
        // Ticks that move nothing, as in a log that has no time for now, follow each other slowly.
        long pauseNanos = isDue ? (entries.hasTime() ? 2 * CopyMachine.TICK_NANOS : AGAIN_NANOS) : TICK_NANOS_MAX;
        if (now - tickedNanos >= pauseNanos && (isDue || !entries.hasFreshTime(now, TICK_NANOS_MAX))) {
            tickedNanos = now;
            isTicking = true;
            parts.submit(new Notice.Tick());
        }
    }

    private void watchEntry(long now) {
        CopyEntries.Phase present = entries.phase();
        if (entries.step() != step || present != phase || present == CopyEntries.Phase.IDLE) {
            step = entries.step();
            phase = present;
            stepNanos = now;
            parts.status().clear(CopyStatus.Concern.STUCK);
            return;
        }
        parts.agreement().onHeldUp(now);
        if (now - stepNanos > STUCK_DEADLINES * deadlineNanos) {
            String span = " for more than " + TimeUnit.NANOSECONDS.toSeconds(STUCK_DEADLINES * deadlineNanos)
                    + " s, and answers no call";
            String text = phase == CopyEntries.Phase.WAITING
                    ? "has waited for a query or for the trial of a migration" + span
                    : "has been at the command at " + entries.position() + span + ". " + entries.howToSkip();
            parts.status().warn(CopyStatus.Concern.STUCK, text);
            String why = String.valueOf(parts.status().whyUnavailable());
            parts.emit(new CopyEffect.FailQueries(new Failure(why)));
            parts.emit(new CopyEffect.FailThrough(Long.MAX_VALUE, new Failure.OutcomeUnknown(why)));
            checks.abandon(new Failure.OutcomeUnknown(why));
            parts.emit(new CopyEffect.FailUnsent(now, new Failure(why)));
        }
    }

    private void differ(long instance) {
        parts.status().warn(CopyStatus.Concern.DIFFERS, "differs from the other copies at instance " + instance
                + ", and loads their state. Either a command depends on something that is not "
                + "the same in all processes, or a command has thrown only at this copy");
        entries.outdate(instance);
        checks.abandon(new Failure.OutcomeUnknown(String.valueOf(parts.status().whyUnavailable())));
        parts.submit(new Notice.SnapshotRequest());
        parts.emit(new CopyEffect.EndRead());
    }

    private void failWaitingCalls(long now) {
        if (!entries.isCurrent() && entries.applied() != applied) {
            applied = entries.applied();
            advancedNanos = now;
        }
        long timeoutNanos = deadlineNanos + (machine.isAhead() ? Rollout.OBJECTIONS_NANOS : 0);
        if (now - advancedNanos > timeoutNanos) {
            parts.emit(new CopyEffect.FailUnsent(now - timeoutNanos, new Failure.Refused(RefusalReason.NOT_SENT,
                    Objects.requireNonNullElse(parts.status().whyUnavailable(), "this copy of '" + parts.name()
                            + "' has not loaded its state before the deadline, because " + whyLate(now))
                            + "; the call has not run")));
        }
    }

    private String whyLate(long now) {
        boolean hangs = phase == CopyEntries.Phase.RUNNING && now - stepNanos > deadlineNanos / 2;
        if (hangs) {
            return "the command at " + entries.position() + " has not returned";
        }
        if (awaitsEndOfOtherLog()) {
            return "the cluster has changed to another log";
        }
        return presentLog.isKnown() && !entries.isCurrent() ? "no learner has given it that state in time"
                : "nobody answered (the cluster has no quorum, cannot be reached, or has other keys than this client)";
    }
}
