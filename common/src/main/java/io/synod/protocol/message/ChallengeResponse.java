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
     * Returns the response by which a client announces the highest protocol level that it speaks. The announcement
     * takes this form for the sake of level-2 builds. They ignore a challenge response that they did not ask for, but
     * would reject a new type of message.
     */
    public static ChallengeResponse ofLevel(int highest) {
        return new ChallengeResponse(LEVEL_PREFIX | highest);
    }

    /** Returns the protocol level that a response from {@link #ofLevel} announces, or 0 for an ordinary response. */
    public int level() {
        return (token & ~LEVEL_MASK) == LEVEL_PREFIX ? (int) (token & LEVEL_MASK) : 0;
    }
}
