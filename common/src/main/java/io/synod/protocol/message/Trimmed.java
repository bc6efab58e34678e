package io.synod.protocol.message;

/**
 * Acceptor to learner or proposer: the answer to a message that names a trimmed instance. The instances at or below
 * {@code trimPoint} are decided, and this acceptor has dropped them.
 *
 * @param trimPoint the acceptor's trim point
 */
public record Trimmed(long trimPoint) implements LearnerMessage, ProposerMessage {}
