package io.synod.protocol.message;

/** Learner to acceptor: end my registration. It ends only a registration of the incarnation that sends it. */
public record DeregisterLearner() implements AcceptorMessage {}
