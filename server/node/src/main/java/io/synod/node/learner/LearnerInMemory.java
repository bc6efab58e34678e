package io.synod.node.learner;

import io.synod.node.learner.call.Backups;
import io.synod.node.learner.call.KeyLookup;
import io.synod.node.learner.call.LogSummaries;
import io.synod.node.learner.call.ReadIndexes;
import io.synod.node.learner.call.RetentionCalls;
import io.synod.node.learner.checkpoint.Checkpoints;
import io.synod.node.learner.index.IndexEngine;
import io.synod.node.learner.index.StreamIndex;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.peer.CatchUpClient;
import io.synod.node.learner.repair.ErasureWalk;
import io.synod.node.learner.repair.MissingErasures;
import io.synod.node.learner.repair.MissingOrigins;
import io.synod.node.learner.repair.PeerHoldings;
import io.synod.node.learner.storage.KeptErasures;
import io.synod.node.policy.repair.RepairSchedule.Subject;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.InstanceRanges;
import io.synod.response.HistoryStatus;
import io.synod.response.ProblemType;
import io.synod.retention.Holding;
import io.synod.retention.HoldingLines;
import io.synod.retention.Retention;
import org.jspecify.annotations.Nullable;

/**
 * A learner that keeps the newest instances in memory, and nothing beyond its process. It has no checkpoints, makes no
 * backups, and has nothing to repair. Thread-safe.
 */
final class LearnerInMemory implements LearnerMedium {

    private final LearnerCore core;
    private final LearnerServiceSettings settings;
    private final Retention limits;
    private final StreamIndex index;
    private final KeptErasures erasureRecord;
    private final CatchUpClient catchUp;
    private final PeerHoldings holdings;
    private final ErasureWalk walk;

    LearnerInMemory(LearnerCore core, LearnerStorage.InMemory storage) {
        DeliveredLog log = core.log();
        this.core = core;
        this.settings = storage.configuration();
        this.limits = new Retention(settings.memory().instances(), settings.memory().bytes(), Long.MAX_VALUE);
        this.index = new StreamIndex(log, null, storage.platform().indexEngine(), core.scheduler());
        this.erasureRecord = new KeptErasures(log.logId(), core.role().logState().lastErasure());
        this.catchUp = new CatchUpClient(core.role(), core.loop(), core.peers());
        this.holdings = core.newHoldings(() -> Holding.inMemory(log.first(), log.last()), storage.copies());
        this.walk = new ErasureWalk(core.role(), core.loop(), log, index, storage.store(), ErasureWalk.Holes.NONE,
                core.scheduler());
        // The origins note each instance at its delivery, so nothing stores them or reads the log for them.
        core.repairer().add(new MissingOrigins(log, index, core.peers(), () -> {}));
        core.repairer().add(new MissingErasures(erasureRecord, log, storage.store(), storage.copies(), core.peers()));
        core.repairer().add(holdings);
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
        return Checkpoints.NONE;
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
        return new KeyLookup(core.log(), core.openKeys(settings, index, IndexEngine.Opener.MEMORY), readIndexes, false,
                core.scheduler());
    }

    @Override
    public Retention limits() {
        return limits;
    }

    @Override
    public LogSummaries.Limits shownLimits() {
        return LogSummaries.Limits.inMemory(limits);
    }

    @Override
    public HistoryStatus history() {
        String none = InstanceRanges.NONE.toString();
        return new HistoryStatus(HoldingLines.of(holdings.own()), none, 0, 0, null, none);
    }

    @Override
    public @Nullable String refreshCheckpoint(String name) {
        return null;
    }

    @Override
    public Backups backups() {
        throw noStore();
    }

    @Override
    public LearnerRepairs repairs() {
        throw noStore();
    }

    @Override
    public RepairCalls repairCalls() {
        throw noStore();
    }

    private static ProblemException noStore() {
        return ProblemException.conflict(ProblemType.NO_STORE,
                "this learner keeps its log in memory (paxos.learner.storage)");
    }

    @Override
    public RetentionCalls retention() {
        throw ProblemException.conflict(ProblemType.NO_STORE,
                "retention limits the log on disk, and this learner has paxos.learner.storage=memory");
    }

    @Override
    public void onDelivered() {}

    @Override
    public void onSkipped() {}

    @Override
    public void onCaughtUp(long present) {}

    @Override
    public void start() {
        core.log().origins().listen(() -> core.repairer().hurry(Subject.ORIGINS), asked -> {});
    }

    @Override
    public void stop() {}
}
