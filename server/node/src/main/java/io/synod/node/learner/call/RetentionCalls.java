package io.synod.node.learner.call;

import io.synod.cluster.RetentionLimits;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.LogSearch;
import io.synod.node.learner.storage.KeptRetention;
import io.synod.node.policy.retention.LogExtent;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.ClusterRetention;
import io.synod.protocol.Levels;
import io.synod.response.ProblemType;
import io.synod.response.RetentionStatus;
import io.synod.runtime.loop.Loop;
import io.synod.runtime.thread.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.UnaryOperator;

/** Shows and changes the retention of the cluster at one learner (rule K1). Thread-safe. */
public final class RetentionCalls {

    private static final Duration DECISION_WAIT = Duration.ofSeconds(10);

    private final KeptRetention retention;
    private final Loop loop;
    private final DeliveredLog log;
    private final Scheduler scheduler;
    private final IntSupplier level;
    private final CheckpointCover cover;
    private final Semaphore changing = new Semaphore(1);

    /** @param level gives the protocol level of the newest membership */
    public RetentionCalls(KeptRetention retention, Loop loop, DeliveredLog log, Scheduler scheduler,
            IntSupplier level, CheckpointCover cover) {
        this.retention = retention;
        this.loop = loop;
        this.log = log;
        this.scheduler = scheduler;
        this.level = level;
        this.cover = cover;
    }

    /** Returns how many bytes count toward the limit of bytes. */
    public long keptBytes() {
        return retention.extent().keptBytes();
    }

    /** Returns this learner's limit of bytes; {@link Long#MAX_VALUE} if it has none. */
    public long bytesMax() {
        return retention.view().limits().bytesMax();
    }

    /** Returns the retention, and what other limits would drop at this learner. */
    public RetentionStatus status(RetentionLimits proposed) {
        return status(retention.view(), proposed);
    }

    private RetentionStatus status(KeptRetention.View view, RetentionLimits proposed) {
        RetentionLimits kept = RetentionLimits.of(view.kept().toLimits());
        boolean isInLog = view.log().isInLog();
        RetentionLimits cluster = isInLog ? RetentionLimits.of(view.cluster().toLimits()) : kept;
        RetentionLimits highest = kept.above(cluster).or(cluster);
        RetentionLimits lowered = highest.above(proposed.or(highest));
        return new RetentionStatus(log.logId().toString(), cluster.toString(),
                (isInLog ? RetentionLimits.of(view.log().policy().limits())
                        : kept.differingFrom(RetentionLimits.UNLIMITED)).toString(),
                RetentionLimits.of(view.log().policy().ordered()).toString(),
                RetentionLimits.of(view.limits().toLimits()).toString(), isInLog, log.first(), keptBytes(),
                view.log().policy().droppedThrough() == 0 ? null : view.log().policy().droppedThrough() + 1,
                lowered.equals(RetentionLimits.NONE) ? null : lowering(lowered, proposed.or(kept)));
    }

    private RetentionStatus.Lowering lowering(RetentionLimits from, RetentionLimits next) {
        LogExtent.Part part = retention.beyond(next.toRetention());
        long millis = part.instances() == 0 ? 0 : LogSearch.millisFrom(log, part.through() + 1);
        return new RetentionStatus.Lowering(from.toString(), part.instances(), part.bytes(),
                millis == 0 || millis == Long.MAX_VALUE ? null : Instant.ofEpochMilli(millis).toString(),
                cover.strandedHere(part.through()));
    }

    /**
     * Sets limits for the whole cluster, and returns when this learner has delivered the change. The caller has waited
     * for a read index, so that the limits are compared with the present policy.
     *
     * @param mayLower whether the caller has confirmed that values may be dropped
     * @throws ProblemException if the change is refused, or its outcome is unknown
     */
    public RetentionStatus set(RetentionLimits limits, boolean mayLower) throws InterruptedException {
        return change(policy -> policy.order(limits.toChosen()), view -> requireAllowed(view, limits, mayLower));
    }

    /**
     * Drops the log before an instance at every learner (rule K15), and returns when this learner has delivered that
     * change. The caller has waited for a read index.
     *
     * @throws ProblemException if the change is refused, or its outcome is unknown
     */
    public RetentionStatus dropBefore(long instance, boolean isConfirmed) throws InterruptedException {
        if (instance < 1 || instance > log.last() + 1) {
            throw ProblemException.badRequest(
                    "before is " + instance + "; must be an instance from 1 to " + (log.last() + 1));
        }
        long through = instance - 1;
        if (through <= retention.view().log().policy().droppedThrough()) {
            return status(RetentionLimits.NONE);
        }
        if (level.getAsInt() < Levels.DROPPING || !retention.view().log().isInLog()) {
            throw ProblemException.conflict(ProblemType.CONFLICT, "dropping the log before an instance needs protocol"
                    + " level " + Levels.DROPPING
                    + ". Nothing is dropped. Upgrade all servers, and run 'synod upgrade'.");
        }
        if (!isConfirmed) {
            throw ProblemException.conflict(ProblemType.CONFLICT,
                    "that drops the values of all streams before instance "
                            + instance + " for good. Nothing is changed; \"confirm\":true makes the change.");
        }
        cover.awaitCover(through);
        return change(policy -> policy.drop(through), view -> {});
    }

    /** @param check throws if the amendment is not allowed for a policy. It runs again if another change comes first */
    private RetentionStatus change(UnaryOperator<ClusterRetention> amendment, Consumer<KeptRetention.View> check)
            throws InterruptedException {
        if (!changing.tryAcquire()) {
            throw ProblemException.unavailable("another change of retention waits at this learner; try again later");
        }
        try {
            long deadlineNanos = scheduler.nanoTime() + DECISION_WAIT.toNanos();
            KeptRetention.View view;
            do {
                view = retention.view();
                check.accept(view);
            } while (!isDecided(amendment, view.log().revision(), deadlineNanos));
            return status(RetentionLimits.NONE);
        } finally {
            changing.release();
        }
    }

    private void requireAllowed(KeptRetention.View view, RetentionLimits limits, boolean mayLower) {
        if (!view.log().isInLog() || level.getAsInt() < Levels.RETENTION) {
            throw ProblemException.notRaised("policy of retention");
        }
        RetentionStatus.Lowering lowering = status(view, limits).lowering();
        if (lowering != null && !mayLower) {
            throw ProblemException.conflict(ProblemType.CONFLICT, "that lowers " + lowering.from() + ". This learner "
                    + lowering.inWords() + ". Nothing is changed; \"confirm\":true makes the change.");
        }
    }

    /** Returns false if another change has come first. */
    private boolean isDecided(UnaryOperator<ClusterRetention> amendment, long revision, long deadlineNanos)
            throws InterruptedException {
        CompletableFuture<Boolean> isDecided = new CompletableFuture<>();
        if (!loop.execute((now, effects) -> retention.order(amendment, revision, isDecided))) {
            throw ProblemException
                    .unavailable("the learner cannot take the change: its queue is full, or its loop has ended");
        }
        try {
            return scheduler.await(isDecided, Math.max(0, deadlineNanos - scheduler.nanoTime()));
        } catch (ExecutionException | TimeoutException e) {
            throw ProblemException
                    .unknown("this learner has not delivered the change within " + DECISION_WAIT.toSeconds()
                            + " s. It may be decided, or may yet be; repeating the call is harmless.");
        } finally {
            if (!isDecided.isDone()) {
                var unused = loop.execute((now, effects) -> retention.withdraw());
            }
        }
    }
}
