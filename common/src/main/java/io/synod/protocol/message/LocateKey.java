package io.synod.protocol.message;

import io.synod.protocol.Digest;
import io.synod.protocol.LogId;
import io.synod.protocol.SessionId;

/**
 * Client to learner: which value was delivered under this idempotency key, and at which position? The learner inside a
 * client does not keep the table of keys, so the client asks a configured learner. The client first waits until its own
 * value with that key is decided, along with all earlier values of the session. A learner does not answer if it has not
 * delivered the instance yet, or if it belongs to another log. The client then asks again, or asks another learner.
 *
 * @param logId the log
 * @param instance the instance by which the client's value and all earlier values of its session were decided
 * @param session the value's session
 * @param number the value's number in its session, from 1
 * @param key the digest of the value's idempotency key
 */
public record LocateKey(LogId logId, long instance, SessionId session, long number, Digest key)
        implements LearnerMessage {

    /**
     * Returns the request to announce each coming turn of a value with a key by a {@link KeyLocated}, up to a number
     * (rule T14). It names the instance that opened the session, in which no value of the session has its turn.
     */
    public static LocateKey watch(LogId logId, SessionId session, long lastNumber) {
        return new LocateKey(logId, session.instance(), session, lastNumber, Digest.NONE);
    }

    /** Whether this message is a {@link #watch}. */
    public boolean isWatch() {
        return instance == session.instance() && key.equals(Digest.NONE);
    }
}
