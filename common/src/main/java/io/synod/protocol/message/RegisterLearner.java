package io.synod.protocol.message;

import io.synod.protocol.LogId;

/**
 * Learner (or client) to acceptor: register me until the lease runs out. The learner repeats the message to renew the
 * lease. It also repeats the message immediately when the acceptor has restarted, or when the learner starts or stops
 * wanting values from this acceptor.
 *
 * @param logId the log that the learner knows, or {@link LogId#UNKNOWN}. If the learner has delivered instances of this
 *     log, the acceptor refuses to form a different log
 * @param delivered the last instance the learner delivered
 * @param values whether this acceptor is to send values; otherwise it sends only votes
 * @param envelopes whether the acceptor may send {@linkplain io.synod.protocol.entry.Envelopes envelopes} instead of
 *     values
 */
public record RegisterLearner(LogId logId, long delivered, boolean values, boolean envelopes)
        implements AcceptorMessage {}
