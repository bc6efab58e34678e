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
 * @param logId the log that the sender belongs to. A sender that belongs to no log yet names the log that it has heard
 *     of from a learner. Failing that, the sender names the log that it would form, whose id is {@link LogId#UNKNOWN}
 *     until the sender has recorded the storage ids of all acceptors
 */
public record FormReply(StorageId noted, StorageId own, LogId logId) implements AcceptorMessage {}
