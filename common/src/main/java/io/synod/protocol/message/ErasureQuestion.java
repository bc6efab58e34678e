package io.synod.protocol.message;

import io.synod.protocol.LogId;

/**
 * Configured learner to another, from protocol level 4 on: how far have you finished the log's erasures (rule E5)? The
 * learner repeats the question until an {@link ErasureAnswer} covers its last erasure.
 */
public record ErasureQuestion(LogId logId) implements LearnerMessage {}
