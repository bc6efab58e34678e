package io.synod.simulation.fault;

import io.synod.checkpoint.Checkpoint;
import io.synod.protocol.NodeType;
import io.synod.protocol.RoleType;
import io.synod.simulation.check.ClusterChecker;
import io.synod.simulation.node.LearnerStores;
import io.synod.simulation.option.LearnerFaultOptions;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.EventQueue;
import io.synod.simulation.world.FaultCounters;
import io.synod.simulation.world.Host;
import io.synod.simulation.world.Trace;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;

/**
 * Lets learners' disks fill up, their checkpoints get damaged, their stores fail, and learners start on the store of
 * another log, at random moments until it is stopped. An operator sees to the last two after a while.
 */
public final class StoreNemesis {

    private static final long SECOND = 1_000_000_000L;

    private final EventQueue events;
    private final LearnerFaultOptions options;
    private final SeededRandom random;
    private final FaultCounters counts;
    private final Trace trace;
    private final Nemesis.Victim victim;

    private final LearnerStores stores;
    private final ClusterChecker checker;
    private final BitSet full = new BitSet();
    private boolean resting;

    public StoreNemesis(EventQueue events, LearnerFaultOptions options, SeededRandom random, FaultCounters counts,
            Trace trace,
            Nemesis.Victim victim, LearnerStores stores, ClusterChecker checker) {
        this.events = events;
        this.options = options;
        this.random = random;
        this.counts = counts;
        this.trace = trace;
        this.victim = victim;
        this.stores = stores;
        this.checker = checker;
    }

    /** Begins; called once. */
    public void start() {
        repeat(options.fullNanosMean(), this::fill);
        repeat(options.failureNanosMean(), this::fail);
        repeat(options.otherLogNanosMean(), this::startElsewhere);
        repeat(options.checkpointDamageNanosMean(), this::damageCheckpoint);
    }

    /** Stops all faults: there is room on every disk. */
    public void rest() {
        resting = true;
        full.stream().forEach(learner -> stores.setFull(learner, false));
        full.clear();
    }

    private void repeat(long nanosMean, Consumer<Host> fault) {
        if (nanosMean > 0) {
            events.after(1 + random.exponential(nanosMean), () -> {
                List<Host> running = running();
                if (!resting && !running.isEmpty()) {
                    fault.accept(running.get(random.between(0, running.size() - 1)));
                }
                if (!resting) {
                    repeat(nanosMean, fault);
                }
            });
        }
    }

    /** The hosts of learners that may be stopped without harm to an acceptor beside them. */
    private List<Host> running() {
        List<Host> running = new ArrayList<>();
        for (Host host : victim.hosts()) {
            boolean forgets = host.type().hosts(RoleType.ACCEPTOR) && host.disk().isMemory();
            if (host.isUp() && host.type() != NodeType.CLIENT && host.type().hosts(RoleType.LEARNER) && !forgets) {
                running.add(host);
            }
        }
        return running;
    }

    private void fill(Host host) {
        if (!full.get(host.id())) {
            trace.record("the disk of the learner of " + host + " is nearly full");
            counts.fullLearners++;
            full.set(host.id());
            stores.setFull(host.id(), true);
            events.after(random.logBetween(SECOND / 2, 15 * SECOND), () -> {
                full.clear(host.id());
                stores.setFull(host.id(), false);
            });
        }
    }

    private void fail(Host host) {
        if (stores.fail(host.id())) {
            trace.record("the store of the learner of " + host + " fails");
            counts.failedLearners++;
            restartLater(host, () -> {});
        }
    }

    private void damageCheckpoint(Host host) {
        Checkpoint damaged = stores.damageCheckpoint(host.id());
        if (damaged != null) {
            trace.record("a bit flips at " + host + " in the checkpoint " + damaged);
            counts.damagedLearners++;
        }
    }

    private void startElsewhere(Host host) {
        if (!stores.areAllWhole() || !checker.isFormedEverywhere()) {
            return;
        }
        trace.record(host + " is started on the learner's store of another log");
        counts.misledLearners++;
        victim.stop(host, random.logBetween(SECOND / 100, SECOND));
        stores.exchange(host.id());
        restartLater(host, () -> stores.giveBack(host.id()));
    }

    /** An operator comes after a while, unless the heal was first. */
    private void restartLater(Host host, Runnable whenDown) {
        events.after(random.between(SECOND, 8 * SECOND), () -> {
            if (!resting) {
                if (host.isUp()) {
                    victim.stop(host, random.logBetween(SECOND / 100, SECOND));
                }
                whenDown.run();
            }
        });
    }
}
