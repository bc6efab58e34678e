package io.synod.simulation.option;

import io.synod.simulation.random.SeededRandom;
import java.util.EnumSet;
import java.util.Set;

/**
 * What applications with replicated objects do.
 *
 * @param registerPrograms how many programs replicate a register; 0 for none
 * @param lockPrograms how many programs contend for locks; 0 for none
 * @param processNanosMean for how long a program's process runs on average
 * @param closeShare how often, of 1, a process ends in good order and leaves a snapshot, instead of being killed
 * @param callNanosMean the mean pause between a caller's calls
 * @param secondVersionNanos from when on new processes have the register's second version; 0 for never
 * @param outageNanosMean the mean time between outages, in which the log may lose its time; 0 for no outages
 */
public record ApplicationOptions(int registerPrograms, int lockPrograms, long processNanosMean, double closeShare,
        long callNanosMean, long secondVersionNanos, long outageNanosMean) {

    public static final ApplicationOptions NONE = new ApplicationOptions(0, 0, 0, 0, 0, 0, 0);

    private static final long SECOND = 1_000_000_000L;

    private static final Set<Mix> MIXES = EnumSet.of(Mix.BROAD, Mix.ERASURES, Mix.OPERATIONS, Mix.RECOVERIES);

    /** So many runs of these mixes have applications. */
    private static final double SHARE = 0.3;

    static ApplicationOptions draw(SeededRandom random, Mix mix) {
        if (!MIXES.contains(mix) || !random.chance(SHARE)) {
            return NONE;
        }
        return new ApplicationOptions(random.between(1, 3), random.between(2, 3),
                random.logBetween(SECOND, 15 * SECOND), random.pick(0.0, 0.3, 0.8),
                random.logBetween(SECOND / 5, 2 * SECOND),
                random.nextBoolean() ? random.between(SECOND, 20 * SECOND) : 0,
                random.chance(0.4) ? random.between(2 * SECOND, 6 * SECOND) : 0);
    }
}
