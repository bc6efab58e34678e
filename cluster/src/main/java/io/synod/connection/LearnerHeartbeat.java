package io.synod.connection;

import io.synod.protocol.LogId;

/**
 * What a learner says about itself when a connection begins, and then once a second.
 *
 * @param log its log; unknown until the cluster has formed one
 * @param learners how many learners the cluster has
 * @param trouble why another learner may serve better; empty if there is no such reason
 * @param timeMillis the time since 1970 by which its tokens expire; 0 if it takes no new token within a connection
 */
public record LearnerHeartbeat(LogId log, int id, int learners, String trouble, long timeMillis) {}
