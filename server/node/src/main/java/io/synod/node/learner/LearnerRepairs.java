package io.synod.node.learner;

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
import io.synod.node.learner.storage.DurableLearnerStore;
import io.synod.node.learner.storage.KeptRetention;
import io.synod.node.policy.repair.RepairSchedule.Subject;
import io.synod.protocol.InstanceRanges;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Puts together what checks and heals a learner's stored log, and is the way to it for operators. Thread-safe. */
public final class LearnerRepairs {

    private static final Logger logger = Logger.of(LearnerRepairs.class);
    /** The beginning of the log is taken only while so much more is free than new instances need. */
    private static final long SPARE_BYTES = 64 << 20;

    private final Repairer repairer;
    private final PeerHoldings holdings;
    private final Maintenance maintenance;
    private final ErasureWalk walk;
    private @Nullable MissingInstances instances;
    private @Nullable Scrubber scrubber;
    /** Only the store's thread uses this field once it runs. */
    private InstanceRanges holes = InstanceRanges.NONE;
    private final AtomicReference<InstanceRanges> found = new AtomicReference<>(InstanceRanges.NONE);

    LearnerRepairs(Repairer repairer, PeerHoldings holdings, ErasureWalk walk, Maintenance maintenance) {
        this.repairer = repairer;
        this.holdings = holdings;
        this.walk = walk;
        this.maintenance = maintenance;
        repairer.add(holdings);
    }

    /** Adds what only a learner with a disk needs, and returns its inspection. It is called before the start. */
    StoreInspection heal(LearnerStorage storage, KeptRetention retention, CheckpointStore checkpoints, PeerCalls peers,
            CatchUpClient catchUp, @Nullable MissingCheckpoints fetcher) throws IOException {
        KeptRetention.Storage onDisk = Objects.requireNonNull(storage.retention());
        DurableLearnerStore store = onDisk.store();
        LearnerServiceSettings settings = storage.configuration();
        repairer.add(new DamageCheck(store.healing(), maintenance, () -> {
            // If the loop has no room now, the next attempt asks again.
            var unused = walk.loop().execute(walk.learner()::takeSnapshot);
        }));
        instances = new MissingInstances(storage.copies(), walk, maintenance, holdings, peers, catchUp,
                directory -> CopyReader.open(directory, store.engine(), walk.log().logId(), settings.continuation()),
                retention::knowsLimits, () -> walk.log().availability().isMember()
                        && store.freeBytes() - SPARE_BYTES > 2 * settings.freeBytesMin());
        repairer.add(instances);
        scrubber = new Scrubber(storage.platform().machines().scrubPace(), settings.directory(),
                onDisk, checkpoints, walk.record(), maintenance, repairer,
                walk.scheduler());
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

    /** Returns the instances that have been holes since the start, or since {@link #forgetHealed}. */
    InstanceRanges found() {
        return found.accumulateAndGet(holdings.own().holes(), InstanceRanges::union);
    }

    void forgetHealed() {
        found.updateAndGet(before -> holdings.own().holes());
    }

    /** Ends the pauses between attempts to heal, since an operator may have put a file back. */
    void hurryHealing() {
        repairer.hurry(Subject.INSTANCES);
    }

    ErasureWalk walk() {
        return walk;
    }
}
