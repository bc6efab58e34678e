package io.synod.simulation.cluster;

import io.synod.protocol.InstanceRanges;
import io.synod.simulation.node.LearnerStores;
import io.synod.simulation.world.ClusterListener;
import io.synod.simulation.world.EventQueue;
import io.synod.simulation.world.Host;
import io.synod.simulation.world.Trace;

/** After the heal, sees to the damage that no member can heal. All other damage is left to the product. */
final class LossOperator implements ClusterListener {

    private static final long LOOK_NANOS = 1_000_000_000L;

    private final EventQueue events;
    private final Cluster cluster;
    private final LearnerStores stores;
    private final Trace trace;

    LossOperator(EventQueue events, Cluster cluster, Trace trace) {
        this.events = events;
        this.cluster = cluster;
        this.stores = cluster.learnerStores();
        this.trace = trace;
    }

    @Override
    public void heal() {
        events.after(LOOK_NANOS, () -> {
            cluster.hosts().stream().filter(host -> Cluster.isLearner(host) && host.isUp() && !host.isHung())
                    .forEach(this::look);
            heal();
        });
    }

    private void look(Host host) {
        InstanceRanges lost = stores.lostAt(host.id());
        if (cluster.isMember(host) ? !lost.isEmpty() : !stores.isWhole(host.id())) {
            trace.record("the operator empties the damaged store of " + host);
            cluster.stop(host, 0);
            stores.wipe(host.id());
        }
    }
}
