package io.synod.learner;

import io.synod.protocol.LogId;

/**
 * The learner has delivered everything that was delivered anywhere before some reads began
 * ({@link Learner#askReadPoint}). An application that has applied the log up to this point can answer those reads
 * linearizably from its own state.
 *
 * @param question the number that these reads were given
 * @param logId the log
 * @param instance the last instance delivered; 0 for none
 */
public record ReadPoint(long question, LogId logId, long instance) implements LearnerOutput {}
