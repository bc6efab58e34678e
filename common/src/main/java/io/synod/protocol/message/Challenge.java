package io.synod.protocol.message;

/**
 * Asks a node to return a token. The challenge is sent to the node's configured address, or to a client's source address.
 *
 * <p>A node challenges each incarnation that it has not admitted, and acts on nothing from that incarnation until the token comes
 * back. So a datagram from a former incarnation or from a forged source causes nothing but one small datagram in reply.
 *
 * <p>A leader also sends a challenge as a <em>probe</em>, to find out whether a node runs at an address. A learner answers a probe
 * with a {@link Report} too.
 *
 * @param token identifies the challenged incarnation and a client's address, and is valid for some seconds. In a probe it identifies
 *     the probed address
 */
public record Challenge(long token) implements NodeMessage, LearnerMessage {

    /** Returns a probe, made from a random number. */
    public static Challenge probe(int drawn) {
        return new Challenge(Integer.toUnsignedLong(drawn));
    }

    /**
     * Returns whether a token belongs to a probe, which is the case if its upper half is zero. One in four billion admission tokens
     * also looks like this. That is harmless, because the roles then only get a message that they ignore.
     */
    public static boolean isProbe(long token) {
        return token >>> Integer.SIZE == 0;
    }
}
