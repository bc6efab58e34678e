package io.synod.node.learner.log;

import io.synod.protocol.SessionId;
import io.synod.protocol.stream.StreamFilter;
import org.jspecify.annotations.Nullable;

/**
 * Says what wakes a follower of the log. A value must fit both the session and the streams.
 *
 * @param session the session whose values are wanted; null for all sessions
 * @param streams the streams whose values are wanted; null for all values, also those without a stream
 * @param progress whether the follower is also woken now and then when only unwanted values were delivered
 * @param lastInstance the follower's read ends with this instance, so the instance wakes the follower whatever its
 *     values are; {@link Long#MAX_VALUE} for a read without an end
 * @param object the replicated object whose values are wanted, in place of a session and streams; null for none
 */
public record Interest(@Nullable SessionId session, @Nullable StreamFilter streams, boolean progress,
        long lastInstance, @Nullable String object) {

    boolean isFiltered() {
        return session != null || streams != null || object != null;
    }
}
