package io.synod.protocol.message;

import io.synod.protocol.LogId;
import java.util.List;

/**
 * Learner to acceptors: trim (delete) the instances up to {@code instance}. An acceptor trims an instance only after
 * enough learners (normally the trim quorum) have stored it. Only a learner that is allowed to trim sends this request.
 *
 * @param logId the log that is to be trimmed
 * @param instance the highest instance to trim; with 0, the request merely asks for the acceptor's trim state
 * @param excluded the ids of learners that the acceptor is not to wait for
 * @param goneNanos how long a learner in {@code excluded} must have been silent before the acceptor stops waiting for
 *     it
 */
public record TrimRequest(LogId logId, long instance, List<Integer> excluded, long goneNanos)
        implements AcceptorMessage {

    public TrimRequest {
        excluded = List.copyOf(excluded);
    }
}
