package io.synod.response;

/** How near retention is to the log that an application needs after its newest checkpoint. */
public record CheckpointRisk(
        @JsonDoc("Empty for a checkpoint without a name") String name,
        @JsonDoc("The last instance that the checkpoint includes") long instance,
        @JsonDoc("Whether the cluster keeps the log after the checkpoint") boolean retained,
        @JsonDoc(value = "The share of this learner's retention that the log after the checkpoint takes. At 1 it is"
                + " dropped", keywords = "'minimum':0,'maximum':1") double retentionUsed) {}
