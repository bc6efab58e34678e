package io.synod.protocol.message;

import io.synod.protocol.LogId;
import io.synod.protocol.StorageId;

/**
 * Acceptor to acceptor: the answer to a {@link Form}, sent once the noted storage id is durable.
 *
 * @param noted the storage id that the sender has noted for the receiver. It is the id in the request, unless the sender already knew
 *     another
 * @param own the sender's own storage id
 * @param logId the log that the sender belongs to. While the sender is forming, it is the log that a learner told it about, or the log
 *     that it would form with the storage ids that it has noted. It is {@link LogId#UNKNOWN} until the sender has noted all ids
 */
public record FormReply(StorageId noted, StorageId own, LogId logId) implements AcceptorMessage {}
