package io.synod.simulation.cluster;

import io.synod.proposer.HandOverEnded;
import io.synod.proposer.Proposer;
import io.synod.protocol.NodeType;
import io.synod.role.Output;
import io.synod.role.Role;
import io.synod.simulation.learner.Surroundings;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.ClusterListener;
import io.synod.simulation.world.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** An operator who moves the leader, and who stops nodes as a service stops: its roles leave first. */
final class HandOvers implements ClusterListener {

    private static final long SECOND = 1_000_000_000L;
    private static final long LOOK_NANOS = 2_000_000;
    /** As in a service, a node stops after this time even if its roles have not left. */
    private static final long LEAVE_NANOS_MAX = 2 * SECOND;
    private static final double RUN_SHARE = 0.5;
    private static final double LEADER_SHARE = 0.7;

    private final Surroundings around;
    private final SeededRandom random;
    private final Cluster cluster;
    private final List<Host> leaving = new ArrayList<>();

    HandOvers(Surroundings around, SeededRandom random, Cluster cluster) {
        this.around = around;
        this.random = random;
        this.cluster = cluster;
    }

    @Override
    public void start() {
        if (around.options().faultyNanos() > 0 && random.chance(RUN_SHARE)) {
            around.faulty().repeat(random.logBetween(SECOND / 4, 8 * SECOND), random, this::act);
        }
    }

    private void act() {
        List<Host> up = cluster.hosts().stream()
                .filter(host -> host.isUp() && !host.isHung() && host.type() != NodeType.CLIENT).toList();
        List<Host> leaders = up.stream().filter(cluster::leads).toList();
        if (!leaders.isEmpty() && random.chance(LEADER_SHARE)) {
            Host leader = random.oneOf(leaders);
            if (random.nextBoolean()) {
                List<Host> alike = cluster.hosts().stream().filter(host -> host.type() == leader.type()).toList();
                move(leader, random.oneOf(alike).id());
            } else {
                restart(leader);
            }
        } else if (!up.isEmpty()) {
            restart(random.oneOf(up));
        }
    }

    private void restart(Host host) {
        // The nemesis counts the acceptors that may forget, and an acceptor without a disk forgets when it stops.
        if (!host.isForgetful() && !leaving.contains(host)) {
            stop(host, random.nextBoolean() ? 0 : random.logBetween(LOOK_NANOS, SECOND),
                    random.logBetween(SECOND / 1_000, around.options().faults().restartNanosMax()));
        }
    }

    /** Asks a leader to hand over to a proposer. */
    void move(Host leader, int successorId) {
        around.trace().record(leader + " is asked to hand over to " + successorId);
        Proposer proposer = Objects.requireNonNull(cluster.rolesOf(leader).proposer());
        leader.execute((nowNanos, effects) -> {
            HandOverEnded ended = proposer.handOver(successorId, nowNanos);
            if (ended != null) {
                effects.output(ended);
            }
        });
    }

    /**
     * Lets the roles of a host leave, stops the host, and starts it again.
     *
     * @param shutdownNanos for how long the host still runs after its roles have left
     */
    void stop(Host host, long shutdownNanos, long downNanos) {
        around.trace().record(host + " leaves");
        leaving.add(host);
        List<Role> roles = cluster.rolesOf(host).all();
        long start = host.starts();
        long endNanos = around.events().nowNanos() + LEAVE_NANOS_MAX;
        host.execute((nowNanos, effects) -> {
            roles.forEach(role -> role.leave(nowNanos, effects));
            look(host, start, endNanos, shutdownNanos, downNanos);
        });
    }

    private void look(Host host, long start, long endNanos, long shutdownNanos, long downNanos) {
        whileLeaving(host, start, LOOK_NANOS, () -> {
            if (around.events().nowNanos() < endNanos
                    && !cluster.rolesOf(host).all().stream().allMatch(role -> role.hasLeft(host.localNanos()))) {
                look(host, start, endNanos, shutdownNanos, downNanos);
            } else {
                whileLeaving(host, start, shutdownNanos, () -> cluster.stop(host, downNanos));
            }
        });
    }

    private void whileLeaving(Host host, long start, long delayNanos, Runnable action) {
        around.events().after(delayNanos, () -> {
            if (host.isUp() && host.starts() == start) {
                action.run();
            }
        });
    }

    @Override
    public void hostDown(Host host) {
        leaving.remove(host);
    }

    @Override
    public void output(Host host, Output output) {
        if (output instanceof HandOverEnded ended && ended.result() == HandOverEnded.Result.LEADS
                && ended.proposerId() != host.id()) {
            around.faults().handOvers++;
        }
    }

    @Override
    public void heal() {
        List.copyOf(leaving).forEach(host -> cluster.stop(host, 0));
    }
}
