package io.synod.simulation.learner;

import io.synod.protocol.InstanceRanges;
import io.synod.retention.Retention;
import io.synod.simulation.check.ClusterChecker;
import io.synod.simulation.disk.LearnerDisk;
import io.synod.simulation.failure.Checks;
import io.synod.simulation.option.Options;
import io.synod.simulation.world.Host;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Checks that no act of the product takes the last sound copy of a kept instance from the members (rules K6, K7 and
 * K11). It compares each disk before and after each step of the learner's process, so it needs no list of such acts.
 */
public final class CopiesCheck {

    private final Retention policy;
    private final long smallBytes;
    /** The learners whose disks are still small. */
    private final Set<Integer> small;
    private final IntFunction<@Nullable LearnerDisk> disks;
    private final ClusterChecker checker;
    private final Checks checks;
    /** What was sound on each disk at the last look. */
    private final Map<LearnerDisk, InstanceRanges> seen = new HashMap<>();
    /** By learner: the instance up to which an operator has let it drop the log. */
    private final Map<Integer, Long> released = new HashMap<>();
    /** The highest instance that any learner has dropped by the cluster's retention. */
    private long dropped;

    /** @param disks gives the disk of a learner; null if it has none */
    public CopiesCheck(Options options, IntFunction<@Nullable LearnerDisk> disks, ClusterChecker checker,
            Checks checks) {
        this.policy = options.cluster().keeping().retention();
        this.smallBytes = options.learnerFaults().history().smallBytes();
        this.small = new HashSet<>(options.learnerFaults().history().small());
        this.disks = disks;
        this.checker = checker;
        this.checks = checks;
    }

    /** Returns the instances that are sound in the store of a member other than one. */
    public InstanceRanges storedBeside(int learner) {
        return beside(learner, disk -> disk.table().sound());
    }

    InstanceRanges soundAt(int learner) {
        LearnerDisk disk = disks.apply(learner);
        return disk == null ? InstanceRanges.NONE : disk.sound();
    }

    private InstanceRanges beside(int learner, Function<LearnerDisk, InstanceRanges> part) {
        return checker.members().learnerNodes().stream().filter(member -> member.id() != learner)
                .map(member -> disks.apply(member.id())).filter(Objects::nonNull).map(part)
                .reduce(InstanceRanges.NONE, InstanceRanges::union);
    }

    /** Returns a learner's {@code paxos.learner.local-bytes-max}. */
    long localBytesMax(int learner) {
        return isSmall(learner) ? smallBytes : Long.MAX_VALUE;
    }

    public boolean isSmall(int learner) {
        return small.contains(learner);
    }

    /** A learner that is down gets a large disk, with the contents of its small one. */
    public void enlarge(int learner) {
        small.remove(learner);
    }

    long dropped() {
        return dropped;
    }

    /**
     * Retention moves a learner's first instance.
     *
     * @param last the last instance that the learner has delivered
     */
    void cut(Host host, long before, long first, long last) {
        if (isSmall(host.id())) {
            return;
        }
        checks.that(!policy.equals(Retention.ALL), "K3", "%s drops instances %d to %d of its %d without a limit", host,
                before, first - 1, last);
        dropped = Math.max(dropped, first - 1);
    }

    /** A learner has rightly skipped to a snapshot. Under limits, others cannot tell that from a cut. */
    void skipped(long snapshot) {
        dropped = policy.equals(Retention.ALL) ? dropped : Math.max(dropped, snapshot);
    }

    /** An operator lets a learner drop the log up to an instance. */
    void release(int learner, long through) {
        released.merge(learner, through, Math::max);
    }

    /** A fault has changed a disk. */
    public void struck(LearnerDisk disk) {
        seen.put(disk, disk.sound());
    }

    /** A learner's process has opened its disk, has made a step, or has ended. */
    public void acted(Host host, LearnerDisk disk) {
        InstanceRanges now = disk.sound();
        InstanceRanges before = seen.put(disk, now);
        if (before == null || before.equals(now) || !disk.table().logId().equals(checker.logId())
                || isSmall(host.id()) || !checker.memberLearners().contains(host.id())) {
            return;
        }
        InstanceRanges gone = before.minus(now).above(Math.max(dropped, released.getOrDefault(host.id(), 0L)));
        InstanceRanges lost = gone.isEmpty() ? gone : gone.minus(beside(host.id(), LearnerDisk::sound));
        checks.that(lost.isEmpty(), "K8", "%s deletes the last sound copy of the instances %s", host, lost);
    }

    /**
     * The leader lets a learner leave.
     *
     * @param vouched what the learners that stay have on their disks, or cannot know to be damaged
     * @param trimmed the instance up to which only learners have the log
     */
    void leaves(int learner, InstanceRanges vouched, long trimmed) {
        InstanceRanges lost = isSmall(learner) ? InstanceRanges.NONE
                : soundAt(learner).intersection(InstanceRanges.of(dropped + 1, trimmed)).minus(vouched);
        checks.that(lost.isEmpty(), "K7", "learner %d may leave with the last sound copy of %s", learner,
                lost.inWords());
    }
}
