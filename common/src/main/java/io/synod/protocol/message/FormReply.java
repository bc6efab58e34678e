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
 * @param logId the log that the sender belongs to. If the sender has no log yet, this is the log that a learner has
 *     reported to it, or else the log that it would form. It can compute that last id only from the storage ids of all
 *     acceptors, and sends {@link LogId#UNKNOWN} until it has them
 */
public record FormReply(StorageId noted, StorageId own, LogId logId) implements AcceptorMessage {}
