package io.synod.node.learner;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
* What a learner keeps of the log, and who has yet to read it. A limit that is unlimited is null.
*
* @param firstTime the log's time at the first instance that is kept; null if that has none
* @param usedBytes the size of the store's files; null for a learner without a disk
 * @param freeBytes what is left on the disk; null for a learner without one
* @param consumers at most twenty: first those that retention is nearest to, then those with the most values before them
*/
public record LogSummary(long firstInstance, @Nullable String firstTime, @Nullable Long usedBytes,
        @Nullable Long freeBytes,
        @Nullable Long retentionBytes,
        @Nullable Long retentionInstances, @Nullable Long retentionAgeMillis, int consumerCount,
        List<Consumers.Described> consumers) {}
