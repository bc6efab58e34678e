package io.synod.simulation.cluster;

import io.synod.acceptor.PurgeDue;
import io.synod.node.acceptor.Purges;
import io.synod.role.Output;
import io.synod.simulation.learner.Surroundings;
import io.synod.simulation.node.AcceptorDisk;
import io.synod.simulation.node.AcceptorStores;
import io.synod.simulation.process.HostLoop;
import io.synod.simulation.process.Life;
import io.synod.simulation.process.SimulatedScheduler;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.ClusterListener;
import io.synod.simulation.world.Host;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Runs the product's {@link Purges} at each acceptor (rule E5). A purge takes time, and may fail or meet a crash. */
final class AcceptorPurges implements ClusterListener {

    private record Running(Life life, Purges purges) {}

    private static final long PURGE_NANOS_MIN = 1_000_000;
    private static final long PURGE_NANOS_MAX = 2_000_000_000;
    private static final long STEP_NANOS_MIN = 10_000;
    private static final long STEP_NANOS_MAX = 5_000_000;
    private static final double FAILS = 0.1;

    private final Surroundings around;
    private final SeededRandom random;
    private final Cluster cluster;
    private final AcceptorStores stores;
    /** An acceptor that has asked for a purge, and what carries out the purges of its life. */
    private final Map<Host, Running> running = new HashMap<>();

    AcceptorPurges(Surroundings around, SeededRandom random, Cluster cluster, AcceptorStores stores) {
        this.around = around;
        this.random = random;
        this.cluster = cluster;
        this.stores = stores;
    }

    @Override
    public void output(Host host, Output output) {
        if (output instanceof PurgeDue) {
            running.compute(host, (_, last) -> last != null && last.life().isOn() ? last : start(host)).purges()
                    .accept(output);
        }
    }

    private Running start(Host host) {
        Life life = new Life(around.events(), host);
        SeededRandom own = random.fork(host + " life " + host.starts());
        SimulatedScheduler scheduler = new SimulatedScheduler(around.events(), life, own, around.trace());
        AcceptorDisk disk = stores.storeOf(host.id());
        Purges.Store store = () -> {
            scheduler.block(random.logBetween(PURGE_NANOS_MIN, PURGE_NANOS_MAX));
            boolean fails = !around.faulty().isOver() && random.chance(FAILS);
            disk.purge(() -> {
                scheduler.block(own.logBetween(STEP_NANOS_MIN, STEP_NANOS_MAX));
                if (fails && own.chance(0.3)) {
                    throw new IOException("a simulated purge fails");
                }
            });
        };
        return new Running(life, new Purges(Objects.requireNonNull(cluster.rolesOf(host).acceptor()), store,
                new HostLoop(around.events(), life, scheduler, () -> {}), scheduler));
    }
}
