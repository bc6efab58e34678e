package io.synod.simulation.cluster;

import io.synod.learner.view.CatchUpProgress;
import io.synod.protocol.InstanceRanges;
import io.synod.simulation.learner.Backup;
import io.synod.simulation.learner.HostedLearner;
import io.synod.simulation.learner.Surroundings;
import io.synod.simulation.node.LearnerStores;
import io.synod.simulation.option.Mix;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.ClusterListener;
import io.synod.simulation.world.Host;

/**
 * Sees to what no member can heal, and leaves all other damage to the product. In the mix for history, this operator
 * fills a lost range from a backup or gives it up, and enlarges small disks. Elsewhere it empties a store that has a
 * lost range, after the heal.
 */
final class LossOperator implements ClusterListener {

    private static final long LOOK_NANOS = 1_000_000_000L;
    private static final double ENLARGES = 0.06;

    private final Cluster cluster;
    private final LearnerStores stores;
    private final Surroundings around;
    private final SeededRandom random;

    LossOperator(Cluster cluster, SeededRandom random) {
        this.cluster = cluster;
        this.stores = cluster.learnerStores();
        this.around = stores.surroundings();
        this.random = random;
    }

    @Override
    public void start() {
        around.events().after(LOOK_NANOS, () -> {
            around.http().running().stream()
                    .filter(service -> around.options().hasDisk(service.learner().id()) && !service.host().isHung())
                    .forEach(this::look);
            start();
        });
    }

    private void look(HostedLearner service) {
        Host host = service.host();
        boolean isHealed = around.faulty().isOver();
        if (!isHealed && around.copiesCheck().isSmall(host.id()) && random.chance(ENLARGES)) {
            restart(host, "enlarged disks");
            around.copiesCheck().enlarge(host.id());
        } else if (around.options().mix() == Mix.HISTORY && cluster.isMember(host)) {
            repair(service);
        } else if (isHealed
                && (cluster.isMember(host) ? !stores.lostAt(host.id()).isEmpty() : !stores.isWhole(host.id()))) {
            restart(host, "emptied stores");
            stores.wipe(host.id());
        }
    }

    private void repair(HostedLearner service) {
        int id = service.learner().id();
        InstanceRanges lost = stores.lostAt(id);
        CatchUpProgress progress = service.learner().progress();
        InstanceRanges awaited = InstanceRanges.of(progress.next(), progress.needsPeer() ? progress.next() : 0)
                .minus(around.copiesCheck().storedBeside(id));
        Backup backup = stores.backups().withAnyOf(lost.union(awaited));
        if (backup != null) {
            stores.backups().fill(service, backup);
        } else if (around.faulty().isOver() && !lost.above(stores.skips().skipThrough(id)).isEmpty()) {
            restart(service.host(), "ranges given up");
            stores.skips().giveUp(id, lost.last());
        }
    }

    private void restart(Host host, String why) {
        around.trace().record("the operator restarts " + host + " for " + why);
        around.faults().countHistory(why);
        cluster.stop(host, 0);
    }
}
