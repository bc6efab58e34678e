package io.synod.simulation.fault;

import io.synod.protocol.NodeType;
import io.synod.protocol.RoleType;
import io.synod.simulation.learner.Surroundings;
import io.synod.simulation.option.FaultOptions;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.Host;
import io.synod.simulation.world.Packet;
import io.synod.simulation.world.SimAddress;
import io.synod.simulation.world.VirtualNetwork;
import java.util.List;
import java.util.function.Predicate;

/** Injects faults at random moments and places until the heal. */
public final class Nemesis {

    /** What the nemesis may do to the cluster. */
    public interface Victim {

        List<Host> hosts();

        /** Crashes a host, and starts it again after a time. With {@code wipe} it loses its store too. */
        void crash(Host host, boolean wipe, long downNanos);

        /** Stops a host in good order, and starts it again after a time. */
        void stop(Host host, long downNanos);

        /** Takes a host down for good. */
        void remove(Host host);

        /** Whether the acceptor of this host may forget what it knew. */
        boolean mayForget(Host host);

        /** Lets a learner find a stored instance damaged, if that is allowed now. */
        void damage(Host learner);
    }

    private static final long SECOND = 1_000_000_000L;
    private static final double STOP_CHANCE = 0.2;

    private final Surroundings around;
    private final FaultOptions options;
    private final SeededRandom random;
    private final VirtualNetwork network;
    private final Victim victim;

    public Nemesis(Surroundings around, SeededRandom random, VirtualNetwork network, Victim victim) {
        this.around = around;
        this.options = around.options().faults();
        this.random = random;
        this.network = network;
        this.victim = victim;
    }

    /** Begins; called once. */
    public void start() {
        repeat(options.acceptorCrashNanosMean(), () -> crashOne(host -> host.type().hosts(RoleType.ACCEPTOR)));
        repeat(options.proposerCrashNanosMean(), () -> crashOne(host -> host.type() == NodeType.PROPOSER));
        repeat(
                options.otherCrashNanosMean(),
                () -> crashOne(host -> host.type() == NodeType.LEARNER || host.type() == NodeType.CLIENT));
        repeat(options.partitionNanosMean(), this::partition);
        repeat(options.clogNanosMean(), this::clog);
        repeat(options.pauseNanosMean(), this::pause);
        repeat(options.garbageNanosMean(), this::sendGarbage);
        repeat(options.moveNanosMean(), this::move);
        repeat(options.learnerDamageNanosMean(), this::damage);
        if (options.learnerGoneNanos() > 0) {
            around.events().after(options.learnerGoneNanos(), () -> victim.remove(random.oneOf(learners())));
        }
        if (options.slowNodes()) {
            for (Host host : victim.hosts()) {
                if (random.chance(0.3)) {
                    host.setSlownessNanos(random.logBetween(SECOND / 1_000, SECOND / 20));
                }
            }
        }
    }

    /** A commit begins: the host may crash during it. */
    public void committing(Host host, long nanos) {
        if (!around.faulty().isOver() && random.chance(options.crashInCommit())) {
            long start = host.starts();
            around.faulty().after(random.between(0, nanos), () -> {
                if (host.isUp() && host.starts() == start) {
                    crash(host);
                }
            });
        }
    }

    private void repeat(long nanosMean, Runnable fault) {
        if (nanosMean > 0) {
            around.faulty().after(random.exponential(nanosMean), () -> {
                fault.run();
                repeat(nanosMean, fault);
            });
        }
    }

    private void crashOne(Predicate<Host> among) {
        List<Host> candidates = victim.hosts().stream()
                .filter(among)
                .filter(host -> host.isUp() && !host.isHung())
                .toList();
        if (!candidates.isEmpty()) {
            crash(random.oneOf(candidates));
        }
    }

    private void crash(Host host) {
        boolean votes = host.type().hosts(RoleType.ACCEPTOR);
        boolean forgets = host.isForgetful();
        if (forgets && !victim.mayForget(host)) {
            return;
        }
        long downNanos = random.logBetween(SECOND / 1_000, options.restartNanosMax());
        if (random.chance(STOP_CHANCE)) {
            victim.stop(host, downNanos);
        } else {
            boolean keeps = votes ? !forgets : host.type() == NodeType.LEARNER;
            boolean wipe = keeps && random.chance(options.wipe()) && (!votes || victim.mayForget(host));
            victim.crash(host, wipe, downNanos);
        }
    }

    /** Cuts some links, one way or both: one host off, two halves apart, or here and there. */
    private void partition() {
        around.faults().partitions++;
        List<Host> hosts = victim.hosts();
        boolean[] side = new boolean[hosts.size()];
        int shape = random.between(0, 2);
        for (int i = 0; i < side.length; i++) {
            side[i] = shape == 1 && random.nextBoolean();
        }
        if (shape == 0) {
            side[random.between(0, side.length - 1)] = true;
        }
        boolean oneWay = random.chance(0.4);
        long untilNanos = around.events().nowNanos() + random.logBetween(SECOND / 10, 8 * SECOND);
        around.trace().record("partition of shape " + shape + (oneWay ? ", one way" : ""));
        for (int from = 0; from < side.length; from++) {
            for (int to = 0; to < side.length; to++) {
                boolean cut = shape == 2 ? random.chance(0.3) : side[from] && !side[to];
                if (cut && from != to) {
                    network.cut(from, to, untilNanos);
                    if (!oneWay) {
                        network.cut(to, from, untilNanos);
                    }
                }
            }
        }
    }

    private void clog() {
        around.faults().clogs++;
        Host from = random.oneOf(victim.hosts());
        Host to = random.oneOf(victim.hosts());
        around.trace().record("clog from " + from + " to " + to);
        long untilNanos = around.events().nowNanos() + random.logBetween(SECOND / 20, 20 * SECOND);
        network.clog(from.index(), to.index(), untilNanos);
    }

    private void pause() {
        around.faults().pauses++;
        Host host = random.oneOf(victim.hosts());
        around.trace().record("pause of " + host);
        host.pause(around.events().nowNanos() + random.logBetween(SECOND / 50, 5 * SECOND));
    }

    /** Lets a datagram arrive that no node sent. */
    private void sendGarbage() {
        around.faults().forged++;
        byte[] bytes = new byte[random.between(0, 200)];
        random.nextBytes(bytes);
        Host from = random.oneOf(victim.hosts());
        Host to = random.oneOf(victim.hosts());
        to.arrive(new Packet(new SimAddress(from.index(), 0), to.index(), bytes, false));
    }

    private void move() {
        Host host = random.oneOf(victim.hosts());
        if (host.type() == NodeType.CLIENT) {
            around.faults().moves++;
            host.move();
        }
    }

    private void damage() {
        List<Host> running = learners().stream().filter(Host::isUp).toList();
        if (!running.isEmpty()) {
            victim.damage(random.oneOf(running));
        }
    }

    private List<Host> learners() {
        return victim.hosts().stream().filter(Host::isLearner).toList();
    }
}
