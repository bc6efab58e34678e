package io.synod.learner;

import io.synod.protocol.LogId;

/**
 * Says that a group of reads may now be answered ({@link Learner#askReadPoint}). The learner has delivered everything
 * that was delivered anywhere before those reads began. An application that has applied the log up to this point can
 * answer the reads linearizably from its own state.
 *
 * @param question the number that {@link Learner#askReadPoint} returned for these reads
 * @param logId the log
 * @param instance the last instance delivered; 0 for none
 */
public record ReadPoint(long question, LogId logId, long instance) implements LearnerOutput {}
