package io.synod.simulation.fault;

import io.synod.checkpoint.Checkpoint;
import io.synod.simulation.disk.LearnerDisk;
import io.synod.simulation.learner.Surroundings;
import io.synod.simulation.node.LearnerStores;
import io.synod.simulation.option.LearnerFaultOptions;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.Host;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;

/**
 * Lets learners' disks fill up or fail, their checkpoints get damaged, their power fail in the middle of a change, and
 * learners start on the store of another log, at random moments until the heal. An operator sees to a failed disk and
 * to a wrong store after a while.
 */
public final class StoreNemesis {

    private static final long SECOND = 1_000_000_000L;

    private final Surroundings around;
    private final SeededRandom random;
    private final Nemesis.Victim victim;

    private final LearnerStores stores;
    private final BitSet full = new BitSet();

    public StoreNemesis(Surroundings around, SeededRandom random, Nemesis.Victim victim, LearnerStores stores) {
        this.around = around;
        this.random = random;
        this.victim = victim;
        this.stores = stores;
    }

    /** Begins; called once. */
    public void start() {
        LearnerFaultOptions options = around.options().learnerFaults();
        repeat(options.fullNanosMean(), this::fill);
        repeat(options.failureNanosMean(), this::fail);
        repeat(options.otherLogNanosMean(), this::startElsewhere);
        repeat(options.checkpointDamageNanosMean(), this::damageCheckpoint);
        repeat(options.powerCutNanosMean(), this::cutPowerInChange);
    }

    /** Makes room on every disk, at the heal. */
    public void rest() {
        full.stream().forEach(learner -> stores.setFull(learner, false));
        full.clear();
    }

    private void repeat(long nanosMean, Consumer<Host> fault) {
        around.faulty().repeat(nanosMean, random, () -> {
            List<Host> running = running();
            if (!running.isEmpty()) {
                fault.accept(random.oneOf(running));
            }
        });
    }

    /** The hosts of learners that may be stopped without harm to an acceptor beside them. */
    private List<Host> running() {
        return victim.hosts().stream().filter(host -> host.isUp() && host.isLearner() && !host.isForgetful()).toList();
    }

    private void fill(Host host) {
        if (!full.get(host.id())) {
            around.trace().record("the disk of the learner of " + host + " is nearly full");
            around.faults().fullLearners++;
            full.set(host.id());
            stores.setFull(host.id(), true);
            around.events().after(random.logBetween(SECOND / 2, 15 * SECOND), () -> {
                full.clear(host.id());
                stores.setFull(host.id(), false);
            });
        }
    }

    private void fail(Host host) {
        if (stores.fail(host.id())) {
            around.trace().record("the store of the learner of " + host + " fails");
            around.faults().failedLearners++;
            restartLater(host, () -> {});
        }
    }

    private void cutPowerInChange(Host host) {
        LearnerDisk disk = stores.ownDisk(host.id());
        long life = host.starts();
        if (disk != null) {
            disk.beforeRareChange(nanos -> around.faulty().after(nanos / 2, () -> {
                if (host.isUp() && host.starts() == life) {
                    victim.crash(host, false, random.logBetween(SECOND / 100, SECOND));
                }
            }));
        }
    }

    private void damageCheckpoint(Host host) {
        Checkpoint damaged = stores.damageCheckpoint(host.id());
        if (damaged != null) {
            around.trace().record("a bit flips at " + host + " in the checkpoint " + damaged);
            around.faults().damagedLearners++;
        }
    }

    private void startElsewhere(Host host) {
        if (!stores.areAllWhole() || !around.checker().isFormedEverywhere()) {
            return;
        }
        around.trace().record(host + " is started on the learner's store of another log");
        around.faults().misledLearners++;
        victim.stop(host, random.logBetween(SECOND / 100, SECOND));
        stores.exchange(host.id());
        restartLater(host, () -> stores.giveBack(host.id()));
    }

    /** An operator comes after a while, unless the heal was first. */
    private void restartLater(Host host, Runnable whenDown) {
        around.faulty().after(random.between(SECOND, 8 * SECOND), () -> {
            if (host.isUp()) {
                victim.stop(host, random.logBetween(SECOND / 100, SECOND));
            }
            whenDown.run();
        });
    }
}
