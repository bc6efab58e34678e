package io.synod.node.learner;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.logging.Logger;
import io.synod.node.learner.call.PositionStates;
import io.synod.node.learner.checkpoint.CheckpointStore;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.repair.Maintenance;
import io.synod.node.learner.repair.Maintenance.Job;
import io.synod.node.learner.repair.MissingCheckpoints;
import io.synod.node.learner.storage.LearnerStore;
import io.synod.node.policy.repair.MaintenanceQueue.Lane;
import io.synod.node.policy.retention.KeepingEffect;
import io.synod.node.policy.retention.ObjectBase;
import io.synod.node.policy.retention.ObjectKeeping;
import io.synod.node.policy.retention.ObjectTails;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Runs a learner's {@link ObjectKeeping} (rule O1). The store's thread asks how far it may cut the log, and a job
 * carries out the tasks. Thread-safe.
 */
final class ObjectKeeper {

    private static final Logger logger = Logger.of(ObjectKeeper.class);

    @GuardedBy("this")
    private final ObjectKeeping keeping;
    private final DeliveredLog log;
    private final LearnerStore store;
    private final CheckpointStore checkpoints;
    private final @Nullable MissingCheckpoints fetcher;
    private final long bytesMax;
    private final Maintenance maintenance;

    /**
     * @param fetcher takes checkpoints from the other learners; null if this learner calls none
     * @param bytesMax how many bytes of values are gathered before they go to the checkpoints
     */
    ObjectKeeper(ObjectKeeping keeping, DeliveredLog log, LearnerStore store, CheckpointStore checkpoints,
            @Nullable MissingCheckpoints fetcher, long bytesMax, Maintenance maintenance) {
        this.keeping = keeping;
        this.bytesMax = bytesMax;
        this.maintenance = maintenance;
        this.fetcher = fetcher;
        this.log = log;
        this.store = store;
        this.checkpoints = checkpoints;
    }

    /** Returns the instance up to which the log may be dropped now, if retention would drop it up to another. */
    synchronized long allowCut(long wanted) {
        ObjectKeeping.Allowance allowance = keeping.onCutWanted(wanted, holdings());
        KeepingEffect task = allowance.task();
        if (task != null) {
            var unused = maintenance.request(new Job("paxos-objects", Lane.OBJECTS, () -> run(task)));
        }
        return allowance.through();
    }

    private ObjectKeeping.Holdings holdings() {
        List<Long> snapshots = store.snapshots();
        return new ObjectKeeping.Holdings(log.first(), store.stored(), log.last(),
                snapshots.isEmpty() ? 0 : snapshots.getLast(),
                checkpoints.all().stream().map(one -> new ObjectBase(one.name(), one.instance())).toList());
    }

    private Duration run(KeepingEffect first) throws InterruptedException {
        KeepingEffect task = first;
        try {
            while (task != null && !maintenance.isClosed()) {
                switch (task) {
                    case KeepingEffect.Refresh(List<String> names) -> refresh(names);
                    case KeepingEffect.Append(List<ObjectBase> bases, long last) -> append(bases, last);
                }
                synchronized (this) {
                    task = keeping.onDone(holdings());
                }
            }
        } catch (IOException | RuntimeException e) {
            if (!maintenance.isClosed()) {
                logger.warn("The values of replicated objects could not be appended to their checkpoints, so the log is"
                        + " kept beyond paxos.learner.retention until that succeeds: {}", e.toString());
            }
        } finally {
            if (task != null) {
                synchronized (this) {
                    keeping.onFailed();
                }
            }
        }
        return Duration.ZERO;
    }

    private void refresh(List<String> names) throws InterruptedException {
        if (fetcher != null) {
            // If another learner does not answer, this learner's own checkpoint still keeps the object whole.
            var unused = fetcher.refresh(names);
        }
    }

    private void append(List<ObjectBase> bases, long last) throws IOException {
        ObjectTails tails = new ObjectTails(bases);
        while (tails.last() < last && !tails.isFull(bytesMax)) {
            if (maintenance.isClosed()) {
                return;
            }
            Delivered delivered = Objects.requireNonNull(log.get(tails.last() + 1), "a stored instance is delivered");
            tails.add(delivered.batch(), delivered.runs());
        }
        LearnerSnapshot state = checkpoints.needsState(bases.getFirst().name())
                ? new PositionStates(log, store, checkpoints).at(tails.last())
                : LearnerSnapshot.bare(tails.last(), log.logId());
        for (ObjectTails.Tail tail : tails.tails()) {
            if (!maintenance.isClosed()) {
                checkpoints.append(tail, state);
            }
        }
    }
}
