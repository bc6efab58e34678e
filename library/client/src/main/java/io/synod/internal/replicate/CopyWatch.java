package io.synod.internal.replicate;

import io.synod.client.RefusalReason;
import io.synod.internal.Failure;
import io.synod.learner.ReadPoint;
import io.synod.runtime.Threads;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Does, on a thread of its own, what a copy does by the clock: it opens the gate for calls, rolls out its version, moves the time on
 * for timers, asks for checks, and notices an entry that does not return. Nothing that it does decides the state, which follows from
 * the log alone.
 */
final class CopyWatch {

    private static final long ROUND_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long TICK_NANOS_MAX = TimeUnit.MINUTES.toNanos(1);
    private static final long WARNING_NANOS = TimeUnit.MINUTES.toNanos(10);
    private static final long AGAIN_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** An entry counts as stuck after so many of the client's deadlines. */
    private static final int STUCK_DEADLINES = 3;

    private final CopyParts parts;
    private final ObjectMachine<?> machine;
    private final CopyEntries entries;
    private final Checks checks;
    private final Rollout rollout;
    private final Notices notices;
    private final Supplier<CompletableFuture<ReadPoint>> readPoints;
    private final long deadlineNanos;
    private final Thread thread;

    private Runnable onDiffering = () -> {};
    private Consumer<Failure> onUnfit = why -> {};
    private CompletableFuture<?> question = CompletableFuture.completedFuture(0);
    private CompletableFuture<?> definition = question;
    private CompletableFuture<?> tick = question;
    private long definedNanos = System.nanoTime() - AGAIN_NANOS;
    private long tickedNanos = System.nanoTime() - TICK_NANOS_MAX;
    private long step;
    private long stepNanos;
    private long applied;
    private long advancedNanos = System.nanoTime();

    /** @param deadlineNanos how long a call waits for a copy that makes no progress */
    CopyWatch(CopyParts parts, CopyEntries entries, Notices notices, Supplier<CompletableFuture<ReadPoint>> readPoints,
            long deadlineNanos) {
        this.parts = parts;
        this.machine = entries.machine();
        this.entries = entries;
        this.checks = entries.checks();
        this.rollout = entries.rollout();
        this.notices = notices;
        this.readPoints = readPoints;
        this.deadlineNanos = deadlineNanos;
        this.thread = Thread.ofPlatform().name("synod-" + parts.name() + "-watch").daemon().unstarted(this::run);
    }

    /**
     * @param reload has the copy load the state of the others
     * @param halt stops the copy for good
     */
    void start(Runnable reload, Consumer<Failure> halt) {
        onDiffering = reload;
        onUnfit = halt;
        thread.start();
    }

    /** Has the next round begin at once. */
    void wake() {
        LockSupport.unpark(thread);
    }

    private void run() {
        while (parts.status().whyStopped() == null && !Thread.currentThread().isInterrupted()) {
            round(System.nanoTime());
            LockSupport.parkNanos(this, ROUND_NANOS);
        }
        rollout.refuse(new Failure(Objects.requireNonNullElse(parts.status().whyStopped(), "this copy was closed")),
                System.nanoTime());
    }

    private void round(long now) {
        findThePresent();
        watchEntry(now);
        long wrongAt = parts.agreement().judge(now);
        if (wrongAt != 0) {
            differ(wrongAt);
        }
        if (entries.isCurrent()) {
            parts.status().clear(CopyStatus.Concern.DIFFERS);
            act(now);
        }
        boolean isReady = entries.isCurrent() && parts.status().whyUnavailable() == null && machine.generation() >= 0
                && !(machine.isAhead() && rollout.isUndecided());
        if (isReady) {
            parts.gate().open();
        } else {
            parts.gate().close();
            failWaitingCalls(now);
        }
        if (now - entries.errorNanos() > WARNING_NANOS) {
            parts.status().clear(CopyStatus.Concern.ERROR);
        }
    }

    /** Asks acceptors where the log ends. What stands before that is replayed, and what follows happens while this copy runs. */
    private void findThePresent() {
        if (!entries.present().isDone() && question.isDone()) {
            question = readPoints.get().thenAccept(point -> {
                entries.beginAfter(point.instance());
                wake();
            });
        }
    }

    private void act(long now) {
        if (machine.generation() < 0) {
            String why = machine.whyNotFirst();
            if (why != null) {
                onUnfit.accept(new Failure(why));
            } else if (definition.isDone() && now - definedNanos >= AGAIN_NANOS) {
                definedNanos = now;
                definition = notices.submit(new Notice.Define(machine.copy().schema()));
            }
            return;
        }
        switch (rollout.next(machine.isAhead(), now)) {
            case PROPOSE -> notices.send(new Notice.Proposal(machine.copy().schema()));
            case CATCH_UP -> rollout.onCatchingUp(notices.submit(new Notice.Proposal(machine.copy().schema()))
                    .thenCompose(proposal -> parts.progress().reached(proposal.instance())).thenRun(this::wake));
            case ACTIVATE ->
                    Thread.ofPlatform().name("synod-" + parts.name() + "-migration").daemon().start(this::activate);
            case NONE -> {}
        }
        if (!machine.isAhead()) {
            parts.status().clear(CopyStatus.Concern.ACTIVATION);
        }
        tickIfDue(now);
        checks.askIfDue(now);
    }

    /** A migration that fails would stop every copy, so it is tried here first. */
    private void activate() {
        int generation = machine.generation();
        try {
            parts.write(machine::tryActivation);
            if (rollout.onTried(System.nanoTime())) {
                notices.send(new Notice.Activation(generation, machine.copy().schema(), machine.copy().hasMigration()));
            }
        } catch (RuntimeException e) {
            parts.status().warn(CopyStatus.Concern.ACTIVATION, "cannot activate its version: " + e.getMessage());
            rollout.refuse(new Failure.NotActive("the version is not activated: " + e.getMessage()), System.nanoTime());
        }
    }

    /** A copy only estimates the log's time, and the log may be quiet, so it also asks now and then while there are timers. */
    private void tickIfDue(long now) {
        long dueMillis = machine.time().timers().nextMillis();
        if (dueMillis == Long.MAX_VALUE || !tick.isDone()) {
            return;
        }
        boolean isDue = entries.estimateMillis(now) >= dueMillis;
        // Ticks that move nothing, as in a log that has no time for now, follow each other slowly.
        long pauseNanos = isDue ? (entries.hasTime() ? 2 * ROUND_NANOS : AGAIN_NANOS) : TICK_NANOS_MAX;
        if (now - tickedNanos >= pauseNanos && (isDue || !entries.hasFreshTime(now, TICK_NANOS_MAX))) {
            tickedNanos = now;
            tick = notices.submit(new Notice.Tick());
        }
    }

    private void watchEntry(long now) {
        long running = entries.step();
        if (running != step || CopyEntries.Phase.of(running) == CopyEntries.Phase.IDLE) {
            step = running;
            stepNanos = now;
            parts.status().clear(CopyStatus.Concern.STUCK);
        } else if (now - stepNanos > STUCK_DEADLINES * deadlineNanos) {
            String span = " for more than " + Duration.ofNanos(STUCK_DEADLINES * deadlineNanos).toSeconds()
                    + " s, and answers no call";
            String text = CopyEntries.Phase.of(running) == CopyEntries.Phase.WAITING
                    ? "has waited for a query or for the trial of a migration" + span
                    : "has been at the command at " + entries.position() + span + ". " + entries.howToSkip();
            parts.status().warn(CopyStatus.Concern.STUCK, text);
            String why = String.valueOf(parts.status().whyUnavailable());
            parts.progress().failWaiting(new Failure(why));
            parts.failCalls(new Failure.OutcomeUnknown(why), call -> true);
            parts.agreement().abandon(new Failure.OutcomeUnknown(why));
            parts.gate().failBefore(now, () -> new Failure(why));
        }
    }

    private void differ(long instance) {
        parts.status().warn(CopyStatus.Concern.DIFFERS, "differs from the other copies at instance " + instance
                + ", and loads their state. Either a command depends on something that is not "
                + "the same in all processes, or a command has thrown only at this copy");
        entries.outdate(instance);
        parts.gate().close();
        parts.agreement().abandon(new Failure.OutcomeUnknown(String.valueOf(parts.status().whyUnavailable())));
        notices.send(new Notice.SnapshotRequest());
        onDiffering.run();
    }

    private void failWaitingCalls(long now) {
        if (!entries.isCurrent() && parts.progress().applied() != applied) {
            applied = parts.progress().applied();
            advancedNanos = now;
        }
        long patienceNanos = deadlineNanos + (machine.isAhead() ? Rollout.OBJECTIONS_NANOS : 0);
        if (now - advancedNanos > patienceNanos) {
            parts.gate().failBefore(now - patienceNanos, () -> new Failure.Refused(RefusalReason.NOT_SENT,
                    Objects.requireNonNullElse(parts.status().whyUnavailable(), "this copy of '" + parts.name()
                            + "' has not loaded its state before the deadline, because " + whyLate(now))
                            + "; the call has not run"));
        }
    }

    private String whyLate(long now) {
        boolean hangs = CopyEntries.Phase.of(step) == CopyEntries.Phase.RUNNING && now - stepNanos > deadlineNanos / 2;
        return hangs ? "the command at " + entries.position() + " has not returned" : "nobody answered";
    }

    void close() {
        thread.interrupt();
        Threads.awaitEnd(thread);
    }
}
