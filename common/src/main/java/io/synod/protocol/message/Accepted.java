package io.synod.protocol.message;

import io.synod.protocol.Ballot;
import io.synod.protocol.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Phase 2b, sent by an acceptor to the ballot's proposer and to learners: the acceptor has accepted a value.
 *
 * @param ballot the ballot of the acceptor's vote. If the message has a value, that value was accepted at this ballot
 * @param instance the instance
 * @param checksum {@link Bytes#checksum} of the value
 * @param value the value, if the receiver asked this acceptor for values; null if the message is only a vote
 * @param envelopes whether {@code value} holds only the {@linkplain io.synod.protocol.entry.Envelopes envelopes} of the
 *     batch, which leave out the bytes of the clients' values
 */
public record Accepted(Ballot ballot, long instance, long checksum, @Nullable Bytes value, boolean envelopes)
        implements LearnerMessage, ProposerMessage {

    /** Creates a vote without a value, or a vote with the whole batch. */
    public Accepted(Ballot ballot, long instance, long checksum, @Nullable Bytes value) {
        this(ballot, instance, checksum, value, false);
    }
}
