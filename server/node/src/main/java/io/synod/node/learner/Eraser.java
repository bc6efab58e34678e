package io.synod.node.learner;

import io.synod.learner.Learner;
import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.state.BufferedValues;
import io.synod.logging.Logger;
import io.synod.logging.ProgressLog;
import io.synod.node.learner.checkpoint.Checkpoints;
import io.synod.node.learner.index.StreamCopies;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.UnfinishedErasures;
import io.synod.node.learner.repair.ErasureWalk;
import io.synod.node.learner.repair.Maintenance;
import io.synod.node.learner.repair.Maintenance.Job;
import io.synod.node.learner.storage.KeptErasures;
import io.synod.node.learner.storage.LearnerStore;
import io.synod.node.learner.storage.StoreCopies;
import io.synod.node.policy.erasure.ErasurePass;
import io.synod.node.policy.erasure.Erasures;
import io.synod.node.policy.repair.MaintenanceQueue.Lane;
import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Runs an {@link ErasurePass} over a learner's memory and files while erasures are unfinished (rules E3 and E6).
 * Thread-safe.
 */
final class Eraser implements AutoCloseable {

    private static final Logger logger = Logger.of(Eraser.class);

    private static final Duration FLUSH_MAX = Duration.ofMinutes(1);
    private static final Duration RETRY = Duration.ofSeconds(2);

    /** The erasures of at least this time share a pass, since each pass ends with a purge of the store's files. */
    private static final Duration REST_MIN = Duration.ofMillis(200);

    private static final Duration REST_MAX = Duration.ofSeconds(10);

    /** The loop copies this many bytes into its window in about a millisecond. */
    private static final long GROUP_BYTES = 4 << 20;

    private final Learner learner;
    private final DeliveredLog log;
    private final KeptErasures record;
    private final UnfinishedErasures unfinished;
    private final LearnerStore store;
    private final Checkpoints checkpoints;
    private final StoreCopies copies;
    private final Scheduler scheduler;
    private final Maintenance maintenance;
    private final ErasureWalk walk;

    private final Job job = new Job("paxos-eraser", Lane.STORE, this::run);

    // Only the job uses the following fields.

    /** The snapshots that are known to have no value of any stream. They are not read again. */
    private final Set<Long> withoutValues = new HashSet<>();

    /** The instance of the last erasure that a pass of this process has finished. */
    private long lastErased;

    private boolean isFailureTold;

    /** The loop must not run yet. */
    Eraser(Learner learner, ErasureWalk walk, DeliveredLog log, KeptErasures record, LearnerStore store,
            Checkpoints checkpoints, StoreCopies copies, Maintenance maintenance, Scheduler scheduler)
            throws IOException {
        this.learner = learner;
        this.maintenance = maintenance;
        this.walk = walk;
        this.scheduler = scheduler;
        this.log = log;
        this.record = record;
        this.unfinished = log.erasures();
        this.store = store;
        this.checkpoints = checkpoints;
        this.copies = copies;
        learner.erased(Math.min(log.erasedThrough(), copies.erasedThrough(0, this::wake)));
    }

    /** Goes on with the erasures that an earlier process has left, and with all later ones. */
    void start() {
        unfinished.whenBegun(this::wake);
        if (hasWork()) {
            wake();
        }
    }

    private void wake() {
        var unused = maintenance.request(job);
    }

    private boolean hasWork() {
        return unfinished.first() != Long.MAX_VALUE;
    }

    private Duration run() throws InterruptedException {
        long begunNanos = scheduler.nanoTime();
        if (!step() || hasWork()) {
            wake();
        }
        // Frequent erasures take at most half of a processor, unless one pass takes very long.
        long tookNanos = scheduler.nanoTime() - begunNanos;
        return Duration.ofNanos(isFailureTold
                ? Math.max(tookNanos, RETRY.toNanos())
                : Math.clamp(tookNanos, REST_MIN.toNanos(), REST_MAX.toNanos()));
    }

    /** Makes a pass if one is due, tells the learner how far erasures are finished, and returns false on a failure. */
    private boolean step() throws InterruptedException {
        try {
            if (hasWork()) {
                lastErased = Math.max(lastErased, pass());
            }
            long through = Math.min(log.erasedThrough(), copies.erasedThrough(lastErased, this::wake));
            walk.onLoop(() -> learner.erased(through));
            isFailureTold = false;
            return true;
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            if (!isFailureTold && !maintenance.isClosed()) {
                logger.error("An erasure is not finished here. No reader gets its values, and the learner tries"
                        + " again: {}", e.toString());
            }
            isFailureTold = true;
            return false;
        }
    }

    /** Returns the instance of the last erasure that the pass has finished. */
    private long pass() throws IOException, InterruptedException {
        ErasureWalk.Horizon horizon = walk.horizon();
        long last = horizon.instance();
        if (store.stored() < last && !store.flush(FLUSH_MAX)) {
            throw new IOException(
                    "the store " + (store.failure() == null ? "hangs" : "has failed: " + store.failure()));
        }
        Erasures erasures = unfinished.upTo(last);
        ErasurePass pass = new ErasurePass(erasures, last, horizon.buffered());
        long rewritten = rewriteInstances(pass, erasures, walk.copiesOf(erasures.streams(), last));
        rewriteSnapshots(pass, last);
        checkpoints.eraseBuffered();
        // The purge drops the notes by which a restart finds the unfinished erasures, so it comes last.
        store.purge(last);
        record.save();
        long finished = unfinished.lastUpTo(last);
        walk.onLoop(() -> {
            log.dropCutFromMemory();
            unfinished.finish(last);
        });
        logger.info("The erasures up to instance {} are carried out here; {} instances were rewritten", finished,
                rewritten);
        return finished;
    }

    private long rewriteInstances(ErasurePass pass, Erasures erasures, StreamCopies found)
            throws IOException, InterruptedException {
        List<Delivered> group = new ArrayList<>();
        long bytes = 0;
        long count = 0;
        ProgressLog progress = new ProgressLog(logger, scheduler::nanoTime);
        for (long instance = found.previous(); instance >= log.first(); instance = found.previous()) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            progress.report("An erasure has rewritten {} instances, and has come to instance {} on its way back to {}",
                    count, instance, log.first());
            Delivered stored = walk.read(instance, erasures);
            Delivered erased = stored == null ? null : pass.visit(stored);
            if (erased != null) {
                group.add(erased);
                bytes += erased.batch().length();
                count++;
            }
            if (bytes >= GROUP_BYTES) {
                walk.replace(List.copyOf(group));
                group.clear();
                bytes = 0;
            }
        }
        walk.replace(group);
        return count;
    }

    private void rewriteSnapshots(ErasurePass pass, long last) throws IOException, InterruptedException {
        List<Long> kept = store.snapshots();
        withoutValues.retainAll(kept);
        for (long instance : kept) {
            LearnerSnapshot snapshot =
                    instance > last || withoutValues.contains(instance) ? null : store.snapshotAtOrBelow(instance);
            if (snapshot != null && snapshot.instance() == instance) {
                rewrite(pass, snapshot);
            }
        }
    }

    private void rewrite(ErasurePass pass, LearnerSnapshot snapshot) throws IOException, InterruptedException {
        LearnerSnapshot erased = pass.visit(snapshot);
        if (erased == null) {
            if (BufferedValues.erase(snapshot, any -> true) == null) {
                withoutValues.add(snapshot.instance());
            }
        } else if (snapshot.instance() + 1 < log.first()) {
            // Without the instances after the snapshot, the pass cannot tell which of its values are needed.
            store.dropSnapshot(snapshot.instance());
        } else {
            store.rewrite(erased);
        }
    }

    @Override
    public void close() {
        try {
            // A restore may replace the store next, and takes the unfinished erasures from the record.
            record.save();
        } catch (IOException e) {
            logger.warn("The record of erasures is not stored: {}", e.toString());
        }
    }
}
