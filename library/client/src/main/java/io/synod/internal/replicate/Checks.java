package io.synod.internal.replicate;

import io.synod.internal.Failure;
import io.synod.internal.state.Fingerprint;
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
 * a check, and stored only if this copy is found right there.
 */
@Deterministic
final class Checks {

    /** While commands run, copies are compared after so long, or up to half of it later. */
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The fields of a larger state are compared only at its snapshots. */
    private static final int SMALL_BYTES_MAX = 1 << 20;

    private static final long LOST_NANOS = TimeUnit.SECONDS.toNanos(15);

    private final CopyParts parts;
    private final ObjectMachine<?> machine;
    private final SnapshotSchedule schedule;
    private final long intervalNanos;

    private long checkedNanos;
    private boolean hasCommands;
    private boolean isWanted;
    private boolean isStateWanted;
    private boolean isAsked;
    private long askedNanos;

    /** These fields say what the checks of the present instance ask for together. */
    private boolean isDue;

    private boolean withState;
    private boolean storesSnapshot;

    Checks(CopyParts parts, ObjectMachine<?> machine, RandomGenerator random) {
        this.parts = parts;
        this.machine = machine;
        this.schedule = parts.schedule();
        this.intervalNanos = INTERVAL_NANOS + random.nextLong(INTERVAL_NANOS / 2);
        this.checkedNanos = parts.nowNanos();
    }

    /** Says that the state has changed. */
    void onCommand() {
        hasCommands = true;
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

    void onCheck(Notice.Check check, boolean isOwn) {
        isDue = true;
        withState |= check.withState();
        storesSnapshot |= isOwn && check.storesSnapshot();
        if (isOwn) {
            isAsked = false;
        }
    }

    /** Reports this copy's digest if the instance had a check; returns whether it had. */
    boolean onEnd(LogId log, long instance) {
        if (!isDue) {
            return false;
        }
        Notice.Report report = new Notice.Report(instance, digest(), machine.throwCount());
        schedule.onVerdict(parts.agreement().begin(report), false);
        // The other copies wait only a moment for the report, so it leaves before the snapshot is written.
        parts.submit(report);
        if (storesSnapshot && machine.isWhole() && machine.generation() >= 0 && schedule.begin(log, instance)) {
            try {
                schedule.onSaved(read(machine::save));
            } catch (RuntimeException e) {
                schedule.onUnstorable(e, parts.nowNanos());
            }
        }
        isStateWanted &= !withState;
        isWanted = isStateWanted;
        hasCommands = false;
        checkedNanos = parts.nowNanos();
        onRestart();
        return true;
    }

    /** Forgets the checks of the present instance. */
    void onRestart() {
        isDue = false;
        withState = false;
        storesSnapshot = false;
    }

    private @Nullable Long digest() {
        if (!machine.isWhole() || machine.generation() < 0) {
            return null;
        }
        try {
            return withState ? Fingerprint.next(machine.outcomes(), read(machine::fingerprint)) : machine.outcomes();
        } catch (RuntimeException e) {
            parts.status().warnOfState(e);
            return null;
        }
    }

    private <R> R read(Supplier<R> code) {
        List<R> result = new ArrayList<>(1);
        parts.access().run(false, () -> result.add(code.get()));
        return result.getFirst();
    }

    /** Ends the checks that are complete or overdue. Returns the instance at which this copy is wrong; 0 if at none. */
    long judge(long nowNanos) {
        Agreement.Verdict verdict = parts.agreement().judge(nowNanos);
        verdict.right().forEach(instance -> schedule.onVerdict(instance, true));
        if (verdict.wrongAt() == 0 && !verdict.right().isEmpty()) {
            parts.held().release(verdict.right().getLast());
        }
        parts.held().expire(nowNanos);
        return verdict.wrongAt();
    }

    /** Gives up all checks and all that waits for them, because the copy stops or loads another state. */
    void abandon(Failure why) {
        parts.agreement().abandon();
        parts.held().abandon(why);
        schedule.abandon();
    }

    /** Asks for a check if one is due. */
    void askIfDue(long nowNanos) {
        if (isAsked && nowNanos - askedNanos < LOST_NANOS) {
            return;
        }
        boolean stores = schedule.isDue(nowNanos) && machine.isWhole();
        if (stores || isWanted || parts.agreement().needsCheck()
                || hasCommands && nowNanos - checkedNanos > intervalNanos) {
            isAsked = true;
            askedNanos = nowNanos;
            boolean isSmall = machine.bytes() + schedule.unsavedBytes() <= SMALL_BYTES_MAX;
            parts.submit(new Notice.Check(stores || isStateWanted || isSmall, stores));
        }
    }
}
