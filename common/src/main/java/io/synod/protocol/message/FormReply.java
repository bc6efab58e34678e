package io.synod.protocol.message;

import io.synod.protocol.LogId;
import io.synod.protocol.StorageId;

/**
 * Acceptor to acceptor: the answer to a {@link Form}. The answer is sent after the noted storage id is durable.
 *
 * @param noted the storage id that the sender has noted for the receiver. It is the id in the request, unless the
 *     sender had already noted a different id
 * @param own the sender's own storage id
 * @param logId the log that the sender belongs to. If the sender belongs to no log yet, this is the log that a learner
 *     has named to the sender. If no learner has named a log, this is the log that the sender would form. The id of
 *     that log is {@link LogId#UNKNOWN} until the sender has noted the storage ids of all acceptors
 */
public record FormReply(StorageId noted, StorageId own, LogId logId) implements AcceptorMessage {}
