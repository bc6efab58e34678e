package io.synod.protocol.message;

import io.synod.protocol.Digest;
import io.synod.protocol.SessionId;

/**
 * Learner to client: the answer to {@link LocateKey}.
 *
 * @param instance the instance of the request
 * @param session the session of the request
 * @param number the value number of the request
 * @param deliveredAt the instance in which the key's value was delivered; {@link #NOWHERE} if the key is not remembered
 * @param index that value's index among the deliveries of that instance, from 0; 0 if the key is not remembered
 * @param value that value's digest; {@link Digest#NONE} if the key is not remembered
 */
public record KeyLocated(long instance, SessionId session, long number, long deliveredAt, int index, Digest value)
        implements ClientMessage {

    /** The value of {@code deliveredAt} if the key is not remembered. */
    public static final long NOWHERE = 0;

    /**
     * The digest that marks an append that was refused when its turn came. An append that succeeded and has no idempotency key has
     * {@link Digest#NONE} instead.
     */
    public static final Digest CONFLICT = new Digest(0, 1);
}
