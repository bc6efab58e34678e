package io.synod.spring.listener;

import io.synod.Position;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a listener does in this process.
 *
 * @param isTransactional whether the position is committed with the handler's writes
 * @param owner the name under which this process owns the consumer; null if it does not
 * @param epoch the epoch of that ownership, or 0
 * @param parked the number of parked values; 0 unless this process is the owner
 * @param problem says why the listener is stuck or hung; null if it is neither
 * @param lastError the last failure, which may be over; null if there was none
 */
public record ListenerStatus(State state, boolean isTransactional, @Nullable String owner, long epoch, int parked,
        @Nullable String problem, @Nullable LastError lastError) {

    /** The states of a listener. */
    public enum State {
        /** It is not started. */
        STOPPED,
        /** It waits for the consumer, because another process owns it or the cluster does not answer. */
        STANDBY,
        /** It handles the values. */
        OWNER,
        /** Its last attempt has failed, and it tries again. Or it stands by, and its database stands still. */
        STUCK,
        /** A call has lasted for longer than {@link SynodListener#hungAfter}. */
        HUNG
    }

    /**
     * A failure.
     *
     * @param error the exception's type and message, which may quote the value
     * @param position the position of the value; null if the listener has failed between values
     * @param streams the streams of that value
     */
    public record LastError(String error, @Nullable Position position, List<String> streams, Instant time) {}
}
