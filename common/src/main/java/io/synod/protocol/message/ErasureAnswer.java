package io.synod.protocol.message;

import io.synod.protocol.LogId;

/**
 * Configured learner to another: the answer to an {@link ErasureQuestion}.
 *
 * @param through the sender has finished all erasures up to this instance; 0 if it has finished none
 */
public record ErasureAnswer(LogId logId, long through) implements LearnerMessage {}
