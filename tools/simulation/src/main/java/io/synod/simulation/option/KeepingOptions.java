package io.synod.simulation.option;

import io.synod.retention.Retention;
import io.synod.simulation.random.SeededRandom;

/**
 * How much learners keep.
 *
 * @param retention how much of the log a learner keeps on its disk
 * @param memoryInstances how many of the newest instances a learner with a disk keeps in memory
 * @param checkpointsKept how many checkpoints of each name it keeps
 * @param uploadNanosMean the mean time between two uploads of checkpoints that no running object makes; 0 for none
 */
public record KeepingOptions(Retention retention, long memoryInstances, int checkpointsKept, long uploadNanosMean) {

    /** Learners keep the whole log. */
    public static final KeepingOptions ALL =
            new KeepingOptions(new Retention(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE), 1 << 18, 3, 0);

    static KeepingOptions draw(SeededRandom random, Mix mix) {
        return switch (mix) {
            case SNAPSHOTS -> drawLittle(random);
            case HISTORY -> drawMuch(random);
            default -> drawAny(random);
        };
    }

    private static KeepingOptions drawMuch(SeededRandom random) {
        long instances = random.chance(0.8) ? Long.MAX_VALUE : random.logBetween(200, 600);
        return new KeepingOptions(new Retention(instances, Long.MAX_VALUE, Long.MAX_VALUE), random.logBetween(2, 32), 2,
                random.chance(0.3) ? random.logBetween(1_000_000_000L, 10_000_000_000L) : 0);
    }

    /** Learners keep a few snapshots' worth of the log, and many objects need it. */
    private static KeepingOptions drawLittle(SeededRandom random) {
        return new KeepingOptions(new Retention(random.logBetween(10, 100), Long.MAX_VALUE, Long.MAX_VALUE),
                random.logBetween(2, 8), random.pick(2, 3), random.logBetween(300_000_000L, 3_000_000_000L));
    }

    private static KeepingOptions drawAny(SeededRandom random) {
        Retention retention = new Retention(
                random.chance(0.7) ? random.logBetween(10, 1_000) : Long.MAX_VALUE,
                random.chance(0.2) ? random.logBetween(10_000, 2_000_000) : Long.MAX_VALUE,
                random.chance(0.2) ? random.logBetween(1_000, 20_000) : Long.MAX_VALUE);
        return new KeepingOptions(retention, random.logBetween(2, 64), random.pick(1, 2, 3),
                random.chance(0.7) ? random.logBetween(300_000_000L, 10_000_000_000L) : 0);
    }
}
