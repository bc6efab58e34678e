package io.synod.protocol.message;

import io.synod.protocol.LogId;
import io.synod.protocol.StorageId;

/**
 * Acceptor to learner: the answer to a {@link ReadQuestion}, given at once from memory. If any learner delivered an
 * instance before the question was asked, a phase-2 quorum has accepted that instance. With N acceptors and phase-2
 * quorums of size q2, any N - q2 + 1 answers include an answer from that quorum. So the highest instance in those
 * answers is at or above the delivered instance.
 *
 * @param number the number of the question
 * @param logId the acceptor's log
 * @param storageId the acceptor's storage id
 * @param highest the highest instance that the acceptor has durably accepted, or has trimmed; 0 for none
 */
public record ReadAnswer(long number, LogId logId, StorageId storageId, long highest) implements LearnerMessage {}
