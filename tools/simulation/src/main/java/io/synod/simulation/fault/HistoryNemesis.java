package io.synod.simulation.fault;

import io.synod.protocol.InstanceRanges;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.simulation.disk.LearnerDisk;
import io.synod.simulation.disk.LogFiles;
import io.synod.simulation.learner.Surroundings;
import io.synod.simulation.node.LearnerStores;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.ClusterListener;
import io.synod.simulation.world.Host;

/** Flips bits in the stores of learners and removes their files, whether the learners run or not, and tells nobody. */
public final class HistoryNemesis implements ClusterListener {

    private static final long DOWN_NANOS_MAX = 3_000_000_000L;
    private static final int FILE_INSTANCES_MAX = 100;
    private static final double WHILE_DOWN = 0.25;
    private static final double AT_THE_END = 0.3;
    private static final double ALL_SNAPSHOTS = 0.2;

    private final Nemesis.Victim victim;
    private final LearnerStores stores;
    private final Surroundings around;
    private final SeededRandom random;

    public HistoryNemesis(Nemesis.Victim victim, LearnerStores stores, SeededRandom random) {
        this.victim = victim;
        this.stores = stores;
        this.around = stores.surroundings();
        this.random = random;
    }

    @Override
    public void start() {
        around.faulty().repeat(around.options().learnerFaults().history().damageNanosMean(), random,
                () -> strike(random.oneOf(victim.hosts().stream().filter(Host::isLearner).toList())));
    }

    private void strike(Host host) {
        if (host.isUp() && random.chance(WHILE_DOWN)) {
            victim.stop(host, random.between(1, DOWN_NANOS_MAX));
        }
        LearnerDisk disk = stores.ownDisk(host.id());
        if (disk == null || disk.table().last() < disk.table().first()) {
            return;
        }
        LogFiles table = disk.table();
        long last = random.chance(AT_THE_END) ? table.last() : random.between(table.first(), table.last());
        Range file = new Range(Math.max(table.first(), last + 1 - random.logBetween(1, FILE_INSTANCES_MAX)), last);
        switch (random.between(0, 2)) {
            case 0 -> {
                disk.damage(file.first());
                note("flipped bits", host, new Range(file.first(), file.first()));
            }
            case 1 -> {
                disk.remove(file);
                note("removed files", host, file);
            }
            default -> {
                Range hit = random.chance(ALL_SNAPSHOTS) ? new Range(1, table.last()) : file;
                if (disk.damageSnapshots(hit)) {
                    note("damaged snapshots", host, hit);
                }
            }
        }
        around.copiesCheck().struck(disk);
    }

    private void note(String fault, Host host, Range instances) {
        around.faults().countHistory(fault);
        around.faults().damagedLearners++;
        around.trace().record(host + " has " + fault + " at " + InstanceRanges.of(instances).inWords());
    }
}
