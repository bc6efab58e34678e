package io.synod.protocol.message;

import io.synod.protocol.LogId;
import io.synod.protocol.StorageId;

/**
 * Acceptor to learner: the answer to a {@link ReadQuestion}, given at once from memory. Every instance that was delivered anywhere
 * before the question was accepted by a phase-2 quorum, and any N - q2 + 1 answers include one from that quorum.
 *
 * @param number the number of the question
 * @param logId the acceptor's log
 * @param storageId the acceptor's storage id
 * @param highest the highest instance that it accepted or trimmed; 0 for none
 */
public record ReadAnswer(long number, LogId logId, StorageId storageId, long highest) implements LearnerMessage {}
