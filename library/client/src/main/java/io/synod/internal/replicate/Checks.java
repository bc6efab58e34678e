package io.synod.internal.replicate;

import io.synod.internal.Failure;
import io.synod.internal.state.Fingerprint;
import io.synod.protocol.LogId;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Takes part in the checks by which copies compare themselves, and asks for one when it is due. A snapshot is taken at a check, and
 * stored only if this copy is found right there. The thread that applies the log calls the methods that begin with {@code on}.
 */
final class Checks {

    /** While commands run, copies are compared after so long, or up to half of it later. */
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The fields of a larger state are compared only at its snapshots. */
    private static final int SMALL_BYTES_MAX = 1 << 20;

    private static final long LOST_NANOS = TimeUnit.SECONDS.toNanos(15);

    private final CopyParts parts;
    private final ObjectMachine<?> machine;
    private final SnapshotSchedule schedule;
    private final Notices notices;
    private final long intervalNanos = INTERVAL_NANOS + ThreadLocalRandom.current().nextLong(INTERVAL_NANOS / 2);

    private volatile long checkedNanos = System.nanoTime();
    private volatile boolean hasCommands;
    private volatile boolean isWanted;
    private volatile boolean isStateWanted;
    private volatile boolean isAsked;
    private long askedNanos;

    /** These fields say what the checks of the present instance ask for together. */
    private boolean isDue;

    private boolean withState;
    private boolean storesSnapshot;

    Checks(CopyParts parts, ObjectMachine<?> machine, SnapshotSchedule schedule, Notices notices) {
        this.parts = parts;
        this.machine = machine;
        this.schedule = schedule;
        this.notices = notices;
    }

    /** Says that the state has changed. */
    void onCommand() {
        if (!hasCommands) {
            hasCommands = true;
        }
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
        parts.lock().readLock().lock();
        try {
            Notice.Report report = new Notice.Report(instance, digest(), machine.throwCount());
            CompletableFuture<Void> agreed = parts.agreement().begin(report);
            var unused = notices.submit(report).exceptionally(lost -> {
                parts.agreement().reported(instance, System.nanoTime());
                return null;
            });
            if (storesSnapshot && machine.isWhole() && machine.generation() >= 0) {
                schedule.take(log, instance, machine::save, agreed);
            }
        } finally {
            parts.lock().readLock().unlock();
        }
        isStateWanted &= !withState;
        isWanted = isStateWanted;
        hasCommands = false;
        checkedNanos = System.nanoTime();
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
            return withState ? Fingerprint.next(machine.outcomes(), machine.fingerprint()) : machine.outcomes();
        } catch (RuntimeException e) {
            parts.status().warnOfState(e);
            return null;
        }
    }

    /** Asks for a check if one is due. One thread calls it. */
    void askIfDue(long nowNanos) {
        if (isAsked && nowNanos - askedNanos < LOST_NANOS) {
            return;
        }
        boolean stores = schedule.isDue() && machine.isWhole();
        if (stores || isWanted || parts.agreement().needsCheck()
                || hasCommands && nowNanos - checkedNanos > intervalNanos) {
            isAsked = true;
            askedNanos = nowNanos;
            boolean isSmall = machine.bytes() + schedule.unsavedBytes() <= SMALL_BYTES_MAX;
            notices.send(new Notice.Check(stores || isStateWanted || isSmall, stores));
        }
    }
}
