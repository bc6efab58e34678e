package io.synod.protocol.message;

/**
 * Learner to acceptor: end my registration. The acceptor ends the registration only if the same incarnation of the
 * learner made it.
 */
public record DeregisterLearner() implements AcceptorMessage {}
