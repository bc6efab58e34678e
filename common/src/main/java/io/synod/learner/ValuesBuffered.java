package io.synod.learner;

import io.synod.protocol.SessionId;

/**
 * Inside a client: some values were decided before values with lower numbers, and are buffered until those are decided
 * too. This event is output once for each value.
 *
 * @param session the session
 * @param firstNumber the number of the first value
 * @param count how many values there are, 1 or more
 */
public record ValuesBuffered(SessionId session, long firstNumber, int count) implements LearnerOutput {}
