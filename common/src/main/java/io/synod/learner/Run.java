package io.synod.learner;

import io.synod.protocol.Bytes;
import io.synod.protocol.SessionId;
import io.synod.protocol.entry.ValueBlocks;

/**
 * Consecutive values of one session, delivered together: a part of a block. {@link #values} gives them one by one.
 *
 * @param session the session
 * @param firstNumber the number of the first value
 * @param count how many values there are, 1 or more
 * @param firstIndex the index of the first value among the deliveries of the instance, from 0; the others follow. It is
 *     {@link #INDEX_UNKNOWN} where the learner inside a client cannot know it, because values of other clients'
 *     sessions precede it in the instance
 * @param body the values, each as a 32-bit length and its bytes, without anything before the first or after the last
 */
public record Run(SessionId session, long firstNumber, int count, int firstIndex, Bytes body) {

    /** The {@link #firstIndex} of a run that an unknown number of other clients' values precede. */
    public static final int INDEX_UNKNOWN = -1;

    /** Returns the values, one after the other. */
    public Iterable<Bytes> values() {
        return ValueBlocks.valuesIn(body);
    }
}
