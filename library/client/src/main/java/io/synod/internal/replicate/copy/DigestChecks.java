package io.synod.internal.replicate.copy;

import io.synod.internal.Failure;
import io.synod.internal.replicate.notice.Notice;
import io.synod.internal.replicate.object.ObjectMachine;
import io.synod.internal.replicate.snapshot.SnapshotElection;
import io.synod.internal.state.format.Fingerprint;
import io.synod.internal.state.memory.Spool;
import io.synod.protocol.LogId;
import io.synod.role.Deterministic;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Takes part in the checks by which copies compare themselves, and asks for one when it is due. A snapshot is taken at
 * a check, and stored only if this copy is found right there. A large state is compared only at snapshots, and mostly
 * by the copies that are not being called.
 */
@Deterministic
final class DigestChecks {

    /** While commands run, copies are compared after so long, or up to half of it later. */
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

    /**
     * Each copy writes a report at each check. A trickle of commands, such as the renewals of a lease, is therefore
     * compared only after so many commands or intervals.
     */
    private static final int TRICKLE_COMMANDS = 100;
    private static final int TRICKLE_INTERVALS = 60;

    /** So many checks of a copy do not wait for more commands. Their reports also tell the copies of each other. */
    private static final int PROMPT_CHECKS = 5;

    /** After this time, a copy that is being called has its large state compared all the same. */
    private static final long UNCOMPARED_NANOS_MAX = TimeUnit.HOURS.toNanos(1);

    private static final long LOST_NANOS = TimeUnit.SECONDS.toNanos(15);

    private final CopyParts parts;
    private final ObjectMachine<?> machine;
    private final SnapshotSchedule schedule;
    private final SnapshotElection election;
    private final long intervalNanos;

    private long comparedNanos;
    private long checkedNanos;
    private long uncheckedCommands;
    private int promptChecksLeft = PROMPT_CHECKS;
    private boolean isWanted;
    private boolean isStateWanted;
    private boolean isAsked;
    private long askedNanos;
    private boolean isClosing;

    /** Is true if another copy has come first with the snapshot that this copy has asked to take. */
    private boolean hasYielded;

    /** These fields say what the checks of the present instance ask for together. */
    private boolean isDue;

    private boolean withState;
    private boolean storesSnapshot;

    /** The other copy that takes a snapshot at the present instance; null for none. */
    private @Nullable Long taker;

    DigestChecks(CopyParts parts, ObjectMachine<?> machine, RandomGenerator random) {
        this.parts = parts;
        this.machine = machine;
        this.schedule = parts.schedule();
        this.intervalNanos = INTERVAL_NANOS + random.nextLong(INTERVAL_NANOS / 2);
        this.checkedNanos = parts.nowNanos();
        this.comparedNanos = checkedNanos;
        this.election = new SnapshotElection(random, checkedNanos);
    }

    /** Says that the application has called this copy. Any thread may call it. */
    void onCall() {
        election.onCall();
    }

    /** Says that nobody calls this copy any more. */
    void onClosing() {
        isClosing = true;
    }

    /** Says that all copies were asked for a snapshot. */
    void onSnapshotWanted() {
        election.onKnownToAll();
        schedule.require();
    }

    /** Says that the state has changed. */
    void onCommand() {
        uncheckedCommands++;
    }

    /** Says that a command has thrown; returns whether a check is due for it. */
    boolean onThrow(long instance, String command, Exception failure) {
        boolean isError = failure instanceof Failure.ErrorThrown;
        StackTraceElement[] frames = isError ? new StackTraceElement[0] : failure.getStackTrace();
        boolean isNew = parts.agreement().threw(instance,
                isError ? null : command + failure.getClass() + (frames.length == 0 ? "" : frames[0]));
        if (isNew) {
            // Where a stack overflows, and so what the command has changed until then, differs between copies.
            isStateWanted |= isError;
            isWanted = true;
        }
        return isNew;
    }

    void onCheck(long caller, Notice.Check check) {
        isDue = true;
        withState |= check.withState();
        if (check.storesSnapshot()) {
            election.onTaken();
        }
        if (caller == parts.caller()) {
            storesSnapshot |= check.storesSnapshot() && !hasYielded;
            isAsked = false;
        }
    }

    /** Says that another copy takes a snapshot at the check of an instance. */
    void onTakenBy(long caller, long instance) {
        taker = caller;
        if (machine.isLarge()) {
            hasYielded = true;
            schedule.leftToOther(instance, machine.bytes(), parts.nowNanos());
        }
        schedule.takenElsewhere();
    }

    /** Reports this copy's digest if the instance had a check; returns whether it had. */
    boolean onEnd(LogId log, long instance) {
        if (!isDue) {
            return false;
        }
        boolean isComparable = machine.isWhole() && machine.generation() >= 0;
        Long ofFields = isComparable && comparesState(instance) ? fingerprintOfFields() : null;
        Long ofState = ofFields == null ? null : Long.valueOf(machine.fingerprintWith(ofFields));
        Notice.Report report =
                new Notice.Report(instance, isComparable ? digest(ofState) : null, machine.throwCount(),
                        withState ? null : ofState);
        schedule.onVerdict(parts.agreement().begin(report), false);
        // The other copies wait only a moment for the report, so it leaves before the snapshot is written.
        parts.submit(report);
        if (storesSnapshot && isComparable && schedule.begin(log, instance)) {
            save(ofFields);
        }
        isStateWanted &= !withState;
        isWanted = isStateWanted;
        uncheckedCommands = 0;
        promptChecksLeft = Math.max(0, promptChecksLeft - 1);
        checkedNanos = parts.nowNanos();
        onRestart();
        return true;
    }

    /** Forgets the checks of the present instance. */
    void onRestart() {
        isDue = false;
        withState = false;
        storesSnapshot = false;
        taker = null;
    }

    private boolean comparesState(long instance) {
        if (withState || storesSnapshot || read(() -> machine.isSmallNow(taker != null))) {
            return true;
        }
        Long other = taker;
        return other != null && (!election.isCalled() || parts.nowNanos() - comparedNanos > UNCOMPARED_NANOS_MAX
                && parts.agreement().picks(instance, other));
    }

    private @Nullable Long fingerprintOfFields() {
        try {
            comparedNanos = parts.nowNanos();
            return read(machine::fingerprintOfFields);
        } catch (RuntimeException e) {
            parts.status().warnOfState(e);
        } catch (OutOfMemoryError e) {
            // The walk has changed nothing, and all that it has allocated is free again.
            parts.status().warn(CopyStatus.Concern.SNAPSHOTS, "cannot compare its state: " + SnapshotSchedule.NO_HEAP);
        }
        return null;
    }

    private @Nullable Long digest(@Nullable Long ofState) {
        if (!withState) {
            return machine.outcomes();
        }
        return ofState == null ? null : Long.valueOf(Fingerprint.next(machine.outcomes(), ofState));
    }

    private void save(@Nullable Long ofFields) {
        try {
            schedule.onSaved(read(() -> machine.save(ofFields)));
        } catch (Spool.FileException e) {
            schedule.onFailed(String.valueOf(e.getMessage()), parts.nowNanos());
        } catch (RuntimeException e) {
            schedule.onUnstorable(e, parts.nowNanos());
        } catch (OutOfMemoryError e) {
            schedule.onFailed(SnapshotSchedule.NO_HEAP, parts.nowNanos());
        }
    }

    private <R> R read(Supplier<R> code) {
        List<R> result = new ArrayList<>(1);
        parts.access().run(false, () -> result.add(code.get()));
        return result.getFirst();
    }

    /** Ends the checks that are complete or overdue. Returns the instance at which this copy is wrong; 0 if at none. */
    long judge(long nowNanos) {
        election.tick(nowNanos);
        int others = parts.agreement().countOthers();
        DigestAgreement.Verdict verdict = parts.agreement().judge(nowNanos);
        if (parts.agreement().countOthers() < others) {
            // The silent copy may only have lost its report, and no exception waits for it until it reports again.
            promptChecksLeft = PROMPT_CHECKS;
        }
        verdict.right().forEach(instance -> schedule.onVerdict(instance, true));
        if (verdict.wrongAt() == 0 && !verdict.right().isEmpty()) {
            parts.held().release(verdict.right().getLast());
        }
        if (verdict.disputedAt() != 0) {
            schedule.onDisputed(verdict.disputedAt());
            isStateWanted = true;
            isWanted = true;
        }
        parts.held().expire(nowNanos);
        return verdict.wrongAt();
    }

    /** Gives up all checks and all that waits for them, because the copy stops or loads another state. */
    void abandon(Failure why) {
        promptChecksLeft = PROMPT_CHECKS;
        parts.agreement().abandon();
        parts.held().abandon(why);
        schedule.abandon();
    }

    /** Returns whether no check or snapshot is under way or about to be, and no calls need to be counted. */
    boolean isIdle(long nowNanos) {
        return !isAsked && !parts.agreement().isBusy() && !schedule.isPending(nowNanos)
                && !(machine.isLarge() && election.isCalled());
    }

    /** Asks for a check if one is due. */
    void askIfDue(long nowNanos) {
        // Ticks go on while a check walks through the state, and its snapshot counts as due until that walk is over.
        if (isDue || isAsked && nowNanos - askedNanos < LOST_NANOS) {
            return;
        }
        schedule.lookIfOwed(nowNanos);
        boolean stores = schedule.isDue(nowNanos) && machine.isWhole() && isElectedToStore(nowNanos);
        if (stores || isWanted || parts.agreement().needsCheck() || areCommandsDue(nowNanos)) {
            isAsked = true;
            askedNanos = nowNanos;
            hasYielded = false;
            parts.submit(new Notice.Check(isStateWanted, stores));
        }
    }

    private boolean areCommandsDue(long nowNanos) {
        boolean isTrickle = promptChecksLeft == 0 && uncheckedCommands < TRICKLE_COMMANDS;
        return uncheckedCommands > 0 && nowNanos - checkedNanos > intervalNanos * (isTrickle ? TRICKLE_INTERVALS : 1);
    }

    private boolean isElectedToStore(long nowNanos) {
        if (isClosing || !machine.isLarge() || !parts.agreement().hasOthers()) {
            return true;
        }
        SnapshotElection.Step step = election.next(schedule.mayOtherBeBusy(nowNanos), nowNanos);
        if (step == SnapshotElection.Step.OFFER) {
            parts.submit(new Notice.SnapshotOffer());
        }
        return step == SnapshotElection.Step.TAKE;
    }
}
