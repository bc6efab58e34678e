package io.synod.protocol.message;

/**
 * Learner to acceptor: resend your votes for the instances {@code first} to {@code last}. The answer is bounded in
 * size, so the learner asks again from where the answer ended.
 *
 * @param first the first instance
 * @param last the last instance, at or above {@code first}
 * @param values whether the learner wants the values too, or only the votes
 * @param envelopes whether the acceptor may send {@linkplain io.synod.protocol.entry.Envelopes envelopes} instead of
 *     values
 */
public record ResendRequest(long first, long last, boolean values, boolean envelopes) implements AcceptorMessage {

    /**
     * An answer that travels over a link ends with the message that reaches this many bytes. A link paces its
     * datagrams, so the answer may be larger than the receiver's socket buffer.
     */
    public static final int LINK_ANSWER_BYTES = 1 << 20;
}
