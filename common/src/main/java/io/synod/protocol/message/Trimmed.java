package io.synod.protocol.message;

/**
 * Acceptor to a node that asked for a trimmed instance or proposed in one: the instances at or below {@code trimPoint} are decided,
 * and this acceptor has dropped them.
 *
 * @param trimPoint the acceptor's trim point
 */
public record Trimmed(long trimPoint) implements LearnerMessage, ProposerMessage {}
