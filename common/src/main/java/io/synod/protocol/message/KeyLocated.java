package io.synod.protocol.message;

import io.synod.protocol.Digest;
import io.synod.protocol.SessionId;

/**
 * Learner to client: the answer to {@link LocateKey}, or an announcement after {@link LocateKey#watch}.
 *
 * @param instance the instance that the request named
 * @param session the session that the request named
 * @param number the value number that the request named
 * @param deliveredAt the instance in which the key's value was delivered; {@link #NOWHERE} if the key is not remembered
 * @param index the index of the key's value among the values delivered in {@code deliveredAt}, from 0; 0 if the key is
 *     not remembered
 * @param value the digest of the key's value; {@link Digest#NONE} if the key is not remembered
 */
public record KeyLocated(long instance, SessionId session, long number, long deliveredAt, int index, Digest value)
        implements ClientMessage {

    /** The value of {@code deliveredAt} if the key is not remembered. */
    public static final long NOWHERE = 0;

    /**
     * A special digest for the field {@code value}. It means that an atomic append was refused, for example because a
     * condition failed. If an append without an idempotency key succeeds, the field holds {@link Digest#NONE}.
     */
    public static final Digest CONFLICT = new Digest(0, 1);
}
