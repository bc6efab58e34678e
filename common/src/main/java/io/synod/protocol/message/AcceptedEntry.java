package io.synod.protocol.message;

import io.synod.protocol.Ballot;
import io.synod.protocol.Bytes;

/**
 * The ballot and the batch that an acceptor accepted in one instance. A promise lists such entries.
 *
 * @param instance the instance
 * @param ballot the highest ballot at which the acceptor accepted a batch in this instance
 * @param value the batch that the acceptor accepted at that ballot
 */
public record AcceptedEntry(long instance, Ballot ballot, Bytes value) {}
