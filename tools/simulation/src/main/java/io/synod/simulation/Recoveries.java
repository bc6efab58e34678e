package io.synod.simulation;

import io.synod.client.Client;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.NodeType;
import io.synod.protocol.RoleType;
import io.synod.protocol.membership.Membership;
import io.synod.simulation.check.ClusterChecker;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.EventQueue;
import io.synod.simulation.world.FaultCounters;
import io.synod.simulation.world.Host;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Stops the cluster at random moments, and begins another log from what the learners have, as {@code synod recover} does where too many
 * acceptors are lost. Some clients run on, and are told by the others. Sometimes the log continues from one learner's backup
 * instead, which ends earlier.
 */
final class Recoveries {

    private static final long DOWN_NANOS_MAX = 3_000_000_000L;
    private static final double FROM_BACKUP = 0.3;

    private final EventQueue events;
    private final SeededRandom random;
    private final long nanosMean;
    private final Nemesis.Victim victim;
    private final List<HostedRoles> hostedRoles;
    private final ClusterLayout first;
    private final ClusterChecker checker;
    private final LearnerStores learnerStores;
    private final LongConsumer continueAfter;
    private final FaultCounters counts;
    private boolean resting;

    /**
     * @param nanosMean the mean time between two of them; 0 for never
     * @param hostedRoles the roles on each host, by its index
     * @param first the members of each log that begins
     * @param continueAfter lets the stores of acceptors go, and another log continue after an instance
     */
    Recoveries(EventQueue events, SeededRandom random, long nanosMean, Nemesis.Victim victim,
            List<HostedRoles> hostedRoles, ClusterLayout first, ClusterChecker checker, LearnerStores learnerStores,
            LongConsumer continueAfter, FaultCounters counts) {
        this.counts = counts;
        this.events = events;
        this.random = random;
        this.nanosMean = nanosMean;
        this.victim = victim;
        this.hostedRoles = hostedRoles;
        this.first = first;
        this.checker = checker;
        this.learnerStores = learnerStores;
        this.continueAfter = continueAfter;
    }

    void start() {
        if (nanosMean > 0) {
            events.after(1 + random.exponential(nanosMean), () -> {
                if (!resting) {
                    recover();
                    start();
                }
            });
        }
    }

    void rest() {
        resting = true;
    }

    /** Does nothing where no learner that runs, and will belong to the cluster, has any of the log, or the store of one is not well. */
    private void recover() {
        List<Host> learners = victim.hosts().stream()
                .filter(host -> host.isUp() && host.type() != NodeType.CLIENT && host.type().hosts(RoleType.LEARNER)
                        && first.learnerIds().contains(host.id()))
                .toList();
        if (!checker.isFormed() || !learnerStores.areAllWell() || held(learners) == 0) {
            return;
        }
        Host backedUp = learners.get(random.between(0, learners.size() - 1));
        boolean restores = random.chance(FROM_BACKUP) && learnerStores.held(backedUp.id()) > 0;
        for (Host host : victim.hosts()) {
            if (host.isUp() && (restores || !findsTheNext(host) || random.nextBoolean())) {
                victim.stop(host, random.between(1, DOWN_NANOS_MAX));
            }
        }
        counts.restores += restores ? 1 : 0;
        continueAfter.accept(restores ? learnerStores.keepOnlyBackupOf(backedUp.id()) : held(learners));
    }

    private long held(List<Host> learners) {
        return learners.stream().mapToLong(host -> learnerStores.held(host.id())).max().orElse(0);
    }

    /** Whether a host is a client that knows the present log, and somebody who will be of the next one. */
    private boolean findsTheNext(Host host) {
        Client client = hostedRoles.get(host.index()).client();
        Membership present = checker.log().decided().members().newest();
        return client != null && client.logId().equals(checker.logId())
                && (present == null
                        || present.acceptors().stream().anyMatch(it -> first.acceptorIds().contains(it.id())));
    }
}
