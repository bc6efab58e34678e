package io.synod.protocol.message;

import io.synod.protocol.LogId;

/**
 * Acceptor to learner: you are registered.
 *
 * @param logId the log the acceptor belongs to
 * @param trimPoint the instance up to which the acceptor has dropped its votes
 * @param watermark all instances up to this one are decided, as far as the acceptor has heard
 * @param values whether the acceptor will send values, as the registration asked
 */
public record LearnerRegistered(LogId logId, long trimPoint, long watermark, boolean values)
        implements LearnerMessage {}
