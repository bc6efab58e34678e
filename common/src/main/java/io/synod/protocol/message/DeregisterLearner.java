package io.synod.protocol.message;

/**
 * Learner to acceptor: end my registration. The acceptor ends the registration only if it was made by the same
 * incarnation (the same run of the learner's process).
 */
public record DeregisterLearner() implements AcceptorMessage {}
