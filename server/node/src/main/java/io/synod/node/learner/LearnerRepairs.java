package io.synod.node.learner;

import io.synod.answer.HistoryStatus;
import io.synod.answer.ProblemType;
import io.synod.answer.ScrubBegun;
import io.synod.learner.setup.StoreDamage;
import io.synod.logging.Logger;
import io.synod.node.learner.checkpoint.CheckpointStore;
import io.synod.node.learner.peer.CatchUpClient;
import io.synod.node.learner.peer.PeerCalls;
import io.synod.node.learner.repair.DamageCheck;
import io.synod.node.learner.repair.ErasureWalk;
import io.synod.node.learner.repair.Maintenance;
import io.synod.node.learner.repair.MissingCheckpoints;
import io.synod.node.learner.repair.MissingInstances;
import io.synod.node.learner.repair.PeerHoldings;
import io.synod.node.learner.repair.Repairer;
import io.synod.node.learner.repair.Scrubber;
import io.synod.node.learner.repair.StoreInspection;
import io.synod.node.learner.storage.CopyReader;
import io.synod.node.learner.storage.KeptRetention;
import io.synod.node.policy.repair.RepairSchedule.Subject;
import io.synod.node.policy.repair.Scrub;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.InstanceRanges;
import io.synod.retention.Holding;
import io.synod.retention.HoldingLines;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Puts together what checks and repairs a learner's stored log, and is the way to it for operators. Thread-safe. */
public final class LearnerRepairs {

    private static final Logger logger = Logger.of(LearnerRepairs.class);
    /** The beginning of the log is taken only while so much more is free than new instances need. */
    private static final long SPARE_BYTES = 64 << 20;

    private final LearnerStorage storage;
    private final Repairer repairer;
    private final PeerHoldings holdings;
    private final Maintenance maintenance;
    private final ErasureWalk walk;
    private @Nullable MissingInstances instances;
    private @Nullable Scrubber scrubber;
    /** Only the store's thread uses this field once it runs. */
    private InstanceRanges holes = InstanceRanges.NONE;
    /** The instances that have been holes since the start, or since an operator has last asked for a scrub. */
    private final AtomicReference<InstanceRanges> found = new AtomicReference<>(InstanceRanges.NONE);

    LearnerRepairs(LearnerStorage storage, Repairer repairer, PeerHoldings holdings, ErasureWalk walk,
            Maintenance maintenance) {
        this.storage = storage;
        this.repairer = repairer;
        this.holdings = holdings;
        this.walk = walk;
        this.maintenance = maintenance;
        repairer.add(holdings);
    }

    /** Adds what only a learner with a disk needs, and returns its inspection. It is called before the start. */
    StoreInspection heal(KeptRetention retention, CheckpointStore checkpoints, PeerCalls peers,
            CatchUpClient catchUp, @Nullable MissingCheckpoints fetcher) throws IOException {
        KeptRetention.Storage onDisk = Objects.requireNonNull(storage.retention());
        LearnerServiceSettings settings = storage.configuration();
        repairer.add(new DamageCheck(onDisk.store().healing(), maintenance, () -> {
            // If the loop has no room now, the next attempt asks again.
            var unused = walk.loop().execute(walk.learner()::takeSnapshot);
        }));
        instances = new MissingInstances(storage.store(), storage.copies(), walk, maintenance, holdings, peers, catchUp,
                directory -> CopyReader.open(directory, walk.log().logId(),
                        settings.continuation()),
                retention::knowsLimits, () -> walk.log().availability().isMember()
                        && storage.store().freeBytes() - SPARE_BYTES > 2 * settings.freeBytesMin());
        repairer.add(instances);
        scrubber = new Scrubber(storage.platform().machines().scrubPace(), settings.directory(),
                onDisk, checkpoints, walk.record(), maintenance, repairer, walk.scheduler());
        repairer.add(scrubber);
        return new StoreInspection(onDisk, checkpoints, maintenance, holdings, scrubber, fetcher, repairer,
                walk.scheduler());
    }

    /** Takes each change of the store's holes, whoever has met them; null if none is left. */
    void onDamage(@Nullable StoreDamage damage) {
        InstanceRanges before = holes;
        holes = StoreDamage.holesOf(damage);
        found.accumulateAndGet(holes, InstanceRanges::union);
        if (damage == null) {
            logger.info("The store has no holes any more");
        } else if (!holes.minus(before).isEmpty()) {
            logger.error("In this learner's store, {}. The learner goes on, and takes those instances from another"
                    + " learner if one has them", damage.text());
            Objects.requireNonNull(scrubber).onDamage();
            Stream.of(Subject.STORE, Subject.HOLDINGS, Subject.INSTANCES, Subject.SCRUB).forEach(repairer::hurry);
        }
    }

    /** Returns what this learner and the others hold. */
    public PeerHoldings holdings() {
        return holdings;
    }

    /** Returns what fills the store; null for a learner in memory. */
    public @Nullable MissingInstances instances() {
        return instances;
    }

    /** Returns what checks the store; null for a learner in memory. */
    public @Nullable Scrubber scrubber() {
        return scrubber;
    }

    /** Returns the present state. It waits neither for the loop nor for the disk. */
    public HistoryStatus status() {
        // The scrub is looked at first, so that a pass that has ended is shown with all its holes.
        HistoryStatus.ScrubStatus scrub = scrubber == null ? null : statusOf(scrubber);
        Holding own = holdings.own();
        return new HistoryStatus(HoldingLines.of(own), own.holes().toString(),
                instances == null ? 0 : instances.healedInstances(), instances == null ? 0 : instances.fetchedBytes(),
                scrub, own.holes().intersection(storage.copies().inRemnants()).toString());
    }

    private HistoryStatus.ScrubStatus statusOf(Scrubber scrubber) {
        Scrub.Progress now = scrubber.progress();
        long first = holdings.own().first();
        // The last percent stands for the snapshots and checkpoints.
        int percent = Math.clamp(100 * (now.next() - first) / Math.max(1, now.through() + 1 - first), 0, 99);
        Instant ended = Instant.ofEpochMilli(now.endedMillis()).truncatedTo(ChronoUnit.SECONDS);
        return new HistoryStatus.ScrubStatus(now.passes(), now.passes() == 0 ? null : ended.toString(),
                now.isRunning() ? percent : null, scrubber.readBytes(),
                found.accumulateAndGet(holdings.own().holes(), InstanceRanges::union).toString(),
                scrubber.damagedFiles());
    }

    /** Begins a pass of the scrub. */
    public ScrubBegun scrub() {
        Scrubber running = onDisk(scrubber);
        if (storage.store().failure() != null) {
            throw ProblemException.conflict(ProblemType.STOPPED,
                    "this learner's store failed: " + storage.store().failure());
        }
        found.updateAndGet(before -> holdings.own().holes());
        // An operator may have put a file back.
        repairer.hurry(Subject.INSTANCES);
        return new ScrubBegun(running.request());
    }

    static <T> T onDisk(@Nullable T part) {
        if (part == null) {
            throw ProblemException.conflict(ProblemType.NO_STORE,
                    "this learner keeps its log in memory (paxos.learner.storage)");
        }
        return part;
    }

    ErasureWalk walk() {
        return walk;
    }
}
