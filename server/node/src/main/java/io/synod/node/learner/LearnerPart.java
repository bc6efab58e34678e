package io.synod.node.learner;

import static io.synod.cluster.property.PaxosProperties.LEARNER_FREE_BYTES_MIN;

import io.synod.checkpoint.Checkpoint;
import io.synod.learner.Learner;
import io.synod.learner.output.Delivered;
import io.synod.learner.session.SessionTable;
import io.synod.learner.setup.LearnerSettings;
import io.synod.learner.state.LogState;
import io.synod.learner.view.LearnerView;
import io.synod.node.learner.call.Backups;
import io.synod.node.learner.call.FailureMessages;
import io.synod.node.learner.checkpoint.CheckpointStore;
import io.synod.node.learner.index.StreamIndex;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.LogSources;
import io.synod.node.learner.log.Selection;
import io.synod.node.learner.peer.CatchUpClient;
import io.synod.node.learner.peer.HeldLog;
import io.synod.node.learner.peer.PeerAddresses;
import io.synod.node.learner.peer.PeerCalls;
import io.synod.node.learner.peer.PeerMembership;
import io.synod.node.learner.peer.PeerSeals;
import io.synod.node.learner.repair.ErasureWalk;
import io.synod.node.learner.repair.Maintenance;
import io.synod.node.learner.repair.MissingCheckpoints;
import io.synod.node.learner.repair.MissingErasures;
import io.synod.node.learner.repair.MissingFailures;
import io.synod.node.learner.repair.MissingOrigins;
import io.synod.node.learner.repair.PeerHoldings;
import io.synod.node.learner.repair.Repairer;
import io.synod.node.learner.repair.StoreInspection;
import io.synod.node.learner.storage.DurableLearnerStore;
import io.synod.node.learner.storage.KeptErasures;
import io.synod.node.learner.storage.KeptRetention;
import io.synod.node.learner.storage.LearnerStore;
import io.synod.node.learner.storage.StoreCopies;
import io.synod.node.part.NodeDescription;
import io.synod.node.part.NodeIdentity;
import io.synod.node.part.RolePart;
import io.synod.node.policy.catchup.SkipGuard;
import io.synod.node.policy.repair.RepairSchedule.Subject;
import io.synod.node.policy.retention.KeptBeginning;
import io.synod.node.policy.retention.LearnerRetention;
import io.synod.node.policy.retention.RetentionNote;
import io.synod.node.status.RoleProbe;
import io.synod.node.status.StoreProbe;
import io.synod.protocol.Bytes;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.membership.Member;
import io.synod.protocol.stream.StreamFilter;
import io.synod.retention.Holding;
import io.synod.runtime.OutputSink;
import io.synod.runtime.loop.Loop;
import io.synod.runtime.thread.Scheduler;
import io.synod.storage.CommitTimes;
import io.synod.storage.DiskWatch;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The learner of a node. It starts and stops the work that keeps the stored log whole, and leads to the
 * {@link ServedCalls}. Thread-safe.
 */
public final class LearnerPart implements RolePart {

    /** A learner that was recovered from its store, before its node exists. */
    public record Recovered(Learner role, LearnerStorage storage) {}

    /** Closes the one cycle of reads: the log asks the parts that are built on it. No read precedes those parts. */
    private final class Sources implements LogSources {

        @Override
        public Selection select(StreamFilter filter) {
            return index.select(filter);
        }

        @Override
        public void requireEpoch(String consumer, long epoch) throws InterruptedException {
            calls.consumers().requireEpoch(consumer, epoch);
        }

        @Override
        public Scheduler scheduler() {
            return LearnerPart.this.scheduler();
        }

        @Override
        public @Nullable Checkpoint newestCheckpoint() {
            return checkpoints == null ? null : checkpoints.newest("");
        }

        @Override
        public long keptFrom() {
            return KeptBeginning.of(held().holding(), repairs.holdings()::remembered,
                    learner.storage().configuration().reliesOnOtherDisks());
        }

        @Override
        public InstanceRanges lost() {
            return repairs.holdings().census().lost();
        }

        @Override
        public InstanceRanges givenUp() {
            return givenUpThrough() == 0 ? InstanceRanges.NONE
                    : held().holding().holes().intersection(repairs.holdings().census().givenUp());
        }
    }

    private final Recovered learner;
    private final ServedCalls calls;
    private final @Nullable CheckpointStore checkpoints;
    private final DeliveredLog log;
    private final @Nullable MissingCheckpoints fetcher;
    private final @Nullable KeptRetention retention;
    private final Repairer repairer;
    private final LearnerRepairs repairs;
    private final Maintenance maintenance;
    private final OriginKeeper origins;
    private final StreamIndex index;
    private final Backups backups;
    private final KeptErasures erasureRecord;
    private final InheritedErasures inherited;
    private final Eraser eraser;
    private final CatchUpClient catchUp;
    private final DiskWatch diskWatch;
    private final LearnerOutputs outputs;
    private final LearnerProbe probe;
    private final RepairCalls repairCalls;

    /**
     * Builds the part, and opens the checkpoints.
     *
     * @throws StoreUnusableException if the checkpoints or the retention cannot be used
     * @throws IOException if the copies of earlier backups cannot be deleted, or the record of erasures read
     */
    public LearnerPart(LearnerHost host, Recovered learner) throws IOException {
        this.learner = learner;
        LearnerServiceSettings configuration = learner.storage().configuration();
        LearnerPlatform platform = learner.storage().platform();
        Scheduler scheduler = platform.scheduler();
        Learner role = learner.role();
        LearnerStore store = store();
        Loop loop = host.loop();
        OpenedLog opened = OpenedLog.open(host, role, learner.storage(), new Sources());
        this.log = opened.log();
        this.checkpoints = opened.checkpoints();
        this.index = opened.index();
        PeerCalls peers = new PeerCalls(host.peers(), host.calls(),
                new PeerSeals(host.keys(), configuration.clusterId(), platform.random()),
                new PeerMembership(host.memberships(), host.levels()), scheduler);
        this.repairer = new Repairer(host.isAlone() ? () -> PeerAddresses.NONE : host.peers(), scheduler);
        this.fetcher = checkpoints == null || host.isAlone() ? null
                : new MissingCheckpoints(platform.machines().checkpointExchange(), log, checkpoints, peers,
                        repairer, task -> loop.execute((now, effects) -> task.run()), role::checkpointsSettled);
        if (fetcher != null) {
            role.checkpointsSettled(0);
        }
        this.maintenance = new Maintenance(scheduler);
        ObjectKeeper objects = new ObjectKeeper(platform.machines().objectKeeping(), log, store, checkpoints, fetcher,
                configuration.tailBytesMax(), maintenance);
        this.origins = new OriginKeeper(log, configuration, maintenance, scheduler);
        this.erasureRecord = new KeptErasures(configuration.isDurable() ? configuration.directory() : null,
                log.logId(), configuration.continuation(), store.stored(), role.logState().lastErasure());
        log.erasures().recover(role.logState().lastErasure());
        log.erasures().mark(role.logState().erasureMark());
        log.erasedStreams().add(role.logState().lastErasure(), Bytes.EMPTY);
        this.repairs = openRepairs(host, peers);
        // The objects are asked last, because checkpoints may come while the origins are stored.
        store.attach(new LearnerStoreReports(role, loop, checkpoints,
                wanted -> objects.allowCut(origins.allowCut(wanted)), repairs, platform.random()));
        KeptRetention onDisk = keepRetention();
        this.retention = onDisk;
        FailureMessages failures = new FailureMessages(log, repairer::wake);
        this.calls = ServedCalls.of(host, role, opened, onDisk, peers, failures);
        this.catchUp = new CatchUpClient(role, loop, peers, onDisk == null ? null
                : new SkipGuard(new StoreKeeper(onDisk, store.stored() == 0, configuration.skipThrough())));
        StoreInspection inspection = null;
        if (onDisk != null) {
            inspection = repairs.heal(onDisk, Objects.requireNonNull(checkpoints), peers, catchUp, fetcher);
        }
        repairer.add(new MissingFailures(log, peers, failures::takeDemand, failures::keep));
        this.backups = new Backups(new Backups.Owner(configuration.cluster(), configuration.id()),
                copies(), log, store, checkpoints, inspection, scheduler);
        this.inherited = new InheritedErasures(erasureRecord, log, calls.erasures(), scheduler);
        this.eraser = new Eraser(repairs.walk(), maintenance, store, checkpoints, copies());
        this.diskWatch = watchDisk(configuration.freeBytesMin(), loop);
        this.outputs = new LearnerOutputs(role, log, store, calls, erasureRecord, catchUp, fetcher, host.statusLog());
        this.probe = new LearnerProbe(role, configuration.quorums(), storeProbe());
        this.repairCalls = new RepairCalls(repairs, copies());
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

    private LearnerRepairs openRepairs(LearnerHost host, PeerCalls peers) {
        role().giveUpHoles(givenUpThrough());
        repairer.add(new MissingOrigins(log, index, peers, origins::save));
        repairer.add(new MissingErasures(erasureRecord, log, store(), copies(), peers));
        PeerHoldings holdings = new PeerHoldings(this::held, role(), host.loop(), log, peers, copies(),
                () -> host.newest().learners().stream().map(Member::id).toList());
        return new LearnerRepairs(learner.storage(), repairer, holdings,
                new ErasureWalk(role(), host.loop(), log, index, erasureRecord,
                        store() instanceof DurableLearnerStore durable ? durable.healing() : null, holdings::census,
                        scheduler()),
                maintenance);
    }

    private long givenUpThrough() {
        return learner.storage().configuration().skipThrough().getAsLong();
    }

    private @Nullable KeptRetention keepRetention() {
        KeptRetention.Storage storage = learner.storage().retention();
        if (storage == null) {
            return null;
        }
        LearnerRetention.Settings settings = learner.storage().configuration().retention();
        LogState state = role().logState();
        RetentionNote note = storage.note(settings, state.retention());
        return new KeptRetention(learner.storage().platform().machines().retention(settings, note, state.retention()),
                storage, role(), scheduler());
    }

    private DiskWatch watchDisk(long freeBytesMin, Loop loop) {
        return new DiskWatch(LEARNER_FREE_BYTES_MIN.name(), "the learner delivers nothing more", store()::freeBytes,
                freeBytesMin, scheduler(), nearlyFull -> loop.execute((now, effects) -> {
                    role().diskNearlyFull(nearlyFull);
                    log.availability().pause(nearlyFull ? Learner.DISK_NEARLY_FULL : null);
                    if (retention != null) {
                        retention.onDisk(nearlyFull);
                    }
                }));
    }

    /** The role itself, which only the loop's thread may touch. */
    public Learner role() {
        return learner.role();
    }

    public LearnerStore store() {
        return learner.storage().store();
    }

    /** Has the clock and the waits of the calls that this learner serves. */
    public Scheduler scheduler() {
        return learner.storage().platform().scheduler();
    }

    public StoreProbe storeProbe() {
        return new LearnerStoreProbe(store(), repairs.holdings());
    }

    public StoreCopies copies() {
        return learner.storage().copies();
    }

    public CommitTimes commitTimes() {
        return learner.storage().commitTimes();
    }

    public ServedCalls calls() {
        return calls;
    }

    public DeliveredLog log() {
        return log;
    }

    /** Returns null if the learner keeps nothing on disk. */
    public @Nullable CheckpointStore checkpoints() {
        return checkpoints;
    }

    public StreamIndex index() {
        return index;
    }

    public KeptErasures erasureRecord() {
        return erasureRecord;
    }

    public Backups backups() {
        return backups;
    }

    /** Returns whether this learner takes the log from another one now. */
    public boolean isCatchingUp() {
        return catchUp.isBusy();
    }

    /**
     * Returns the newest checkpoint of a name; null if there is none. If another learner has a newer checkpoint of an
     * object, that checkpoint is copied first (rule O2).
     *
     * @throws IOException if this learner has not joined the others yet or is left out, or if it lacks both a
     *     checkpoint and the beginning of the log, and a learner that may have the checkpoint does not give it
     */
    public @Nullable Checkpoint checkpointToBeginAt(String name) throws IOException, InterruptedException {
        String leftOut = log.availability().leftOut();
        String doubt = leftOut != null || fetcher == null ? leftOut : fetcher.refresh(List.of(name));
        if (doubt != null) {
            throw new IOException(doubt);
        }
        return checkpoints == null ? null : checkpoints.newest(name);
    }

    /** Returns what this learner holds of the log. */
    public HeldLog held() {
        return new HeldLog(role().id(), log.logId(),
                retention == null ? Holding.inMemory(log.first(), log.last())
                        : retention.holding(catchUp.behindThrough(), givenUpThrough()),
                List.of());
    }

    /** Checks and repairs the stored log. */
    public LearnerRepairs repairs() {
        return repairs;
    }

    public RepairCalls repairCalls() {
        return repairCalls;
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
            calls.keys().onState(output instanceof Delivered one ? one.instance() : log.last(),
                    Math.max(table.keys().size(), table.hasHeldKey() ? 1 : 0), table.limits());
            outputs.accept(output);
        };
    }

    @Override
    public void start() {
        diskWatch.start();
        index.resume();
        origins.start(() -> repairer.hurry(Subject.ORIGINS));
        eraser.start();
        erasureRecord.whenGap(() -> repairer.hurry(Subject.ERASURES));
        inherited.start();
        calls.marks().start();
        catchUp.start();
        if (retention != null) {
            retention.start();
        }
        repairer.start();
    }

    @Override
    public void stop() {
        calls.readIndexes().end("the node is about to end");
        catchUp.stop();
        repairer.stop();
        if (fetcher != null) {
            fetcher.stop();
        }
        if (retention != null) {
            retention.stop();
        }
        calls.leaseSender().stop();
        inherited.stop();
        calls.marks().stop();
        maintenance.close();
        eraser.close();
        calls.checkpoints().close();
        calls.keys().close();
        index.close();
        diskWatch.close();
        log.availability().close();
    }
}
