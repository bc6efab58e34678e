package io.synod.node.learner;

import static io.synod.cluster.property.PaxosProperties.LEARNER_FREE_BYTES_MIN;

import io.synod.answer.ProblemType;
import io.synod.checkpoint.Checkpoint;
import io.synod.cluster.RetentionLimits;
import io.synod.learner.Learner;
import io.synod.learner.output.Delivered;
import io.synod.learner.session.SessionTable;
import io.synod.learner.setup.LearnerSettings;
import io.synod.learner.setup.SuspectLog;
import io.synod.learner.state.LogState;
import io.synod.learner.view.LearnerView;
import io.synod.node.learner.call.Backups;
import io.synod.node.learner.call.CheckpointCalls;
import io.synod.node.learner.call.ClaimNumbers;
import io.synod.node.learner.call.ConsumerCalls;
import io.synod.node.learner.call.Consumers;
import io.synod.node.learner.call.ErasureCalls;
import io.synod.node.learner.call.FailureMessages;
import io.synod.node.learner.call.KeyLookup;
import io.synod.node.learner.call.LogStates;
import io.synod.node.learner.call.LogSummaries;
import io.synod.node.learner.call.OwnAppends;
import io.synod.node.learner.call.QuietRenewals;
import io.synod.node.learner.call.ReadIndexes;
import io.synod.node.learner.call.Relays;
import io.synod.node.learner.call.RetentionCalls;
import io.synod.node.learner.call.Trims;
import io.synod.node.learner.checkpoint.CheckpointStore;
import io.synod.node.learner.checkpoint.Checkpoints;
import io.synod.node.learner.index.KeyIndex;
import io.synod.node.learner.index.StreamIndex;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.peer.CatchUpClient;
import io.synod.node.learner.peer.DurablePeers;
import io.synod.node.learner.peer.HeldLog;
import io.synod.node.learner.peer.LeaseCall;
import io.synod.node.learner.peer.LeaseSender;
import io.synod.node.learner.peer.PeerAddresses;
import io.synod.node.learner.peer.PeerCalls;
import io.synod.node.learner.peer.PeerMembership;
import io.synod.node.learner.peer.PeerSeals;
import io.synod.node.learner.peer.PeerServer;
import io.synod.node.learner.repair.ErasureWalk;
import io.synod.node.learner.repair.Maintenance;
import io.synod.node.learner.repair.MissingCheckpoints;
import io.synod.node.learner.repair.MissingErasures;
import io.synod.node.learner.repair.MissingFailures;
import io.synod.node.learner.repair.MissingLimits;
import io.synod.node.learner.repair.MissingOrigins;
import io.synod.node.learner.repair.PeerHoldings;
import io.synod.node.learner.repair.Repairer;
import io.synod.node.learner.repair.Scrubber;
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
import io.synod.node.policy.retention.LearnerRetention;
import io.synod.node.policy.retention.RetentionNote;
import io.synod.node.problem.ProblemException;
import io.synod.node.status.RoleProbe;
import io.synod.node.status.StoreProbe;
import io.synod.protocol.Levels;
import io.synod.protocol.membership.Continuation;
import io.synod.protocol.membership.Member;
import io.synod.retention.Holding;
import io.synod.retention.Retention;
import io.synod.runtime.OutputSink;
import io.synod.runtime.loop.Loop;
import io.synod.runtime.thread.Scheduler;
import io.synod.storage.CommitTimes;
import io.synod.storage.DiskWatch;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The learner of a node, with its store, its delivered log, its checkpoints and its way to catch up. Thread-safe. */
public final class LearnerPart implements RolePart {

    /** A learner that was recovered from its store, before its node exists. */
    public record Recovered(Learner role, LearnerStorage storage) {}

    private final Recovered learner;
    private final Checkpoints checkpoints;
    private final DeliveredLog log;
    private final @Nullable MissingCheckpoints fetcher;
    private final @Nullable KeptRetention retention;
    private final Repairer repairer;
    private final LearnerRepairs repairs;
    private final RetentionCalls retentionCalls;
    private final Maintenance maintenance;
    private final OriginKeeper origins;
    private final ReadIndexes readIndexes;
    private final Relays relays;
    private final StreamIndex index;
    private final KeyLookup keys;
    private final Consumers consumers;
    private final ConsumerCalls consumerCalls;
    private final QuietRenewals quietRenewals;
    private final LeaseCall leaseCall;
    private final LeaseSender leaseSender;
    private final FailureMessages failureMessages;
    private final LogSummaries summaries;
    private final Trims trims;
    private final ErasureCalls erasures;
    private final Backups backups;
    private final KeptErasures erasureRecord;
    private final InheritedErasures inherited;
    private final Eraser eraser;
    private final PeerServer peerServer;
    private final CheckpointCalls checkpointCalls;
    private final LogStates states;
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
        this.checkpoints = openCheckpoints(configuration, host);
        this.log = openLog(configuration, loop);
        PeerCalls peers = new PeerCalls(host.peers(), host.calls(),
                new PeerSeals(host.keys(), configuration.clusterId(), platform.random()),
                new PeerMembership(host.memberships(), host.levels()), scheduler);
        this.repairer = new Repairer(host.isAlone() ? () -> PeerAddresses.NONE : host.peers(), scheduler);
        this.fetcher = checkpoints.store() == null || host.isAlone() ? null
                : new MissingCheckpoints(platform.machines().checkpointExchange(), log, checkpoints.store(), peers,
                        repairer, task -> loop.execute((now, effects) -> task.run()), role::checkpointsSettled);
        if (fetcher != null) {
            role.checkpointsSettled(0);
        }
        this.maintenance = new Maintenance(scheduler);
        ObjectKeeper objects = new ObjectKeeper(platform.machines().objectKeeping(), log, store, checkpoints, fetcher,
                configuration.tailBytesMax(), maintenance);
        this.readIndexes = new ReadIndexes(role, loop, log, scheduler);
        this.relays = new Relays(role.relay(), loop, scheduler);
        this.index = new StreamIndex(log,
                configuration.isDurable() ? configuration.directory().resolve(StreamIndex.DIRECTORY) : null,
                platform.indexEngine(), scheduler);
        log.selectBy(index::select);
        this.origins = new OriginKeeper(log, configuration, maintenance, scheduler);
        this.erasureRecord = new KeptErasures(configuration.isDurable() ? configuration.directory() : null,
                log.logId(), configuration.continuation(), store.stored(), role.logState().lastErasure());
        log.erasures().recover(role.logState().lastErasure());
        this.keys = openKeys(configuration, platform);
        this.repairs = openRepairs(host, peers);
        // The objects are asked last, because checkpoints may come while the origins are stored.
        store.attach(new LearnerStoreReports(role, loop, checkpoints,
                wanted -> objects.allowCut(origins.allowCut(wanted)), repairs, platform.random()));
        Retention memory =
                new Retention(configuration.memory().instances(), configuration.memory().bytes(), Long.MAX_VALUE);
        KeptRetention onDisk = keepRetention();
        this.retention = onDisk;
        Supplier<Retention> kept = onDisk == null ? () -> memory : () -> onDisk.view().limits();
        BooleanSupplier isUpgraded = () -> host.memberships().get().newest().level() >= Levels.RETENTION;
        BooleanSupplier isAdded = () -> host.memberships().get().number() > 1 || configuration.continuation() != null;
        this.catchUp = new CatchUpClient(role, loop, peers, onDisk == null ? null
                : new SkipGuard(new StoreKeeper(onDisk, store.stored() == 0, configuration.skipThrough())));
        if (onDisk != null) {
            repairer.add(new MissingLimits(onDisk, log, peers, isUpgraded, isAdded));
            repairs.heal(learner.storage(), onDisk, Objects.requireNonNull(checkpoints.store()), peers, catchUp);
        }
        this.retentionCalls = new RetentionCalls(onDisk, loop, log, scheduler, isUpgraded, isAdded,
                () -> host.memberships().get().newest().layout().learners() > 1);
        this.consumers = new Consumers(role, loop, log, index, kept,
                new ClaimNumbers(platform.random(), host.isAlone()), scheduler);
        log.fenceBy(consumers::requireEpoch);
        this.quietRenewals = new QuietRenewals(configuration.id(), consumers, host.memberships(), scheduler);
        this.leaseCall = new LeaseCall(peers);
        this.leaseSender = new LeaseSender(peers, leaseCall);
        this.consumerCalls = new ConsumerCalls(consumers,
                new OwnAppends(relays, role.relay(), loop, platform.random(), scheduler), quietRenewals, readIndexes,
                scheduler);
        MissingFailures failures = new MissingFailures(log, peers, repairer);
        repairer.add(failures);
        this.failureMessages = new FailureMessages(log, failures::fetch);
        this.summaries = new LogSummaries(consumers, failureMessages, log, store, index, kept, onDisk);
        this.trims = new Trims(loop, role, scheduler,
                () -> host.memberships().get().newest().layout().learners(), configuration.excludeAfter());
        this.erasures = new ErasureCalls(role, loop,
                configuration.reliesOnOtherDisks() ? new DurablePeers(peers) : null, scheduler);
        this.backups = new Backups(new Backups.Owner(configuration.cluster(), configuration.id()),
                copies(), log, store, checkpoints,
                repairs.inspection(learner.storage(), checkpoints, fetcher), scheduler);
        this.inherited = new InheritedErasures(erasureRecord, log.erasures(), erasures, scheduler);
        this.eraser = new Eraser(repairs, store, checkpoints, copies());
        this.checkpointCalls = new CheckpointCalls(log, store, checkpoints);
        this.states = new LogStates(role, loop, log, store, checkpoints);
        this.peerServer = new PeerServer(log, store, checkpoints, peers.seals(), peers.membership(),
                () -> retentionToPassOn(host));
        peerServer.giveUpHoles(givenUpThrough());
        this.diskWatch = watchDisk(configuration.freeBytesMin(), loop);
        this.outputs = new LearnerOutputs(role, log, store, trims, erasures, erasureRecord, retentionCalls,
                readIndexes, relays, catchUp, fetcher, host.statusLog());
        this.probe = new LearnerProbe(role, configuration.quorums(), storeProbe());
        this.repairCalls = new RepairCalls(repairs, store, copies());
        repairs.informReaders(configuration);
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
        PeerHoldings holdings =
                new PeerHoldings(this::held, role(), host.loop(), log, peers,
                        () -> host.memberships().get().newest().learners().stream().map(Member::id).toList());
        return new LearnerRepairs(repairer, holdings, new ErasureWalk(role(), host.loop(), log, index, erasureRecord,
                store() instanceof DurableLearnerStore durable ? durable.healing() : null, holdings::census,
                scheduler()), maintenance);
    }

    private KeyLookup openKeys(LearnerServiceSettings configuration, LearnerPlatform platform) {
        KeyIndex onDisk = !configuration.isDurable() || configuration.keysKeptFor().isZero() ? null
                : new KeyIndex(log, index, configuration.directory(), platform.indexEngine(),
                        configuration.keysKeptFor(), scheduler());
        // Level 6 and the scrub came with the index, so each of them proves that a missing index was lost.
        boolean mayBeUpgraded = store().stored() > 0 && configuration.continuation() == null
                && role().logState().nextLevel() < Levels.BARE_CHECKPOINTS
                && !Scrubber.hasRunIn(configuration.directory());
        return new KeyLookup(log, onDisk, readIndexes, mayBeUpgraded, scheduler());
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
        RetentionNote note = storage.note(settings, state.retention(),
                state.sessions().streams() != null || index.isUsed());
        return new KeptRetention(learner.storage().platform().machines().retention(settings, note, state.retention()),
                storage, role(), scheduler());
    }

    /**
     * The learners that found a cluster take nothing from each other, since their configurations may differ on purpose.
     * A cluster counts as founded once it has a value or has changed its members.
     */
    private RetentionLimits retentionToPassOn(LearnerHost host) {
        try {
            return retention != null && (host.memberships().get().number() > 1 || consumers.ask(LogState::values) > 0)
                    ? RetentionLimits.of(retention.view().kept().toLimits())
                    : RetentionLimits.NONE;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ProblemException.unavailable(ProblemType.UNAVAILABLE, "the node is about to end");
        }
    }

    /** A learner in memory keeps no checkpoints. */
    private Checkpoints openCheckpoints(LearnerServiceSettings configuration, LearnerHost host) {
        if (!configuration.isDurable()) {
            return Checkpoints.NONE;
        }
        CheckpointStore opened = new CheckpointStore(configuration.directory().resolve(CheckpointStore.DIRECTORY),
                configuration.checkpointsKept(), () -> log().logId(),
                () -> store().freeBytes() - configuration.freeBytesMin(), scheduler()::currentTimeMillis,
                configuration.continuation());
        opened.followLevel(() -> host.memberships().get().newest().level());
        return new Checkpoints(opened);
    }

    private DiskWatch watchDisk(long freeBytesMin, Loop loop) {
        return new DiskWatch(LEARNER_FREE_BYTES_MIN.name(), "the learner delivers nothing more", store()::freeBytes,
                freeBytesMin, scheduler(), nearlyFull -> loop.execute((now, effects) -> {
                    role().diskNearlyFull(nearlyFull);
                    log.pause(nearlyFull ? Learner.DISK_NEARLY_FULL : null);
                    if (retention != null) {
                        retention.onDisk(nearlyFull);
                    }
                }));
    }

    private DeliveredLog openLog(LearnerServiceSettings configuration, Loop loop) {
        Learner role = learner.role();
        DeliveredLog opened = new DeliveredLog(configuration.memory().instances(), configuration.memory().bytes(),
                store(), checkpoints, learner.storage().platform().machines()::erasures);
        Continuation former = configuration.continuation();
        // Until acceptors name the new log, the stored instances belong to the former log.
        opened.nameLog(former != null && !role.logId().isKnown() && store().stored() > 0 ? former.log() : role.logId());
        opened.takesOver(former);
        if (checkpoints.store() != null) {
            checkpoints.store().followLog(opened::last);
        }
        SuspectLog suspect = role.suspectLog();
        if (suspect != null) {
            opened.stop(suspect.text(), true);
        }
        // A node that has failed delivers nothing more, and its readers must not take the log for merely idle.
        loop.whenEnded(() -> {
            Throwable failure = loop.failure();
            if (failure != null) {
                opened.stop("the learner has failed: " + failure.getMessage(), opened.isSuspect());
            }
        });
        return opened;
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

    public DeliveredLog log() {
        return log;
    }

    public Checkpoints checkpoints() {
        return checkpoints;
    }

    /** Stores and serves the checkpoints of applications. */
    public CheckpointCalls checkpointCalls() {
        return checkpointCalls;
    }

    /** Serves the state with which the library follows the log by itself. */
    public LogStates states() {
        return states;
    }

    public LogSummaries summaries() {
        return summaries;
    }

    public Consumers consumers() {
        return consumers;
    }

    public ConsumerCalls consumerCalls() {
        return consumerCalls;
    }

    public QuietRenewals quietRenewals() {
        return quietRenewals;
    }

    public LeaseCall leaseCall() {
        return leaseCall;
    }

    /** Returns what carries renewals to the other learners over HTTP. */
    public QuietRenewals.Peers leasePeers() {
        return leaseSender::tell;
    }

    public FailureMessages failureMessages() {
        return failureMessages;
    }

    public StreamIndex index() {
        return index;
    }

    public KeyLookup keys() {
        return keys;
    }

    public ReadIndexes readIndexes() {
        return readIndexes;
    }

    public Relays relays() {
        return relays;
    }

    public Trims trims() {
        return trims;
    }

    public ErasureCalls erasures() {
        return erasures;
    }

    public KeptErasures erasureRecord() {
        return erasureRecord;
    }

    public RetentionCalls retention() {
        return retentionCalls;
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
     * @throws IOException if this learner has not joined the others yet, or if it lacks both a checkpoint and the
     *     beginning of the log, and a learner that may have the checkpoint does not give it
     */
    public @Nullable Checkpoint checkpointToBeginAt(String name) throws IOException, InterruptedException {
        String doubt = fetcher == null ? null : fetcher.refresh(List.of(name));
        if (doubt != null) {
            throw new IOException(doubt);
        }
        CheckpointStore kept = checkpoints.store();
        return kept == null ? null : kept.newest(name);
    }

    /** Returns what this learner holds of the log. */
    public HeldLog held() {
        return new HeldLog(role().id(), log.logId(),
                retention == null ? Holding.inMemory(log.first(), log.last())
                        : retention.holding(catchUp.behindThrough(), givenUpThrough()),
                List.of());
    }

    /** Checks and heals the stored log. */
    public LearnerRepairs repairs() {
        return repairs;
    }

    public RepairCalls repairCalls() {
        return repairCalls;
    }

    /** Serves the learners that catch up from this one. */
    public PeerServer peerServer() {
        return peerServer;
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
            keys.onState(output instanceof Delivered one ? one.instance() : log.last(), table.keys().size(),
                    table.limits());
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
        catchUp.start();
        if (retention != null) {
            retention.start();
        }
        repairer.start();
    }

    @Override
    public void stop() {
        readIndexes.end("the node is about to end");
        catchUp.stop();
        repairs.stop();
        if (fetcher != null) {
            fetcher.stop();
        }
        if (retention != null) {
            retention.stop();
        }
        leaseSender.stop();
        inherited.stop();
        maintenance.close();
        eraser.close();
        checkpointCalls.close();
        keys.close();
        index.close();
        diskWatch.close();
        log.close();
    }
}
