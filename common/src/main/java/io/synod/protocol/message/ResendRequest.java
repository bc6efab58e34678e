package io.synod.protocol.message;

/**
 * Learner to acceptor: send your accepteds of {@code first} to {@code last}. The answer is bounded, so the learner goes on
 * asking from where it ended.
 *
 * @param first the first instance
 * @param last the last instance, at or above {@code first}
 * @param values whether the values are wanted, or votes alone
 * @param envelopes whether the {@linkplain io.synod.protocol.entry.Envelopes envelopes} will do in the place of values
 */
public record ResendRequest(long first, long last, boolean values, boolean envelopes) implements AcceptorMessage {

    /** Asks for votes alone, or for whole batches. */
    public ResendRequest(long first, long last, boolean values) {
        this(first, last, values, false);
    }
}
