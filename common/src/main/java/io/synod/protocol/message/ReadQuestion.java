package io.synod.protocol.message;

import io.synod.protocol.LogId;

/**
 * Learner to acceptor: what is the highest instance that you have accepted? Once the learner has delivered as far as enough answers
 * name, a read from it is linearizable.
 *
 * @param number numbers the learner's questions; the answer repeats it
 * @param logId the learner's log
 */
public record ReadQuestion(long number, LogId logId) implements AcceptorMessage {}
