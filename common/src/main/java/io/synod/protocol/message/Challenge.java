package io.synod.protocol.message;

/**
 * Asks a node to prove that it is running at its address, by sending a token back. The challenge is sent to the node's
 * configured address, or to a client's source address.
 *
 * <p>A node challenges each new incarnation (each start of a process) of a peer. It ignores the datagrams from that
 * incarnation until the token comes back. So a datagram from a former incarnation or a forged source has no effect,
 * except that it triggers one small challenge.
 *
 * <p>A leader also sends a challenge as a <em>probe</em>, to find out whether a node runs at an address. A learner that
 * receives a probe returns the token and also sends a {@link Report}.
 *
 * @param token a number that is valid for a few seconds, and only for the challenged incarnation. A client's token is
 *     also bound to the client's address. In a probe, the token identifies the probed address
 */
public record Challenge(long token) implements NodeMessage, LearnerMessage {

    /**
     * Returns a probe, which is a challenge that tests whether a node runs at an address. Its token is the given random
     * number.
     */
    public static Challenge probe(int drawn) {
        return new Challenge(Integer.toUnsignedLong(drawn));
    }

    /**
     * Returns whether a token belongs to a probe, which is the case if the token's upper 32 bits are zero. One in four
     * billion ordinary tokens is mistaken for a probe's token. The mistake is harmless. The node merely passes the
     * message on to its roles as well. A learner then sends an extra {@link Report}, and the other roles ignore the
     * message.
     */
    public static boolean isProbe(long token) {
        return token >>> Integer.SIZE == 0;
    }
}
