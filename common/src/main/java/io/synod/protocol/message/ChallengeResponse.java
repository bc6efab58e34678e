package io.synod.protocol.message;

/**
 * The answer to a {@link Challenge}.
 *
 * @param token the token of the challenge
 */
public record ChallengeResponse(long token) implements NodeMessage, ProposerMessage {

    /**
     * The first seven bytes of a token that announces a protocol level: "SYND" and three zero bytes. The last byte is
     * the level.
     */
    private static final long LEVEL_PREFIX = 0x53594E44_00000000L;

    private static final long LEVEL_MASK = 0xFF;

    /**
     * Returns a response that answers no challenge, and names the highest protocol level that its sender speaks. A node
     * that asks for the memberships sends it, and its receiver must not take it for a wrong answer.
     */
    public static ChallengeResponse ofLevel(int highest) {
        return new ChallengeResponse(LEVEL_PREFIX | highest);
    }

    /** Returns the protocol level that a response from {@link #ofLevel} announces, or 0 for an ordinary response. */
    public int level() {
        return (token & ~LEVEL_MASK) == LEVEL_PREFIX ? (int) (token & LEVEL_MASK) : 0;
    }
}
