package io.synod.learner;

import io.synod.protocol.SessionId;

/**
 * A session of this client has been idle for so long that it may be lost, unless it is used or renewed through the log.
 * This event is output once for each idle period.
 *
 * @param session the session
 */
public record SessionNeedsRenewal(SessionId session) implements LearnerOutput {}
