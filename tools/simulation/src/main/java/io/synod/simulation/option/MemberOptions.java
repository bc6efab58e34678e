package io.synod.simulation.option;

import io.synod.protocol.Levels;
import io.synod.simulation.random.SeededRandom;

/**
 * What operators do to the cluster. Each operation is drawn on its own, and none waits for another.
 *
 * @param spares how many acceptors run beside the first members, to be added or to take a backup
 * @param spareLearners how many learners do; in a cluster of replicas those of the same nodes
 * @param changeNanosMean the mean time between two looks at whether something can be changed; 0 if nobody looks
 * @param distance how many instances after the one in which they are decided members take over
 * @param recoveryNanosMean the mean time between two losses of all acceptors' stores, after each of which another log
 *     continues from what learners or a backup have; 0 for never
 * @param upgradeNanos when nodes begin to be restarted with a new build; 0 for never
 * @param mistakeShare how often, of 1, an operator makes a mistake
 * @param formingLevel the protocol level that the first log is formed with
 * @param formerMembers whether members that a recovery leaves out may stay in the former log with their stores
 */
public record MemberOptions(int spares, int spareLearners, long changeNanosMean, int distance, long recoveryNanosMean,
        long upgradeNanos, double mistakeShare, int formingLevel, boolean formerMembers) {

    public static final MemberOptions NONE = new MemberOptions(0, 0, 0, 1);

    private static final long SECOND = 1_000_000_000L;
    private static final int ACCEPTORS_MAX = 5;

    /** The level at which a cluster begins whose upgrade needs an operator, like the upgrade to a future level. */
    private static final int FORMER_LEVEL = Levels.BARE_CHECKPOINTS;
    /** So many of the upgrades begin at that level. In the others, the leader raises the level (rule M27). */
    private static final double FORMER_LEVEL_SHARE = 0.5;

    /** With changes of members alone. */
    public MemberOptions(int spares, int spareLearners, long changeNanosMean, int distance) {
        this(spares, spareLearners, changeNanosMean, distance, 0, 0, 0, Levels.OWN.highest(), false);
    }

    static MemberOptions draw(SeededRandom random, Mix mix, ClusterOptions cluster) {
        boolean changes = isDrawn(random.fork("changes"), mix, Mix.MEMBERS, mix == Mix.RECOVERIES ? 0.5 : 0.3)
                || (mix == Mix.HISTORY && random.fork("changes").chance(0.6));
        // What learners keep in memory alone can be continued by no other log.
        boolean recovers = isDrawn(random.fork("recovers"), mix, Mix.RECOVERIES, 0.15) && !cluster.learnerMemory();
        boolean upgrades = isDrawn(random.fork("upgrades"), mix, Mix.OPERATIONS, 0.15);
        boolean hasSpares = changes || (recovers && random.fork("other hosts").nextBoolean());
        int spares = hasSpares ? random.between(1, Math.max(1, ACCEPTORS_MAX - cluster.layout().acceptors() + 1)) : 0;
        return new MemberOptions(spares,
                cluster.layout().replicas() || !hasSpares ? spares : random.fork("learners").between(0, 2),
                changes ? random.between(SECOND / 10, SECOND) : 0,
                cluster.inFlightMax() + random.pick(0, 1, 20),
                recovers ? random.between(2 * SECOND, mix == Mix.RECOVERIES ? 10 * SECOND : 30 * SECOND) : 0,
                upgrades ? random.between(SECOND, 15 * SECOND) : 0,
                random.pick(0.0, 0.2, 0.5),
                upgrades ? earlierLevel(random) : Levels.OWN.highest(),
                recovers && random.fork("former members").nextBoolean());
    }

    private static int earlierLevel(SeededRandom random) {
        return random.fork("last release").chance(FORMER_LEVEL_SHARE) ? FORMER_LEVEL
                : random.fork("earlier").pick(Levels.OLDEST, Levels.LINKS, Levels.BOUND, Levels.RETENTION);
    }

    /** Returns whether an upgrade waits for an operator to raise the level. Otherwise the leader raises it. */
    public boolean isRaisedByOperator() {
        return formingLevel == FORMER_LEVEL;
    }

    /** Returns the same for a cluster that is formed at a level, and stays there. */
    MemberOptions atLevel(int level) {
        return new MemberOptions(spares, spareLearners, changeNanosMean, distance, recoveryNanosMean, 0, mistakeShare,
                level, formerMembers);
    }

    /** An operation is in every run of its own mix, and in a share of the runs of those mixes that have everything. */
    private static boolean isDrawn(SeededRandom random, Mix mix, Mix own, double share) {
        return mix == own || mix == Mix.OPERATIONS
                || ((mix == Mix.BROAD || mix == Mix.RECOVERIES) && random.chance(share));
    }
}
