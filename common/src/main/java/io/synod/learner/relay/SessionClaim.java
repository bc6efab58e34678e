package io.synod.learner.relay;

import io.synod.protocol.Bytes;
import io.synod.protocol.Digest;
import io.synod.protocol.LogId;
import io.synod.protocol.SessionId;
import io.synod.protocol.SessionLimits;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * An application's request to open a session, or to continue its session at this learner.
 *
 * @param secret proves that the session is the application's. The log has only its digest, as the session's nonce
 * @param log the log of the session; unknown for a new session
 * @param session null to open a session
 * @param oldest the lowest number whose outcome the application lacks; 0 if it lacks none
 * @param through the application knows what the session has delivered up to this instance
 * @param takesProofs whether the application can read the proof of a conflict (rule U7)
 */
public record SessionClaim(Digest secret, LogId log, @Nullable SessionId session, long oldest, long through,
        boolean takesProofs) {

    /** How many values of a session may lack their outcomes. No cluster can be formed with a smaller window. */
    public static final int WINDOW = SessionLimits.FLOOR.windowMax();

    /** Returns the nonce of the session (rule U2). */
    Digest nonce() {
        return Digest.of(
                Bytes.wrap(ByteBuffer.allocate(2 * Long.BYTES).putLong(secret.high()).putLong(secret.low()).array()));
    }
}
