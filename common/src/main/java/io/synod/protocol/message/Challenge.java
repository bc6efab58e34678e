package io.synod.protocol.message;

/**
 * Asks a node to return a token. It goes to where the node is configured, or to a client's source address.
 *
 * <p>A node sends it to an incarnation that it has not admitted, and acts on nothing of that incarnation until the token
 * is back. So neither a datagram of a former life nor a forged source has an effect beyond one small datagram.
 *
 * <p>A leader sends it as a <em>probe</em>, to find out whether a node runs at an address. A learner answers a probe
 * with a {@link Report} too.
 *
 * @param token stands for the incarnation and a client's address, for some seconds; or for the address that is probed
 */
public record Challenge(long token) implements NodeMessage, LearnerMessage {

    /** Returns a probe, made from a random number. */
    public static Challenge probe(int drawn) {
        return new Challenge(Integer.toUnsignedLong(drawn));
    }

    /**
     * Returns whether a token is that of a probe: its upper half is zero. One token of admission in four billion looks
     * the same, which only gives roles a message that they pass over.
     */
    public static boolean isProbe(long token) {
        return token >>> Integer.SIZE == 0;
    }
}
