package io.synod.simulation.option;

import io.synod.simulation.random.SeededRandom;

/**
 * What goes wrong with learners' stores, and with what learners give each other; a mean interval of 0 means never.
 *
 * @param fullNanosMean between disks of learners that are nearly full for a while
 * @param failureNanosMean between stores of learners that fail
 * @param otherLogNanosMean between learners that are started on the store of another log
 * @param wrongShare how often, of 1, a learner gives another a batch that was not decided, where acceptors show which
 *     was
 */
public record LearnerFaultOptions(
        long fullNanosMean, long failureNanosMean, long otherLogNanosMean, double wrongShare) {

    public static final LearnerFaultOptions NONE = new LearnerFaultOptions(0, 0, 0, 0);

    private static final long SECOND = 1_000_000_000L;

    static LearnerFaultOptions draw(SeededRandom random, Mix mix, ClusterOptions cluster) {
        if (mix == Mix.FULL || cluster.learnerMemory()) {
            return NONE;
        }
        boolean often = mix == Mix.STORES;
        long full = nanosMean(random, often);
        if (cluster.layout().learners() == 1) {
            // Nobody else has what it would lose, and acceptors would take it for right.
            return new LearnerFaultOptions(full, 0, 0, 0);
        }
        return new LearnerFaultOptions(full, nanosMean(random, often), nanosMean(random, often),
                often || random.chance(0.2) ? 0.3 : 0);
    }

    private static long nanosMean(SeededRandom random, boolean often) {
        return often ? random.between(2 * SECOND, 10 * SECOND)
                : random.chance(0.15) ? random.between(5 * SECOND, 30 * SECOND) : 0;
    }
}
