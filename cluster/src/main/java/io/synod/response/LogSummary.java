package io.synod.response;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a learner keeps of the log, and who has yet to read it. A limit that is unlimited is null. */
public record LogSummary(
        long firstInstance,
        @JsonDoc(value = "The log's time at the first instance that is kept",
                keywords = "'format':'date-time'", optional = true) @Nullable String firstTime,
        @JsonDoc(value = "The size of the store's files; null for a learner without a disk",
                optional = true) @Nullable Long usedBytes,
        @JsonDoc(value = "What is left on the disk; null for a learner without one",
                optional = true) @Nullable Long freeBytes,
        @JsonDoc(value = "Null or 2^63-1 if unlimited", optional = true) @Nullable Long retentionBytes,
        @JsonDoc(value = "Null or 2^63-1 if unlimited", optional = true) @Nullable Long retentionInstances,
        @JsonDoc(value = "Null or 2^63-1 if unlimited", optional = true) @Nullable Long retentionAgeMillis,
        @JsonDoc(value = "The bytes that count toward retentionBytes; null for a learner without a disk",
                optional = true) @Nullable Long retainedBytes,
        @JsonDoc(value = "The limits of the cluster, as in age=7d,bytes=2GB,instances=unlimited; null below protocol"
                + " level 5", optional = true) @Nullable String clusterRetention,
        @JsonDoc(value = "The limits of this learner's configuration that do not apply; null for none",
                optional = true) @Nullable String overruledRetention,
        int consumerCount,
        @JsonDoc(value = "First those that need attention, then those that retention is nearest to, then those that"
                + " are furthest behind",
                keywords = "'maxItems':20") List<ConsumerStatus> consumers,
        @JsonDoc(value = "The oldest among the newest checkpoints of applications; null if there is none",
                optional = true) @Nullable CheckpointRisk oldestCheckpoint) {

    /** Returns this summary with another account of its consumers. */
    public LogSummary with(List<ConsumerStatus> shown) {
        return new LogSummary(firstInstance, firstTime, usedBytes, freeBytes, retentionBytes, retentionInstances,
                retentionAgeMillis, retainedBytes, clusterRetention, overruledRetention, consumerCount, shown,
                oldestCheckpoint);
    }
}
