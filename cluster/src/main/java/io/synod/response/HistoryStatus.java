package io.synod.response;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a learner holds of the log, and how it checks and repairs that. Instances are named as in {@code 4-7,12}, and
 * counts begin at the learner's start.
 *
 * @param holding the lines of the learner's holding, from which copies are counted
 * @param holes the instances that the learner cannot read, also those that are given up
 * @param scrub null for a learner in memory
 * @param returning the holes that the learner is filling from its own damaged store
 */
public record HistoryStatus(List<String> holding, String holes, long healedInstances, long fetchedBytes,
        @Nullable ScrubStatus scrub, String returning) {

    /**
     * How far a learner's scrub is.
     *
     * @param passes how many passes have ended, also before the start
     * @param endedAt when the last pass ended, as in ISO 8601; null if none has
     * @param percent how many of its instances the present pass has read; null between two passes
     * @param found the instances that have been holes since an operator last asked for a pass, or since the start
     * @param damagedFiles how many damaged snapshots and checkpoints were found
     */
    public record ScrubStatus(long passes, @Nullable String endedAt, @Nullable Integer percent, long readBytes,
            String found, long damagedFiles) {}
}
