package io.synod.simulation;

import io.synod.acceptor.Acceptor;
import io.synod.acceptor.PurgeDue;
import io.synod.role.Output;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.ClusterListener;
import io.synod.simulation.world.EventQueue;
import io.synod.simulation.world.Host;
import java.util.Objects;

/** Carries out the purges that acceptors ask for (rule E5). A purge takes time, and may fail or meet a crash. */
final class AcceptorPurges implements ClusterListener {

    private static final long PURGE_NANOS_MIN = 1_000_000;
    private static final long PURGE_NANOS_MAX = 2_000_000_000;
    private static final double FAILS = 0.1;

    private final EventQueue events;
    private final SeededRandom random;
    private final Cluster cluster;
    private final AcceptorStores stores;
    private boolean isHealed;

    AcceptorPurges(EventQueue events, SeededRandom random, Cluster cluster, AcceptorStores stores) {
        this.events = events;
        this.random = random;
        this.cluster = cluster;
        this.stores = stores;
    }

    @Override
    public void heal() {
        isHealed = true;
    }

    @Override
    public void output(Host host, Output output) {
        if (output instanceof PurgeDue(long trimPoint)) {
            Acceptor acceptor = Objects.requireNonNull(cluster.rolesOf(host).acceptor());
            long life = host.starts();
            events.after(random.logBetween(PURGE_NANOS_MIN, PURGE_NANOS_MAX), () -> {
                if (host.isUp() && host.starts() == life) {
                    purge(host, acceptor, trimPoint);
                }
            });
        }
    }

    private void purge(Host host, Acceptor acceptor, long trimPoint) {
        if (!isHealed && random.chance(FAILS)) {
            host.execute((_, _) -> acceptor.purgeFailed());
        } else {
            stores.purge(host.id(), trimPoint);
            host.execute((_, _) -> acceptor.purged(trimPoint));
        }
    }
}
