package io.synod.protocol.message;

/**
 * Acceptor to all that get its beacons, from protocol level 4 on: this incarnation is about to stop. The acceptor votes
 * until it stops. Learners take their batches from another acceptor, and a leader does not hand over to this replica.
 */
public record Leaving() implements LearnerMessage, ProposerMessage {}
