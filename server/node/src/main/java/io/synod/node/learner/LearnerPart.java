package io.synod.node.learner;

import io.synod.checkpoint.Checkpoint;
import io.synod.learner.Learner;
import io.synod.learner.output.Delivered;
import io.synod.learner.session.SessionTable;
import io.synod.learner.setup.LearnerSettings;
import io.synod.learner.view.LearnerView;
import io.synod.node.learner.call.Backups;
import io.synod.node.learner.call.RetentionCalls;
import io.synod.node.learner.checkpoint.CheckpointStore;
import io.synod.node.learner.index.StreamIndex;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.peer.HeldLog;
import io.synod.node.learner.repair.MissingFailures;
import io.synod.node.learner.repair.PeerHoldings;
import io.synod.node.learner.storage.KeptErasures;
import io.synod.node.learner.storage.LearnerStore;
import io.synod.node.learner.storage.StoreCopies;
import io.synod.node.part.NodeDescription;
import io.synod.node.part.NodeIdentity;
import io.synod.node.part.RolePart;
import io.synod.node.policy.repair.RepairSchedule.Subject;
import io.synod.node.problem.ProblemException;
import io.synod.node.status.RoleProbe;
import io.synod.node.status.StoreProbe;
import io.synod.response.HistoryStatus;
import io.synod.runtime.OutputSink;
import io.synod.runtime.thread.Scheduler;
import io.synod.storage.CommitTimes;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The learner of a node. It is built in three layers: a {@link LearnerCore}, on that core the {@link LearnerMedium} of
 * a learner in memory or on disk, and on both the {@link ServedCalls} and the erasing. Thread-safe.
 */
public final class LearnerPart implements RolePart {

    /** A learner that was recovered from its store, before its node exists. */
    public record Recovered(Learner role, LearnerStorage storage) {}

    private final LearnerStorage storage;
    private final LearnerCore core;
    private final LearnerMedium medium;
    private final ServedCalls calls;
    private final InheritedErasures inherited;
    private final Eraser eraser;
    private final LearnerOutputs outputs;
    private final LearnerProbe probe;

    /**
     * Builds the part, and opens the checkpoints.
     *
     * @throws StoreUnusableException if the checkpoints or the retention cannot be used
     * @throws IOException if the copies of earlier backups cannot be deleted, or the record of erasures read
     */
    public LearnerPart(LearnerHost host, Recovered learner) throws IOException {
        Learner role = learner.role();
        this.storage = learner.storage();
        this.core = LearnerCore.open(host, role, storage);
        this.medium = switch (storage) {
            case LearnerStorage.InMemory inMemory -> new LearnerInMemory(core, inMemory);
            case LearnerStorage.OnDisk onDisk -> new LearnerOnDisk(core, onDisk);
        };
        DeliveredLog log = core.log();
        this.calls = ServedCalls.of(core, storage, medium);
        core.repairer().add(new MissingFailures(log, core.peers(), calls.failureMessages()::takeDemand,
                calls.failureMessages()::keep));
        core.sources().bind(medium.index(), calls.consumers(), medium.checkpoints(), medium.holdings(),
                storage.configuration());
        this.inherited = new InheritedErasures(medium.erasureRecord(), log, calls.erasures(), core.scheduler());
        this.eraser = new Eraser(role, medium.erasureWalk(), log, medium.erasureRecord(), storage.store(),
                medium.checkpoints(), storage.copies(), core.maintenance(), core.scheduler());
        this.outputs = new LearnerOutputs(role, log, storage.store(), calls, medium, host.statusLog());
        this.probe = new LearnerProbe(role, storage.configuration().quorums(), storeProbe());
    }

    /**
     * Opens the learner's store and reads the learner from it.
     *
     * @param closeLater receives the action that closes the store, before anything can fail
     * @throws StoreUnusableException if the store is in use, damaged, or another node's
     */
    public static Recovered recover(NodeDescription description, NodeIdentity identity, Consumer<Runnable> closeLater) {
        LearnerStorage storage = LearnerStorage.open(LearnerServiceSettings.of(description),
                LearnerPlatform.of(identity), identity.drawStorageId(), closeLater);
        LearnerSettings settings = LearnerServiceSettings.roleSettings(description);
        try {
            return new Recovered(new Learner(settings, storage.recovery(), identity.newRandom()), storage);
        } catch (IllegalArgumentException e) {
            throw new StoreUnusableException("the store in " + storage.store().state().directory()
                    + " is damaged, and what is left of it is not used: " + e.getMessage(), e);
        }
    }

    /** The role itself, which only the loop's thread may touch. */
    public Learner role() {
        return core.role();
    }

    /** Returns whether the learner keeps its log on a disk. */
    public boolean hasDisk() {
        return storage.configuration().isDurable();
    }

    public LearnerStore store() {
        return storage.store();
    }

    /** Has the clock and the waits of the calls that this learner serves. */
    public Scheduler scheduler() {
        return core.scheduler();
    }

    public StoreProbe storeProbe() {
        return new LearnerStoreProbe(store(), holdings());
    }

    public StoreCopies copies() {
        return storage.copies();
    }

    public CommitTimes commitTimes() {
        return storage.commitTimes();
    }

    public ServedCalls calls() {
        return calls;
    }

    public DeliveredLog log() {
        return core.log();
    }

    public StreamIndex index() {
        return medium.index();
    }

    public KeptErasures erasureRecord() {
        return medium.erasureRecord();
    }

    /** Returns whether this learner takes the log from another one now. */
    public boolean isCatchingUp() {
        return medium.catchUp().isBusy();
    }

    /**
     * Returns the newest checkpoint of a name; null if there is none. If another learner has a newer checkpoint of an
     * object, that checkpoint is copied first (rule O2).
     *
     * @throws IOException if this learner has not joined the others yet or is left out, or if it lacks both a
     *     checkpoint and the beginning of the log, and a learner that may have the checkpoint does not give it
     */
    public @Nullable Checkpoint checkpointToBeginAt(String name) throws IOException, InterruptedException {
        String leftOut = log().availability().leftOut();
        String doubt = leftOut != null ? leftOut : medium.refreshCheckpoint(name);
        if (doubt != null) {
            throw new IOException(doubt);
        }
        return medium.checkpoints().newest(name);
    }

    /** Returns what this learner holds of the log. */
    public HeldLog held() {
        return new HeldLog(role().id(), log().logId(), holdings().own(), List.of());
    }

    /** Returns what this learner and the others hold. */
    public PeerHoldings holdings() {
        return medium.holdings();
    }

    /** Returns the state of the kept log. It waits neither for the loop nor for the disk. */
    public HistoryStatus history() {
        return medium.history();
    }

    /** @throws ProblemException unless the learner {@link #hasDisk} */
    public CheckpointStore checkpoints() {
        return medium.checkpoints().requireStore();
    }

    /** @throws ProblemException unless the learner {@link #hasDisk} */
    public Backups backups() {
        return medium.backups();
    }

    /** @throws ProblemException unless the learner {@link #hasDisk} */
    public RetentionCalls retention() {
        return medium.retention();
    }

    /** @throws ProblemException unless the learner {@link #hasDisk} */
    public LearnerRepairs repairs() {
        return medium.repairs();
    }

    /** @throws ProblemException unless the learner {@link #hasDisk} */
    public RepairCalls repairCalls() {
        return medium.repairCalls();
    }

    @Override
    public RoleProbe<LearnerView> probe() {
        return probe;
    }

    @Override
    public OutputSink outputs() {
        return output -> {
            // No lookup comes before a read index or a report, even if the log is idle after a start.
            SessionTable table = role().logState().sessions();
            // The index must begin before the entry of a held value, whose key the table gets only in its turn.
            calls.keys().onState(output instanceof Delivered one ? one.instance() : log().last(),
                    Math.max(table.keys().size(), table.hasHeldKey() ? 1 : 0), table.limits());
            outputs.accept(output);
        };
    }

    @Override
    public void start() {
        medium.start();
        index().resume();
        eraser.start();
        erasureRecord().whenGap(() -> core.repairer().hurry(Subject.ERASURES));
        inherited.start();
        calls.marks().start();
        medium.catchUp().start();
        core.repairer().start();
    }

    @Override
    public void stop() {
        calls.readIndexes().end("the node is about to end");
        medium.catchUp().stop();
        core.repairer().stop();
        medium.stop();
        calls.leaseSender().stop();
        inherited.stop();
        calls.marks().stop();
        core.maintenance().close();
        eraser.close();
        calls.checkpoints().close();
        calls.keys().close();
        index().close();
        log().availability().close();
    }
}
