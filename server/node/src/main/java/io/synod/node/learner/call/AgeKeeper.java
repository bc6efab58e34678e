package io.synod.node.learner.call;

import io.synod.logging.Logger;
import io.synod.node.learner.record.Timestamps;
import io.synod.node.learner.storage.DurableLearnerStore;
import io.synod.node.learner.storage.KeptRetention;
import io.synod.node.policy.retention.Aging;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.retention.Retention;
import io.synod.runtime.thread.PeriodicTask;
import io.synod.runtime.thread.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Runs the {@link Aging} of a learner with a disk (rules K14 and K15). Thread-safe. */
public final class AgeKeeper {

    private static final Logger logger = Logger.of(AgeKeeper.class);
    private static final Duration STEP = Duration.ofSeconds(1);
    private static final long LONG_AGO = 1;

    /** The leader gives each batch of appends a timestamp, and this append has no other effect. */
    private static final AtomicAppend NOTHING = new AtomicAppend(false, List.of(), List.of(), List.of());

    private final KeptRetention retention;
    private final DurableLearnerStore store;
    private final OwnAppends appends;
    private final Runnable takeSnapshot;
    private final Scheduler scheduler;
    private final PeriodicTask task;

    /** Only the task uses the machine. */
    private final Aging aging;

    /** @param takeSnapshot asks the learner for a snapshot, and does not wait */
    public AgeKeeper(KeptRetention retention, DurableLearnerStore store, OwnAppends appends, Runnable takeSnapshot,
            Scheduler scheduler) {
        this.retention = retention;
        this.store = store;
        this.appends = appends;
        this.takeSnapshot = takeSnapshot;
        this.scheduler = scheduler;
        this.task = new PeriodicTask("paxos-aging", scheduler);
        this.aging = new Aging(scheduler.nanoTime());
    }

    public void start() {
        task.start(this::step, STEP, STEP);
    }

    private void step() {
        Retention limits = retention.knowsLimits() ? retention.view().limits() : Retention.ALL;
        try {
            Set<Aging.Step> steps = aging.steps(limits.ageMillisMax(), scheduler.nanoTime(), this::times);
            steps.addAll(Aging.stepsToDrop(limits.droppedThrough(), store.first(), base()));
            for (Aging.Step step : steps) {
                switch (step) {
                    case SNAPSHOT -> takeSnapshot.run();
                    case TIMESTAMP -> {
                        var unused = appends.submit(NOTHING, 0, scheduler.nanoTime() + STEP.toNanos());
                    }
                    case CUT -> store.reviewRetention();
                }
            }
        } catch (ProblemException e) {
            logger.debug("The age of the log is looked at later: {}", e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private long base() {
        List<Long> snapshots = store.snapshots();
        return snapshots.isEmpty() ? 0 : snapshots.getLast();
    }

    private Aging.Times times() {
        return new Aging.Times(firstTimeFrom(store.first()), firstTimeFrom(base() + 1),
                store.clock().logMillis(), store.clock().presentMillis());
    }

    /** Instances that do not tell their time, as in a hole, count as old, and go when a later timestamp proves that. */
    private long firstTimeFrom(long instance) {
        long millis = Timestamps.from(instance, store::read);
        boolean isUnknown = millis == LogEntry.Timestamp.NONE && instance <= store.stored();
        return isUnknown ? LONG_AGO : millis;
    }

    public void stop() {
        task.close();
    }
}
