package io.synod.protocol.message;

/**
 * The answer to a {@link Challenge}.
 *
 * @param token the token of the challenge
 */
public record ChallengeResponse(long token) implements NodeMessage, ProposerMessage {}
