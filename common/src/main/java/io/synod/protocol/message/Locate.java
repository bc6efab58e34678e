package io.synod.protocol.message;

import io.synod.protocol.LogId;
import io.synod.protocol.SessionId;

/**
 * Client to learner: which index does this value have among the values delivered in this instance? When other clients'
 * values come before a client's own value, the learner inside that client cannot work out the index. The receiving
 * learner does not answer if it has not delivered the instance yet, or if it belongs to another log. The client then
 * asks again, or asks another learner.
 *
 * @param logId the log
 * @param instance the instance in which the value was delivered
 * @param session the value's session
 * @param number the value's number in its session, from 1
 */
public record Locate(LogId logId, long instance, SessionId session, long number) implements LearnerMessage {}
