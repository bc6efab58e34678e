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
 * @param checkpointDamageNanosMean between bits that flip in checkpoints
 * @param powerCutNanosMean between power cuts that wait for a change of a store that does more than to append
 * @param brokenStartShare how often, of 1, the power or the disk fails during a learner's start
 * @param history what else threatens the stored history
 */
public record LearnerFaultOptions(
        long fullNanosMean, long failureNanosMean, long otherLogNanosMean, double wrongShare,
        long checkpointDamageNanosMean, long powerCutNanosMean, double brokenStartShare, HistoryOptions history) {

    public static final LearnerFaultOptions NONE = new LearnerFaultOptions(0, 0, 0, 0, 0, 0, 0, HistoryOptions.NONE);

    private static final long SECOND = 1_000_000_000L;

    static LearnerFaultOptions draw(SeededRandom random, Mix mix, ClusterOptions cluster) {
        if (mix == Mix.FULL || cluster.learnerMemory()) {
            return NONE;
        }
        boolean often = mix == Mix.STORES;
        long full = nanosMean(random, often);
        long failure = nanosMean(random, often);
        // Acceptors would take the only learner's other log for the right one.
        long otherLog = cluster.layout().learners() == 1 || mix == Mix.HISTORY ? 0 : nanosMean(random, often);
        SeededRandom power = random.fork("power");
        return new LearnerFaultOptions(full, failure, otherLog, often || random.chance(0.2) ? 0.3 : 0,
                nanosMean(random, often), nanosMean(power, often || mix == Mix.HISTORY || mix == Mix.ERASURES),
                power.pick(0.0, 0.3), mix == Mix.HISTORY ? HistoryOptions.draw(random) : HistoryOptions.NONE);
    }

    private static long nanosMean(SeededRandom random, boolean often) {
        return often ? random.between(2 * SECOND, 10 * SECOND)
                : random.chance(0.15) ? random.between(5 * SECOND, 30 * SECOND) : 0;
    }
}
