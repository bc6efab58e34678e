package io.synod.learner;

import io.synod.protocol.Bytes;

/**
 * The batch that was decided in an instance. While {@link ClientLearner#showDecided} is on, the learner inside a client
 * outputs this event for every instance, in order. {@link LogState} turns decided batches into delivered values.
 *
 * @param instance the instance
 * @param batch the decided batch
 */
public record Decided(long instance, Bytes batch) implements LearnerOutput {}
