package io.synod.protocol.message;

import io.synod.protocol.Digest;
import io.synod.protocol.LogId;
import io.synod.protocol.SessionId;

/**
 * Client to learner: which value was delivered under this idempotency key, and at which position? The client asks when the turn of its
 * own value with that key has come, because the learner inside a client does not know the keys. A learner does not answer if it has
 * not delivered the instance yet or delivers another log. The client then asks again, or asks another learner.
 *
 * @param logId the log
 * @param instance the instance in which the value's turn came
 * @param session the value's session
 * @param number the value's number in its session, from 1
 * @param key the digest of its key
 */
public record LocateKey(LogId logId, long instance, SessionId session, long number, Digest key)
        implements LearnerMessage {}
