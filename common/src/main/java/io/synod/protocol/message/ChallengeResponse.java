package io.synod.protocol.message;

/**
 * The answer to a {@link Challenge}.
 *
 * @param token the token of the challenge
 */
public record ChallengeResponse(long token) implements NodeMessage, ProposerMessage {

    /** "SYND", then three zero bytes; the level follows. */
    private static final long LEVEL_PREFIX = 0x53594E44_00000000L;

    private static final long LEVEL_MASK = 0xFF;

    /**
     * Returns the response by which a client announces the highest protocol level that it speaks. A response is used because a level-2
     * build ignores a response that it did not ask for, whereas it would reject a new type of message.
     */
    public static ChallengeResponse ofLevel(int highest) {
        return new ChallengeResponse(LEVEL_PREFIX | highest);
    }

    /** Returns the level that {@link #ofLevel} was given; 0 for a response to a challenge. */
    public int level() {
        return (token & ~LEVEL_MASK) == LEVEL_PREFIX ? (int) (token & LEVEL_MASK) : 0;
    }
}
