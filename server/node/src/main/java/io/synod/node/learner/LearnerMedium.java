package io.synod.node.learner;

import io.synod.node.learner.call.Backups;
import io.synod.node.learner.call.KeyLookup;
import io.synod.node.learner.call.LogSummaries;
import io.synod.node.learner.call.ReadIndexes;
import io.synod.node.learner.call.RetentionCalls;
import io.synod.node.learner.checkpoint.Checkpoints;
import io.synod.node.learner.index.StreamIndex;
import io.synod.node.learner.peer.CatchUpClient;
import io.synod.node.learner.repair.ErasureWalk;
import io.synod.node.learner.repair.MissingCheckpoints;
import io.synod.node.learner.repair.PeerHoldings;
import io.synod.node.learner.storage.KeptErasures;
import io.synod.node.problem.ProblemException;
import io.synod.response.HistoryStatus;
import io.synod.retention.Retention;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a learner that depend on where it keeps its log: {@link LearnerInMemory} or {@link LearnerOnDisk}. They
 * are built on a {@link LearnerCore}, and {@link LearnerPart} builds the rest on them. Thread-safe.
 */
interface LearnerMedium {

    StreamIndex index();

    KeptErasures erasureRecord();

    Checkpoints checkpoints();

    CatchUpClient catchUp();

    PeerHoldings holdings();

    ErasureWalk erasureWalk();

    /** Opens the index of idempotency keys, which lies where the log does. It is called once. */
    KeyLookup openKeys(ReadIndexes readIndexes);

    /** Returns the limits up to which the learner keeps its log now. */
    Retention limits();

    /** Returns the limits as a summary of the log shows them. */
    LogSummaries.Limits shownLimits();

    /** Returns the state of the kept log. It waits neither for the loop nor for the disk. */
    HistoryStatus history();

    /** See {@link MissingCheckpoints#refresh}. */
    @Nullable
    String refreshCheckpoint(String name) throws InterruptedException;

    /** @throws ProblemException without a disk */
    Backups backups();

    /** @throws ProblemException without a disk */
    LearnerRepairs repairs();

    /** @throws ProblemException without a disk */
    RepairCalls repairCalls();

    /** @throws ProblemException without a disk */
    RetentionCalls retention();

    /** The loop's thread calls it before it hands an instance or a peer's snapshot to the store. */
    void onDelivered();

    /** The loop's thread calls it after the learner has skipped to a peer's snapshot. */
    void onSkipped();

    /** The loop's thread calls it when the learner has delivered all that was decided at its start. */
    void onCaughtUp(long present);

    /** Starts the work that only this medium has, before the repairer starts. */
    void start();

    /** Ends that work, after the repairer has stopped. */
    void stop();
}
