package io.synod.learner;

import io.synod.protocol.LogId;

/**
 * The learner has found the instance at which it begins. It delivers nothing before this event.
 *
 * @param logId the log, or {@link LogId#UNKNOWN} if nobody has named it yet
 * @param first the first instance that it will deliver
 */
public record LearnerStarted(LogId logId, long first) implements LearnerOutput {}
