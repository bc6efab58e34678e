package io.synod.simulation;

import io.synod.protocol.ClusterLayout;
import io.synod.protocol.NodeType;
import io.synod.protocol.RoleType;
import io.synod.simulation.check.ClusterChecker;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.EventQueue;
import io.synod.simulation.world.FaultCounters;
import io.synod.simulation.world.Host;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Stops the cluster at random moments, and begins another log from what the learners have, as {@code synod recover}
 * does where too many acceptors are lost. Sometimes the log continues from one learner's backup instead, which ends
 * earlier. Some proposers and clients survive, and must find the new log by themselves. Some survivors hang until that
 * log has decided values.
 */
final class Recoveries {

    private static final long DOWN_NANOS_MAX = 3_000_000_000L;
    private static final long HANG_NANOS_MAX = 3 * DOWN_NANOS_MAX;
    private static final double FROM_BACKUP = 0.3;

    private final EventQueue events;
    private final SeededRandom random;
    private final long nanosMean;
    private final Nemesis.Victim victim;
    private final ClusterLayout first;
    private final ClusterChecker checker;
    private final LearnerStores learnerStores;
    private final LongConsumer continueAfter;
    private final FaultCounters counts;
    private boolean resting;

    /**
     * @param nanosMean the mean time between two of them; 0 for never
     * @param first the members of each log that begins
     * @param continueAfter lets the stores of acceptors go, and another log continue after an instance
     */
    Recoveries(EventQueue events, SeededRandom random, long nanosMean, Nemesis.Victim victim,
            ClusterLayout first, ClusterChecker checker, LearnerStores learnerStores,
            LongConsumer continueAfter, FaultCounters counts) {
        this.counts = counts;
        this.events = events;
        this.random = random;
        this.nanosMean = nanosMean;
        this.victim = victim;
        this.first = first;
        this.checker = checker;
        this.learnerStores = learnerStores;
        this.continueAfter = continueAfter;
    }

    void start() {
        if (nanosMean > 0) {
            events.after(1 + random.exponential(nanosMean), () -> {
                if (!resting) {
                    recoverIfPossible();
                    start();
                }
            });
        }
    }

    void rest() {
        resting = true;
    }

    /**
     * Does nothing where no learner that runs, and will belong to the cluster, has any of the log, or the store of one
     * is not well.
     */
    private void recoverIfPossible() {
        List<Host> learners = learners();
        if (!checker.isFormed() || !learnerStores.areAllWell() || held(learners) == 0) {
            return;
        }
        Host backedUp = learners.get(random.between(0, learners.size() - 1));
        boolean restores = random.chance(FROM_BACKUP) && learnerStores.held(backedUp.id()) > 0;
        List<Host> survivors = victim.hosts().stream()
                .filter(host -> host.isUp() && maySurvive(host) && random.nextBoolean()).toList();
        for (Host survivor : survivors) {
            if (random.nextBoolean()) {
                survivor.pause(events.nowNanos() + random.between(1, HANG_NANOS_MAX));
            }
        }
        recover(survivors::contains, restores ? backedUp : null);
    }

    /** @param backedUp the learner from whose backup the log continues; null if it continues from all learners */
    void recover(Predicate<Host> survives, @Nullable Host backedUp) {
        List<Host> learners = learners();
        for (Host host : victim.hosts()) {
            if (host.isUp() && !survives.test(host)) {
                victim.stop(host, random.between(1, DOWN_NANOS_MAX));
            }
        }
        counts.restores += backedUp == null ? 0 : 1;
        continueAfter.accept(backedUp == null ? held(learners) : learnerStores.keepOnlyBackupOf(backedUp.id()));
    }

    private List<Host> learners() {
        return victim.hosts().stream()
                .filter(host -> host.isUp() && host.type() != NodeType.CLIENT && host.type().hosts(RoleType.LEARNER)
                        && first.learnerIds().contains(host.id()))
                .toList();
    }

    private long held(List<Host> learners) {
        return learners.stream().mapToLong(host -> learnerStores.held(host.id())).max().orElse(0);
    }

    /** A survivor has no store. A client must know an acceptor of the next log, since nobody else addresses it. */
    private boolean maySurvive(Host host) {
        return host.type() == NodeType.PROPOSER || host.type() == NodeType.CLIENT
                && host.node().memberships().newest().acceptors().stream()
                        .anyMatch(acceptor -> first.acceptorIds().contains(acceptor.id()));
    }
}
