package io.synod.protocol.message;

/**
 * Learner to acceptor: end my registration. The acceptor does so only if the registration and this message come from
 * the same incarnation of the learner.
 */
public record DeregisterLearner() implements AcceptorMessage {}
