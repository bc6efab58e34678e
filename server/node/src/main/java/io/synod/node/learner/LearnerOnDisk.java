package io.synod.node.learner;

import static io.synod.cluster.property.PaxosProperties.LEARNER_FREE_BYTES_MIN;

import io.synod.learner.Learner;
import io.synod.learner.state.LogState;
import io.synod.node.learner.call.AgeKeeper;
import io.synod.node.learner.call.Backups;
import io.synod.node.learner.call.CheckpointCover;
import io.synod.node.learner.call.KeyLookup;
import io.synod.node.learner.call.LogSummaries;
import io.synod.node.learner.call.ReadIndexes;
import io.synod.node.learner.call.RetentionCalls;
import io.synod.node.learner.checkpoint.CheckpointStore;
import io.synod.node.learner.checkpoint.Checkpoints;
import io.synod.node.learner.index.StreamIndex;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.peer.CatchUpClient;
import io.synod.node.learner.repair.DamageCheck;
import io.synod.node.learner.repair.ErasureWalk;
import io.synod.node.learner.repair.MissingCheckpoints;
import io.synod.node.learner.repair.MissingErasures;
import io.synod.node.learner.repair.MissingInstances;
import io.synod.node.learner.repair.MissingOrigins;
import io.synod.node.learner.repair.PartEraser;
import io.synod.node.learner.repair.PeerHoldings;
import io.synod.node.learner.repair.RangeFetcher;
import io.synod.node.learner.repair.Scrubber;
import io.synod.node.learner.repair.StoreInspection;
import io.synod.node.learner.storage.CopyReader;
import io.synod.node.learner.storage.DurableLearnerStore;
import io.synod.node.learner.storage.KeptErasures;
import io.synod.node.learner.storage.KeptRetention;
import io.synod.node.policy.catchup.SkipGuard;
import io.synod.node.policy.repair.RepairSchedule.Subject;
import io.synod.node.policy.retention.CutDelay;
import io.synod.node.policy.retention.LearnerRetention;
import io.synod.node.policy.retention.RetentionNote;
import io.synod.response.HistoryStatus;
import io.synod.retention.Holding;
import io.synod.retention.Retention;
import io.synod.runtime.thread.Scheduler;
import io.synod.storage.DiskWatch;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A learner that keeps its log in a directory, with the checkpoints and the indexes beside it. It follows the cluster's
 * retention, repairs its files, and makes backups. Thread-safe.
 */
final class LearnerOnDisk implements LearnerMedium {

    /** The beginning of the log is fetched only while so much more is free than new instances need. */
    private static final long SPARE_BYTES = 64 << 20;

    private final LearnerCore core;
    private final LearnerStorage.OnDisk storage;
    private final CheckpointStore checkpoints;
    private final StreamIndex index;
    /** Is null in a node that calls no other node. */
    private final @Nullable MissingCheckpoints fetcher;
    private final OriginKeeper origins;
    private final KeptErasures erasureRecord;
    private final KeptRetention retention;
    private final CatchUpClient catchUp;
    private final PeerHoldings holdings;
    private final ErasureWalk walk;
    private final LearnerRepairs repairs;
    private final RepairCalls repairCalls;
    private final Backups backups;
    private final RetentionCalls retentionCalls;
    private final AgeKeeper ages;
    private final DiskWatch diskWatch;

    /**
     * Opens what lies beside the store, and starts the store's thread.
     *
     * @throws StoreUnusableException if the checkpoints or the retention cannot be used
     * @throws IOException if the record of erasures or a remnant cannot be read
     */
    LearnerOnDisk(LearnerCore core, LearnerStorage.OnDisk storage) throws IOException {
        LearnerServiceSettings settings = storage.configuration();
        DurableLearnerStore store = storage.store();
        LearnerHost host = core.host();
        Learner role = core.role();
        DeliveredLog log = core.log();
        Scheduler scheduler = core.scheduler();
        this.core = core;
        this.storage = storage;
        this.checkpoints = new CheckpointStore(settings.directory().resolve(CheckpointStore.DIRECTORY),
                settings.checkpointsKept(), log::logId, log::last, () -> host.newest().level(),
                () -> store.freeBytes() - settings.freeBytesMin(), log.clock()::presentMillis, settings.continuation());
        this.index = new StreamIndex(log, settings.directory().resolve(StreamIndex.DIRECTORY),
                storage.platform().indexEngine(), scheduler);
        this.fetcher = host.isAlone() ? null : fetchCheckpoints(core, storage.platform().machines(), checkpoints);
        this.origins = new OriginKeeper(log, settings, core.maintenance(), scheduler);
        this.erasureRecord = new KeptErasures(settings.directory(), log.logId(), settings.continuation(),
                store.stored(), role.logState().lastErasure());
        this.retention = keepRetention(core, storage);
        this.catchUp = new CatchUpClient(role, core.loop(), core.peers(),
                new SkipGuard(new StoreKeeper(retention, store.stored() == 0, settings.skipThrough())));
        this.holdings = core.newHoldings(this::holding, storage.copies());
        this.walk = new ErasureWalk(role, core.loop(), log, index, store,
                ErasureWalk.Holes.of(store.repair(), holdings::census), scheduler);
        core.repairer().add(new MissingOrigins(log, index, core.peers(), origins::save));
        core.repairer().add(new MissingErasures(erasureRecord, log, store, storage.copies(), core.peers()));
        core.repairer().add(holdings);
        Scrubber scrubber = new Scrubber(storage.platform().machines().scrubPace(), settings.directory(),
                storage.retention(), checkpoints, erasureRecord, core.maintenance(), core.repairer(), scheduler);
        this.repairs = repairWith(scrubber);
        this.repairCalls = new RepairCalls(repairs.instances(), log, storage.copies());
        this.backups = new Backups(new Backups.Owner(settings.cluster(), settings.id()), storage.copies(), log, store,
                checkpoints, new StoreInspection(storage.retention(), checkpoints, core.maintenance(), holdings,
                        scrubber, fetcher, core.repairer(), scheduler),
                scheduler);
        this.retentionCalls = new RetentionCalls(retention, core.loop(), log, scheduler, () -> host.newest().level(),
                new CheckpointCover(log, checkpoints, core.peers()));
        this.ages = new AgeKeeper(retention, store, core.appends(), core::takeSnapshot, scheduler);
        this.diskWatch = watchDisk();
        attachStore();
    }

    private static MissingCheckpoints fetchCheckpoints(LearnerCore core, LearnerMachines machines,
            CheckpointStore checkpoints) {
        core.role().checkpointsSettled(0);
        return new MissingCheckpoints(machines.checkpointExchange(), core.log(), checkpoints, core.peers(),
                core.repairer(), task -> core.loop().execute((now, effects) -> task.run()),
                core.role()::checkpointsSettled);
    }

    private static KeptRetention keepRetention(LearnerCore core, LearnerStorage.OnDisk storage) {
        LearnerRetention.Settings settings = storage.configuration().retention();
        LogState state = core.role().logState();
        RetentionNote note = storage.retention().note(settings, state.retention());
        return new KeptRetention(storage.platform().machines().retention(settings, note, state.retention()),
                storage.retention(), core.role(), core.scheduler());
    }

    private Holding holding() {
        return retention.holding(catchUp.behindThrough(), storage.configuration().skipThrough().getAsLong());
    }

    /** Has the repairer follow up on damage, fetch what the store lacks, and scrub. */
    private LearnerRepairs repairWith(Scrubber scrubber) throws IOException {
        DurableLearnerStore store = storage.store();
        DeliveredLog log = core.log();
        core.repairer().add(new DamageCheck(store.repair(), core.maintenance(), core::takeSnapshot));
        RangeFetcher ranges =
                new RangeFetcher(store.repair(), core.maintenance(), new PartEraser(walk, log, erasureRecord, store),
                        log, index, holdings, core.role().storing(), this::mayGrow, core.scheduler());
        MissingInstances instances = new MissingInstances(store.repair(), storage.copies(), ranges, log, core.loop(),
                holdings, core.peers(), catchUp,
                directory -> CopyReader.open(directory, log.logId(), storage.configuration().continuation()),
                retention::knowsLimits);
        core.repairer().add(instances);
        core.repairer().add(scrubber);
        return new LearnerRepairs(store, storage.copies(), core.repairer(), holdings, instances, scrubber);
    }

    private boolean mayGrow() {
        return retention.knowsLimits() && core.log().availability().isMember()
                && storage.store().freeBytes() - SPARE_BYTES > 2 * storage.configuration().freeBytesMin();
    }

    private DiskWatch watchDisk() {
        return new DiskWatch(LEARNER_FREE_BYTES_MIN.name(), "the learner delivers nothing more",
                storage.store()::freeBytes, storage.configuration().freeBytesMin(), core.scheduler(),
                nearlyFull -> core.loop().execute((now, effects) -> {
                    core.role().diskNearlyFull(nearlyFull);
                    core.log().availability().pause(nearlyFull ? Learner.DISK_NEARLY_FULL : null);
                    retention.onDisk(nearlyFull);
                }));
    }

    /** The store's thread begins to report at once, so this step comes last. */
    private void attachStore() {
        ObjectKeeper objects = new ObjectKeeper(storage.platform().machines().objectKeeping(), core.log(),
                storage.store(), checkpoints, fetcher, storage.configuration().tailBytesMax(), core.maintenance());
        CutDelay delay = new CutDelay();
        // The objects are asked last, because checkpoints may come while the origins are stored.
        storage.store().attach(new LearnerStoreReports(core.role(), core.loop(), checkpoints,
                wanted -> objects.allowCut(origins.allowCut(delay.allowCut(wanted, core.scheduler().nanoTime()))),
                repairs, storage.platform().random()));
    }

    @Override
    public StreamIndex index() {
        return index;
    }

    @Override
    public KeptErasures erasureRecord() {
        return erasureRecord;
    }

    @Override
    public Checkpoints checkpoints() {
        return checkpoints;
    }

    @Override
    public CatchUpClient catchUp() {
        return catchUp;
    }

    @Override
    public PeerHoldings holdings() {
        return holdings;
    }

    @Override
    public ErasureWalk erasureWalk() {
        return walk;
    }

    @Override
    public KeyLookup openKeys(ReadIndexes readIndexes) {
        return new KeyLookup(core.log(),
                core.openKeys(storage.configuration(), index, storage.platform().indexEngine()), readIndexes, true,
                core.scheduler());
    }

    @Override
    public Retention limits() {
        return retention.view().limits();
    }

    @Override
    public LogSummaries.Limits shownLimits() {
        return LogSummaries.Limits.onDisk(retention);
    }

    @Override
    public HistoryStatus history() {
        return repairs.status();
    }

    @Override
    public @Nullable String refreshCheckpoint(String name) throws InterruptedException {
        return fetcher == null ? null : fetcher.refresh(List.of(name));
    }

    @Override
    public Backups backups() {
        return backups;
    }

    @Override
    public LearnerRepairs repairs() {
        return repairs;
    }

    @Override
    public RepairCalls repairCalls() {
        return repairCalls;
    }

    @Override
    public RetentionCalls retention() {
        return retentionCalls;
    }

    @Override
    public void onDelivered() {
        retention.onDelivered();
    }

    @Override
    public void onSkipped() {
        if (fetcher != null) {
            fetcher.skipped();
        }
    }

    @Override
    public void onCaughtUp(long present) {
        LearnerHost host = core.host();
        retention.onCaughtUp(present, host.isAdded(storage.configuration()), host.newest().layout().learners() > 1);
    }

    @Override
    public void start() {
        diskWatch.start();
        origins.start(() -> core.repairer().hurry(Subject.ORIGINS));
        retention.start();
        ages.start();
    }

    @Override
    public void stop() {
        if (fetcher != null) {
            fetcher.stop();
        }
        ages.stop();
        retention.stop();
        diskWatch.close();
    }
}
