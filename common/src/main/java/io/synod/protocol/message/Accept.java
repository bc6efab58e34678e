package io.synod.protocol.message;

import io.synod.protocol.Ballot;
import io.synod.protocol.Bytes;

/**
 * 2A, proposer to acceptors: accept {@code value} in {@code instance} at {@code ballot}. A retransmission has exactly the same bytes,
 * so that the receiver can combine fragments of both transmissions.
 *
 * @param ballot the proposer's ballot
 * @param instance the instance, 1 or more
 * @param value the batch: entries as {@link io.synod.protocol.entry} lays them out; empty for a no-op
 */
public record Accept(Ballot ballot, long instance, Bytes value) implements AcceptorMessage {}
