package io.synod.simulation.option;

import io.synod.simulation.random.SeededRandom;

/**
 * What the clients' users do.
 *
 * @param pattern when values are submitted
 * @param intervalNanosMean the mean time between a client's submissions, or bursts of them
 * @param burstMax how many values a burst has at most
 * @param valueBytesMax values are up to this large, in bytes; small ones are as likely as large ones
 * @param deadlineNanos how long a user waits for an outcome
 * @param idleNanos after how long without a value a client leaves
 * @param keyedShare how often, of 1, a user submits a value with an idempotency key instead, new or again
 * @param readNanosMean the mean time between linearizable reads; 0 if there are none
 * @param streams how many streams users write; 0 if they use no streams, appends, filtered reads or consumers
 * @param erasureNanosMean the mean time between two erasures; 0 if there are none
 */
public record WorkloadOptions(
        Pattern pattern, long intervalNanosMean, int burstMax, int valueBytesMax, long deadlineNanos,
        long idleNanos, double keyedShare, long readNanosMean, int streams, long erasureNanosMean) {

    /** When values are submitted. */
    public enum Pattern {
        /** One at a time, at random. */
        STEADY,
        /** Many at once, then silence. */
        BURSTS,
        /** The next as soon as one is done. */
        CLOSED_LOOP
    }

    /** The fewest bytes of a value: it begins with a number that no other value has. */
    public static final int VALUE_BYTES_MIN = 16;

    private static final int TABLE_SMALL_MAX = 64;

    static WorkloadOptions draw(SeededRandom random, Mix mix, ClusterOptions cluster) {
        Pattern pattern = random.pick(Pattern.values());
        boolean few = mix == Mix.CRASHES || mix == Mix.FORMING;
        return new WorkloadOptions(
                pattern,
                switch (mix) {
                    case DUELS, LEFTOVERS, REJOINS -> random.logBetween(5_000_000, 50_000_000);
                    case ERASURES, HISTORY, SNAPSHOTS -> random.logBetween(50_000_000, 300_000_000);
                    case SESSIONS, STREAMS -> random.logBetween(20_000_000, 200_000_000);
                    default -> random.logBetween(few ? 150_000_000 : 40_000_000, 2_000_000_000)
                            * (pattern == Pattern.BURSTS ? 8 : 1);
                },
                (int) random.logBetween(4, mix == Mix.HISTORY ? 8 : 200),
                random.chance(0.7) || mix == Mix.HISTORY ? 200 : cluster.valueBytesMax(),
                random.between(5, 60) * 1_000_000_000L,
                random.chance(0.5) ? Long.MAX_VALUE : random.logBetween(20_000_000, 5_000_000_000L),
                random.chance(0.4) ? random.pick(0.1, 0.5, 0.9) : 0,
                mix == Mix.HISTORY ? 0 : readNanosMean(random.fork("reads"), mix),
                usesStreams(random.fork("uses streams"), mix) ? streams(random.fork("streams"), cluster) : 0,
                !mix.hasErasures() ? 0
                        : random.fork("erasures").logBetween(300_000_000, 4_000_000_000L)
                                * (mix == Mix.SNAPSHOTS ? 10 : 1));
    }

    /** Returns this load with so few values that erasures mostly hit the streams of other applications. */
    WorkloadOptions light() {
        return new WorkloadOptions(Pattern.STEADY, 8 * intervalNanosMean, burstMax, VALUE_BYTES_MIN, deadlineNanos,
                idleNanos, keyedShare, 0, streams, erasureNanosMean);
    }

    private static boolean usesStreams(SeededRandom random, Mix mix) {
        return mix.isAboutStreams()
                || (mix == Mix.BROAD || mix == Mix.OPERATIONS || mix == Mix.TIGHT) && random.chance(0.6);
    }

    /** Learners remember as many streams as keys, so in about half of the runs they forget streams all the time. */
    private static int streams(SeededRandom random, ClusterOptions cluster) {
        return Math.min(cluster.sessionLimits().keysMax(), TABLE_SMALL_MAX) * random.between(2, 4);
    }

    private static long readNanosMean(SeededRandom random, Mix mix) {
        return random.chance(0.5) || mix == Mix.OPERATIONS ? random.logBetween(2_000_000, 2_000_000_000) : 0;
    }
}
