package io.synod.protocol.message;

import io.synod.protocol.LogId;
import io.synod.protocol.StorageId;

/**
 * Acceptor to learner: the answer to a {@link PurgeRequest}.
 *
 * @param storageId the acceptor's store
 * @param through no file of that store holds a batch of this instance or an earlier one; 0 if the acceptor has not
 *     purged since it started
 */
public record Purged(LogId logId, StorageId storageId, long through) implements LearnerMessage {}
