package io.synod.protocol.message;

import io.synod.protocol.Ballot;
import io.synod.protocol.LogId;

/**
 * Leader to all acceptors, proposers and configured learners: I still lead. It is sent once in each heartbeat interval.
 *
 * @param logId the leader's log
 * @param ballot the leader's ballot
 * @param watermark all instances up to this one are decided, as far as the leader knows
 */
public record Heartbeat(LogId logId, Ballot ballot, long watermark)
        implements AcceptorMessage, LearnerMessage, ProposerMessage {}
