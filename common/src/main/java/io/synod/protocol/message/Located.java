package io.synod.protocol.message;

import io.synod.protocol.SessionId;

/**
 * Learner to client: the answer to {@link Locate}.
 *
 * @param instance the instance asked about
 * @param session the session asked about
 * @param number the value's number in its session, as given in the request
 * @param index the value's index among the values delivered in the instance, from 0; {@link #UNKNOWN} if the learner no
 *     longer remembers the instance, or did not deliver the value in that instance
 */
public record Located(long instance, SessionId session, long number, int index) implements ClientMessage {

    /** The value of {@code index} if the learner does not know the index and never will. */
    public static final int UNKNOWN = -1;
}
