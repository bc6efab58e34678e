package io.synod.node.learner;

import io.synod.checkpoint.Checkpoint;
import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.logging.Logger;
import io.synod.node.learner.call.PositionStates;
import io.synod.node.learner.checkpoint.CheckpointStore;
import io.synod.node.learner.checkpoint.Checkpoints;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.repair.MissingCheckpoints;
import io.synod.node.learner.storage.LearnerStore;
import io.synod.node.policy.retention.KeepingEffect;
import io.synod.node.policy.retention.ObjectBase;
import io.synod.node.policy.retention.ObjectKeeping;
import io.synod.node.policy.retention.ObjectTails;
import io.synod.runtime.thread.ScheduledThread;
import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Runs a learner's {@link ObjectKeeping} (rule O1). The store's thread asks how far it may cut the log, and a thread
 * that ends when there is nothing left to do carries out the tasks. Thread-safe.
 */
final class ObjectKeeper implements AutoCloseable {

    private static final Logger logger = Logger.of(ObjectKeeper.class);

    private final ObjectKeeping keeping;
    private final DeliveredLog log;
    private final LearnerStore store;
    private final Checkpoints checkpoints;
    private final @Nullable MissingCheckpoints fetcher;
    private final long bytesMax;
    private final Scheduler scheduler;
    private @Nullable ScheduledThread thread;
    private volatile boolean closed;

    /**
     * @param fetcher takes checkpoints from the other learners; null if this learner calls none
     * @param bytesMax how many bytes of values are gathered before they go to the checkpoints
     */
    ObjectKeeper(ObjectKeeping keeping, DeliveredLog log, LearnerStore store, Checkpoints checkpoints,
            @Nullable MissingCheckpoints fetcher, long bytesMax, Scheduler scheduler) {
        this.keeping = keeping;
        this.bytesMax = bytesMax;
        this.scheduler = scheduler;
        this.fetcher = fetcher;
        this.log = log;
        this.store = store;
        this.checkpoints = checkpoints;
    }

    /** Returns the instance up to which the log may be dropped now, if retention would drop it up to another. */
    synchronized long allowCut(long wanted) {
        ObjectKeeping.Allowance allowance = keeping.onCutWanted(wanted, holdings());
        KeepingEffect task = allowance.task();
        if (task != null && !closed) {
            thread = scheduler.start("paxos-objects", () -> run(task));
        }
        return allowance.through();
    }

    private ObjectKeeping.Holdings holdings() {
        List<Long> snapshots = store.snapshots();
        List<Checkpoint> all = checkpoints.store() == null ? List.of() : checkpoints.store().all();
        return new ObjectKeeping.Holdings(log.first(), store.stored(), log.last(),
                snapshots.isEmpty() ? 0 : snapshots.getLast(),
                all.stream().map(one -> new ObjectBase(one.name(), one.instance())).toList());
    }

    private void run(KeepingEffect first) {
        KeepingEffect task = first;
        try {
            while (task != null && !closed) {
                switch (task) {
                    case KeepingEffect.Refresh(List<String> names) -> refresh(names);
                    case KeepingEffect.Append(List<ObjectBase> bases, long last) -> append(bases, last);
                }
                synchronized (this) {
                    task = keeping.onDone(holdings());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException | RuntimeException e) {
            if (!closed) {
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
            if (closed) {
                return;
            }
            Delivered delivered = Objects.requireNonNull(log.get(tails.last() + 1), "a stored instance is delivered");
            tails.add(delivered.batch(), delivered.runs());
        }
        CheckpointStore kept = Objects.requireNonNull(checkpoints.store());
        LearnerSnapshot state = kept.needsState(bases.getFirst().name())
                ? new PositionStates(log, store, kept).at(tails.last())
                : LearnerSnapshot.bare(tails.last(), log.logId());
        for (ObjectTails.Tail tail : tails.tails()) {
            if (!closed) {
                kept.append(tail, state);
            }
        }
    }

    @Override
    public void close() {
        ScheduledThread running;
        synchronized (this) {
            closed = true;
            running = thread;
        }
        if (running != null) {
            running.awaitEnd();
        }
    }
}
