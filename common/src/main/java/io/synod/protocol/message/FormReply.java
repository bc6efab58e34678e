package io.synod.protocol.message;

import io.synod.protocol.LogId;
import io.synod.protocol.StorageId;

/**
 * Acceptor to acceptor: the answer to a {@link Form}. The sender answers only after it has durably recorded a storage
 * id for the receiver.
 *
 * @param noted the storage id that the sender has recorded for the receiver. It is the id in the request, unless the
 *     sender had already recorded a different id
 * @param own the sender's own storage id
 * @param logId the log that the sender belongs to. A sender that has no log yet uses the log id that a learner has
 *     reported to it. Without such a report, the sender computes the new log's id from the storage ids of all
 *     acceptors. If it still lacks some storage ids, it sends {@link LogId#UNKNOWN}
 */
public record FormReply(StorageId noted, StorageId own, LogId logId) implements AcceptorMessage {}
