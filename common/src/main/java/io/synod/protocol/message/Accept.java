package io.synod.protocol.message;

import io.synod.protocol.Ballot;
import io.synod.protocol.Bytes;

/**
 * Phase 2a, proposer to acceptors: accept {@code value} in {@code instance} at {@code ballot}. A retransmission has
 * exactly the same bytes, so that the receiver can combine fragments of both transmissions.
 *
 * @param ballot the proposer's ballot
 * @param instance the instance, 1 or more
 * @param value the batch of entries, in the format of {@link io.synod.protocol.entry}; empty for a no-op
 */
public record Accept(Ballot ballot, long instance, Bytes value) implements AcceptorMessage {}
