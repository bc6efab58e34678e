package io.synod.internal.replicate;

import io.synod.internal.Failure;
import io.synod.internal.state.StateReader;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.LogEntry;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Applies the entries of the log to one copy, answers this process's calls, and passes notices on. One thread at a time applies
 * entries; any thread may ask how far it is.
 */
final class CopyEntries implements ObjectMachine.Observer {

    private static final System.Logger log = System.getLogger(CopyEntries.class.getName());

    /** The log's time at a moment of this process's monotonic clock. */
    private record Reading(long millis, long nanos, boolean isLive) {}

    /** What the thread that applies entries does. */
    enum Phase {
        IDLE,
        /** An entry waits for the write lock, which a query or the trial of a migration keeps from it. */
        WAITING,
        /** An entry has the write lock. */
        RUNNING;

        private static final List<Phase> ALL = List.of(values());

        static Phase of(long step) {
            return ALL.get((int) (step % ALL.size()));
        }
    }

    private final CopyParts parts;
    private final MachineEntry layout;
    private final ObjectMachine<?> machine;
    private final SnapshotSchedule schedule;
    private final Notices notices;
    private final Checks checks;
    private final Rollout rollout;
    private final StateAudit audit;
    private final long deadlineNanos;
    private final List<Object> events = new ArrayList<>();
    private final CompletableFuture<Void> present = new CompletableFuture<>();

    /** Counts the changes of the {@link Phase}. */
    private final AtomicLong step = new AtomicLong();

    private Runnable wake = () -> {};
    private Set<String> skips = Set.of();
    private LogId logId = LogId.UNKNOWN;
    private long instance;
    private int index;
    private volatile long stamp;

    /** The instances up to this one are replayed. */
    private volatile long replayed = Long.MAX_VALUE;

    private volatile boolean isLoaded;
    private volatile long wrongAt;
    private volatile long errorNanos = System.nanoTime();
    private volatile Reading reading = new Reading(0, System.nanoTime(), false);

    /** @param deadlineNanos how long an answer is held back at most */
    CopyEntries(CopyParts parts, ObjectCopy<?> copy, SnapshotSchedule schedule, Notices notices, long deadlineNanos) {
        this.deadlineNanos = deadlineNanos;
        this.parts = parts;
        this.layout = new MachineEntry(parts.name());
        this.machine = new ObjectMachine<>(copy, this);
        this.schedule = schedule;
        this.notices = notices;
        this.checks = new Checks(parts, machine, schedule, notices);
        this.rollout = new Rollout(copy.activatesItself(), System.nanoTime());
        this.audit = new StateAudit(machine, parts.status());
    }

    ObjectMachine<?> machine() {
        return machine;
    }

    Checks checks() {
        return checks;
    }

    Rollout rollout() {
        return rollout;
    }

    /** Sets what is called when the watch has something to do. */
    void wakeBy(Runnable watch) {
        wake = watch;
    }

    /** Returns a future that is completed once it is known which instances are replayed. */
    CompletableFuture<Void> present() {
        return present;
    }

    /** Says where the log ended when this copy started. */
    void beginAfter(long last) {
        replayed = last;
        present.complete(null);
    }

    /** Returns whether the copy has its state, and all that it replays. */
    boolean isCurrent() {
        return isLoaded && wrongAt == 0 && parts.progress().applied() >= replayed;
    }

    /** Says that the state is wrong at an instance, and must be loaded again. */
    void outdate(long at) {
        wrongAt = at;
    }

    /** Returns the instance at which the state was found wrong; 0 unless it must be loaded again. */
    long wrongAt() {
        return wrongAt;
    }

    /** Says that another state is about to be loaded. What ran here before is replayed then. */
    void beginLoading(LogId of, Set<String> skipped) {
        isLoaded = false;
        logId = of;
        skips = skipped;
        checks.onRestart();
        // This copy's reports may come to it within the snapshot.
        parts.agreement().reported(Long.MAX_VALUE, System.nanoTime());
        if (present.isDone()) {
            replayed = Math.max(replayed, Math.max(instance, parts.progress().applied()));
        }
    }

    void endLoading() {
        wrongAt = 0;
        isLoaded = true;
        wake.run();
    }

    long step() {
        return step.get();
    }

    /** Returns the position of the entry that runs, or that ran last. */
    String position() {
        return instance + ":" + index;
    }

    /** Says how an operator gets past the entry that runs. */
    String howToSkip() {
        return "To pass over that command for good, run: synod objects skip '" + parts.name().replace("'", "'\\''")
                + "' " + position()
                + ", and restart the application";
    }

    long errorNanos() {
        return errorNanos;
    }

    /** Returns whether the last instance that was read had a time. */
    boolean hasTime() {
        return LogEntry.Timestamp.millisOf(stamp) != LogEntry.Timestamp.NONE;
    }

    /** Returns whether an instance that was decided in a recent span has told the log's time. */
    boolean hasFreshTime(long nowNanos, long spanNanos) {
        Reading last = reading;
        return last.isLive && nowNanos - last.nanos < spanNanos;
    }

    /** Returns the earliest that the log's time can be by now, in milliseconds since 1970. */
    long estimateMillis(long nowNanos) {
        Reading last = reading;
        return last.millis + TimeUnit.NANOSECONDS.toMillis(nowNanos - last.nanos);
    }

    /** Applies a value, unless it is not of this object. */
    void apply(LogId of, long at, int atIndex, long stamped, ByteBuffer value) {
        StateReader in = layout.read(value);
        if (in == null) {
            return;
        }
        logId = of;
        instance = at;
        index = atIndex;
        long millis = LogEntry.Timestamp.millisOf(stamped);
        if (millis != 0 && (millis != stamp || !reading.isLive && !isReplay())) {
            reading = new Reading(millis, System.nanoTime(), !isReplay());
            machine.time().witness(millis);
            parts.status().clear(CopyStatus.Concern.TIME);
        }
        stamp = stamped;
        try {
            long caller = in.readLong();
            long number = in.readLong();
            if (number == MachineEntry.NOTICE) {
                notice(caller, layout.readNotice(value, in));
            } else {
                command(caller, number, in, value.remaining());
            }
        } catch (IllegalArgumentException e) {
            throw new Failure("the entry at " + position() + " cannot be applied: " + e.getMessage(), e);
        } catch (IllegalStateException e) {
            throw new Failure("at " + position() + " " + e.getMessage() + ". " + howToSkip(), e);
        } catch (Failure e) {
            throw new Failure("at " + position() + " " + e.getMessage(), e);
        } catch (RuntimeException | Error e) {
            throw new Failure("the entry at " + position() + " has failed with " + e + ". " + howToSkip(), e);
        }
        tellEvents();
    }

    private void lock() {
        step.lazySet(step.getPlain() + 1);
        parts.lock().writeLock().lock();
        step.lazySet(step.getPlain() + 1);
    }

    private void unlock() {
        step.lazySet(step.getPlain() + 1);
        parts.lock().writeLock().unlock();
    }

    /** Changes the state for the present entry. */
    private void write(Runnable change) {
        lock();
        try {
            change.run();
        } finally {
            unlock();
        }
    }

    private boolean isSkipped() {
        if (skips.isEmpty() || !skips.contains(position())) {
            return false;
        }
        log.log(System.Logger.Level.WARNING, () -> "This copy of '" + parts.name() + "' passes over the entry at "
                + position() + ", as an operator has requested");
        write(() -> machine.skip(stamp));
        return true;
    }

    private void command(long caller, long number, StateReader in, int bytes) {
        parts.agreement().heardOf(caller);
        checks.onCommand();
        schedule.command(bytes);
        if (isSkipped()) {
            return;
        }
        boolean isOwn = caller == parts.caller();
        CallResult result;
        String unstorable;
        lock();
        try {
            result = machine.apply(in, stamp, isOwn);
            unstorable = isOwn ? audit.afterCommand() : null;
        } finally {
            unlock();
        }
        Call call = isOwn ? parts.calls().remove(number) : null;
        if (call != null) {
            answer(call, unstorable == null ? result : new CallResult(null,
                    new Failure("the command has run, but the state cannot be stored after it: " + unstorable)));
        }
    }

    private void answer(Call call, CallResult result) {
        CompletableFuture<Void> confirmed = parts.agreement().hold();
        if (wrongAt != 0) {
            call.completeExceptionally(
                    new Failure.OutcomeUnknown(
                            "this copy differs from the others; the command has run at the other copies"));
        } else if (confirmed == null) {
            call.complete(result);
        } else {
            // The timeout ends only this answer's wait, since each hold has a future of its own.
            var unused = confirmed.orTimeout(deadlineNanos, TimeUnit.NANOSECONDS).handle((none,
                    failure) -> failure == null ? call.complete(result)
                            : call.completeExceptionally(explained(failure)));
        }
    }

    private Throwable explained(Throwable failure) {
        return failure instanceof TimeoutException ? new Failure.OutcomeUnknown("the command has run at this copy of '"
                + parts.name() + "', but the cluster does not answer, so it is unknown whether "
                + "the command had the same outcome at the other copies")
                : failure;
    }

    private void notice(long caller, @Nullable Notice notice) {
        boolean isOwn = caller == parts.caller();
        parts.agreement().heardOf(caller);
        switch (notice) {
            case null -> {}
            case Notice.Define(Schema schema) -> write(() -> define(schema, isOwn));
            case Notice.Activation activation -> {
                if (!isSkipped()) {
                    write(() -> activate(activation, isOwn));
                }
            }
            case Notice.Tick unused -> tick();
            case Notice.Deletion unused -> delete(caller);
            case Notice.Proposal(Schema schema) -> proposal(caller, schema);
            case Notice.Objection(long proposer) -> {
                if (proposer == parts.caller()) {
                    rollout.onObjection(System.nanoTime());
                }
            }
            case Notice.Check check -> check(check, isOwn);
            case Notice.Report report -> {
                if (isOwn) {
                    parts.agreement().reported(report.instance(), System.nanoTime());
                } else {
                    parts.agreement().onReport(caller, report);
                }
            }
            case Notice.SnapshotRequest unused -> {
                parts.agreement().left(caller);
                if (!isReplay() && !isOwn) {
                    schedule.require();
                }
            }
            case Notice.Farewell unused -> parts.agreement().left(caller);
        }
        wake.run();
    }

    private void define(Schema schema, boolean isOwn) {
        if (machine.define(schema)) {
            versionChanged(isOwn);
        }
    }

    private void activate(Notice.Activation activation, boolean isOwn) {
        if (activation.migrates() && stamp == LogEntry.Timestamp.UNKNOWN && machine.time().millis() != 0) {
            // The trial of the migration had a time. Without one the migration might fail, and stop every copy.
            if (isOwn) {
                String why = "the log records no time now, and the migration may need one";
                parts.status().warn(CopyStatus.Concern.ACTIVATION, "cannot activate its version: " + why);
                rollout.refuse(new Failure.NotActive("the version is not activated: " + why), System.nanoTime());
            }
            return;
        }
        if (activation.migrates()) {
            machine.requireMigration(activation.generation(), activation.schema());
        }
        int before = machine.activeNumber();
        if (!machine.activate(activation.generation(), activation.schema(), stamp)) {
            return;
        }
        versionChanged(isOwn);
        if (!isReplay()) {
            log.log(System.Logger.Level.INFO,
                    () -> describeActivation(parts.name(), before, machine.activeNumber(), position()));
        }
    }

    static String describeActivation(String name, int from, int to, String position) {
        return (from == to ? "Additions to version " + to + " of '" + name + "' are"
                : "Version " + to + " of '" + name + "' is") + " active from " + position + " on";
    }

    private void versionChanged(boolean isOwn) {
        rollout.onOtherActivation(System.nanoTime());
        if (isOwn || isReplay()) {
            schedule.require();
        }
    }

    private void tick() {
        checks.onCommand();
        if (!isSkipped()) {
            write(() -> machine.tick(stamp));
        }
    }

    private void delete(long operator) {
        if (!isReplay()) {
            throw new Failure("an operator has deleted the object");
        }
        parts.agreement().left(operator);
        write(machine::delete);
    }

    private void proposal(long caller, Schema schema) {
        if (caller == parts.caller()) {
            rollout.onProposed(System.nanoTime());
        } else if (!isReplay() && !machine.canRun(schema)) {
            notices.send(new Notice.Objection(caller));
        }
    }

    private void check(Notice.Check check, boolean isOwn) {
        if (!isReplay() && wrongAt == 0) {
            checks.onCheck(check, isOwn);
            if (check.storesSnapshot() && !isOwn) {
                schedule.takenElsewhere();
            }
        }
    }

    /** Says that all values of an instance were applied. */
    void end(LogId of, long last) {
        if (checks.onEnd(of, last) || !parts.gate().isOpen() && last >= replayed) {
            wake.run();
        }
    }

    @Override
    public boolean isReplay() {
        return instance <= replayed;
    }

    @Override
    public void emitted(Object event) {
        if (!isReplay() && !parts.listeners().isEmpty()) {
            events.add(event);
        }
    }

    private void tellEvents() {
        for (int i = 0; i < events.size() && wrongAt == 0; i++) {
            parts.listeners().tell(
                    new Listeners.Emitted(logId, instance, index, hasTime() ? machine.time().millis() : 0,
                            events.get(i)),
                    parts.agreement().hold());
        }
        events.clear();
    }

    @Override
    public void usedOutdatedTime(long millis) {
        if (!isReplay() && !parts.status().has(CopyStatus.Concern.TIME)) {
            parts.status().warn(CopyStatus.Concern.TIME, "runs commands at its last known time, "
                    + Instant.ofEpochMilli(millis) + ", because the log records no time now. Timers do not fire, and "
                    + "new timers may fire early. Run 'synod upgrade' if the log is below protocol level 3; otherwise "
                    + "start the missing acceptors, or correct the acceptors' clocks");
        }
    }

    @Override
    public void threw(String command, Exception failure, boolean isOfTimer) {
        if (failure instanceof Failure.ErrorThrown) {
            errorNanos = System.nanoTime();
            parts.status().warn(CopyStatus.Concern.ERROR,
                    "goes on after the command at " + position() + ", which may be half done: " + failure.getMessage());
        } else if (isOfTimer && !isReplay()) {
            log.log(System.Logger.Level.WARNING, () -> "A timer of '" + parts.name() + "' has run " + command + " at "
                    + position() + ", which threw " + failure);
        }
        if (checks.onThrow(instance, command, failure)) {
            wake.run();
        }
    }
}
