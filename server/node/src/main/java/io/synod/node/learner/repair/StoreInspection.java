package io.synod.node.learner.repair;

import io.synod.checkpoint.Checkpoint;
import io.synod.logging.Logger;
import io.synod.logging.ProgressLog;
import io.synod.node.learner.checkpoint.CheckpointStore;
import io.synod.node.learner.storage.DurableLearnerStore;
import io.synod.node.learner.storage.KeptRetention;
import io.synod.node.learner.storage.StoreRepair;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.InstanceRanges;
import io.synod.retention.Census;
import io.synod.retention.Holding;
import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Checks and repairs the data of a learner with a disk at once, for a backup or a recovery, which cannot wait for the
 * scrub. Thread-safe.
 *
 * @param fetcher null if the learner calls no peers
 */
public record StoreInspection(KeptRetention.Storage storage, CheckpointStore checkpoints, Maintenance maintenance,
        PeerHoldings holdings, Scrubber scrubber, @Nullable MissingCheckpoints fetcher, Repairer repairer,
        Scheduler scheduler) {

    private static final Duration REPAIR_MAX = Duration.ofSeconds(10);

    /** Reads all files on the caller's thread, and reports their damage as the scrub does. */
    public void checkAll() throws IOException, InterruptedException {
        DurableLearnerStore store = storage.store();
        if (store.failure() != null) {
            // A store that has failed can note and repair nothing, and has said so.
            return;
        }
        ProgressLog progress = new ProgressLog(Logger.of(StoreInspection.class), scheduler::nanoTime);
        long last = store.stored();
        for (long next = store.first(); next <= last;) {
            long instance = next;
            next = Math.max(maintenance.call(() -> store.repair().check(instance)).covered().last() + 1,
                    store.first());
            progress.report("Has checked the store up to instance {} of {}", instance, last);
        }
        var unusedBytes = maintenance.call(store.repair()::checkOtherFiles);
        for (Checkpoint checkpoint : checkpoints.all()) {
            var unused = checkpoints.check(checkpoint);
        }
        storage.files().rewriteIfDamaged();
    }

    /** Has the scrub look for damage soon. */
    public void checkSoon() {
        var unused = scrubber.request();
    }

    /**
     * Waits a few seconds for what the other learners can give back. The files have no known damage afterwards, except
     * that they lack the holes.
     *
     * @throws IOException if no snapshot lies after the last hole, so that a start on these files would end there
     */
    public void awaitRepairs() throws IOException, InterruptedException {
        DurableLearnerStore store = storage.store();
        if (store.failure() != null) {
            return;
        }
        if (fetcher != null && !checkpoints.lostNames().isEmpty()) {
            var unused = fetcher.refresh(checkpoints.lostNames());
        }
        repairer.await(() -> !isRepairing(), REPAIR_MAX);
        if (!holdings.census().returning().isEmpty()) {
            throw ProblemException
                    .unavailable("this learner is still taking instances back from files that it had set aside");
        }
        InstanceRanges holes =
                store.damage() == null ? InstanceRanges.NONE : maintenance.call(store.repair()::rewriteDamagedFiles);
        if (!holes.isEmpty() && store.snapshots().stream().allMatch(snapshot -> snapshot < holes.last())) {
            throw new IOException("this learner cannot read " + holes.inWords() + ", and has no later snapshot yet");
        }
    }

    private boolean isRepairing() {
        StoreRepair repair = storage.store().repair();
        Holding own = holdings.own();
        // What a peer has last said may end before a hole, so only a certain loss ends the wait early.
        Census census = holdings.census();
        return repair.lacksSnapshot() || !repair.unexamined().isEmpty()
                || !own.holes().minus(census.lost()).isEmpty()
                || own.wantsEarlier() && census.readable().contains(own.first() - 1);
    }
}
