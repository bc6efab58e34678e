package io.synod.simulation.fault;

import io.synod.protocol.InstanceRanges;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.simulation.disk.FileFaults;
import io.synod.simulation.disk.LearnerDisk;
import io.synod.simulation.disk.StoredLog;
import io.synod.simulation.learner.Surroundings;
import io.synod.simulation.node.LearnerStores;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.ClusterListener;
import io.synod.simulation.world.Host;
import org.jspecify.annotations.Nullable;

/** Damages, removes and puts back the files of learners' stores, whether the learners run or not, and tells nobody. */
public final class HistoryNemesis implements ClusterListener {

    private static final long DOWN_NANOS_MAX = 3_000_000_000L;
    private static final int SNAPSHOTS_INSTANCES_MAX = 100;
    private static final double WHILE_DOWN = 0.25;
    private static final double AT_THE_END = 0.3;
    private static final double ALL_SNAPSHOTS = 0.2;
    private static final double COMES_BACK = 0.25;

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
        StoredLog table = disk.table();
        FileFaults files = disk.faults();
        long instance = random.chance(AT_THE_END) ? table.last() : random.between(table.first(), table.last());
        String where = "instance " + instance;
        switch (random.between(0, 11)) {
            case 0, 1 -> {
                files.flipRecord(instance);
                note("flipped bits", host, where);
            }
            case 2 -> note("flipped bits", host, files.flipInSegment(instance, random));
            case 3 -> note("stale sectors", host, files.makeStale(instance, random));
            case 4, 5, 6 -> note("removed files", host, files.remove(instance));
            case 7 -> note("damaged states", host, files.damageState(!host.isUp(), random));
            case 8 -> note("damaged identities", host, files.damageIdentity(random));
            default -> {
                Range hit = random.chance(ALL_SNAPSHOTS) ? new Range(1, table.last())
                        : new Range(Math.max(1, instance + 1 - random.logBetween(1, SNAPSHOTS_INSTANCES_MAX)),
                                instance);
                if (files.damageSnapshots(hit, random)) {
                    note("damaged snapshots", host, InstanceRanges.of(hit).inWords());
                }
            }
        }
        if (random.chance(COMES_BACK)) {
            files.save(random.between(table.first(), Math.max(table.first(), table.last())));
            note("files that came back", host, files.putBack(random));
        }
        around.copiesCheck().struck(disk);
    }

    /** @param where null if the fault has found nothing to hit */
    private void note(String fault, Host host, @Nullable String where) {
        if (where != null) {
            around.faults().countHistory(fault);
            around.faults().damagedLearners++;
            around.trace().record(host + " has " + fault + " at " + where);
        }
    }
}
