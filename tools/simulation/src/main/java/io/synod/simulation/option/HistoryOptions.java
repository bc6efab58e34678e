package io.synod.simulation.option;

import io.synod.simulation.random.SeededRandom;
import java.util.List;
import java.util.stream.Stream;

/**
 * What threatens the stored history in the mix {@link Mix#HISTORY}.
 *
 * @param damageNanosMean between two faults in the files of some learner; 0 for none
 * @param failedCallShare how often, of 1, a call between learners gets an error or a garbled answer
 * @param inMemory the learners that have no disk, while the others have one
 * @param small the learners that begin with a small disk
 * @param smallBytes how many bytes of the log a small disk holds
 * @param snapshotBytes after how many bytes a learner takes a snapshot
 */
public record HistoryOptions(long damageNanosMean, double failedCallShare, List<Integer> inMemory, List<Integer> small,
        long smallBytes, long snapshotBytes) {

    public static final HistoryOptions NONE =
            new HistoryOptions(0, 0, List.of(), List.of(), Long.MAX_VALUE, Long.MAX_VALUE);

    private static final long SECOND = 1_000_000_000L;

    /** Learner 0 always has a large disk. */
    static HistoryOptions draw(SeededRandom random) {
        return new HistoryOptions(random.logBetween(SECOND / 4, 3 * SECOND), random.pick(0.0, 0.1, 0.4),
                someLearners(random), someLearners(random), random.logBetween(8_000, 60_000),
                random.logBetween(2_000, 8_000));
    }

    private static List<Integer> someLearners(SeededRandom random) {
        double share = random.pick(0.0, 0.3, 0.7);
        return Stream.of(1, 2, 3, 4).filter(_ -> random.chance(share)).toList();
    }
}
