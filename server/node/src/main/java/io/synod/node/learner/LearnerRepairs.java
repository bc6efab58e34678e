package io.synod.node.learner;

import io.synod.learner.setup.StoreDamage;
import io.synod.logging.Logger;
import io.synod.node.learner.repair.MissingInstances;
import io.synod.node.learner.repair.PeerHoldings;
import io.synod.node.learner.repair.Repairer;
import io.synod.node.learner.repair.Scrubber;
import io.synod.node.learner.storage.LearnerStore;
import io.synod.node.learner.storage.StoreCopies;
import io.synod.node.policy.repair.RepairSchedule.Subject;
import io.synod.node.policy.repair.Scrub;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.InstanceRanges;
import io.synod.response.HistoryStatus;
import io.synod.response.ProblemType;
import io.synod.response.ScrubBegun;
import io.synod.retention.Holding;
import io.synod.retention.HoldingLines;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Acts on the damage that a learner's store reports, and shows operators how the repairs stand. Thread-safe. */
public final class LearnerRepairs {

    private static final Logger logger = Logger.of(LearnerRepairs.class);
    private final LearnerStore store;
    private final StoreCopies copies;
    private final Repairer repairer;
    private final PeerHoldings holdings;
    private final MissingInstances instances;
    private final Scrubber scrubber;
    /** Only the store's thread uses this field once it runs. */
    private InstanceRanges holes = InstanceRanges.NONE;
    /** The instances that have been holes since the start, or since an operator has last asked for a scrub. */
    private final AtomicReference<InstanceRanges> found = new AtomicReference<>(InstanceRanges.NONE);

    LearnerRepairs(LearnerStore store, StoreCopies copies, Repairer repairer, PeerHoldings holdings,
            MissingInstances instances, Scrubber scrubber) {
        this.store = store;
        this.copies = copies;
        this.repairer = repairer;
        this.holdings = holdings;
        this.instances = instances;
        this.scrubber = scrubber;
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
            scrubber.onDamage();
            Stream.of(Subject.STORE, Subject.HOLDINGS, Subject.INSTANCES, Subject.SCRUB).forEach(repairer::hurry);
        }
    }

    /** Returns what this learner and the others hold. */
    public PeerHoldings holdings() {
        return holdings;
    }

    /** Returns what fills the store. */
    public MissingInstances instances() {
        return instances;
    }

    /** Returns what checks the store. */
    public Scrubber scrubber() {
        return scrubber;
    }

    /** Returns the present state. It waits neither for the loop nor for the disk. */
    HistoryStatus status() {
        // The scrub is looked at first, so that a pass that has ended is shown with all its holes.
        HistoryStatus.ScrubStatus scrub = scrubStatus();
        Holding own = holdings.own();
        return new HistoryStatus(HoldingLines.of(own), own.holes().toString(), instances.repairedInstances(),
                instances.fetchedBytes(), scrub, own.holes().intersection(copies.inRemnants()).toString());
    }

    private HistoryStatus.ScrubStatus scrubStatus() {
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
        if (store.failure() != null) {
            throw ProblemException.conflict(ProblemType.STOPPED, "this learner's store failed: " + store.failure());
        }
        found.updateAndGet(before -> holdings.own().holes());
        // An operator may have put a file back.
        repairer.hurry(Subject.INSTANCES);
        return new ScrubBegun(scrubber.request());
    }
}
