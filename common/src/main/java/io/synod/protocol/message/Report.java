package io.synod.protocol.message;

import io.synod.protocol.LogId;
import io.synod.protocol.StorageId;
import java.util.List;

/**
 * Says how much of the log a configured learner holds. The learner sends the report to acceptors and to the other
 * learners, and also in answer to a leader's probe (see {@link Challenge}). If the learner reports a new storage id,
 * its earlier reports no longer count.
 *
 * @param storageId the learner's storage id
 * @param logId the log that the learner belongs to
 * @param held the instance up to which the learner has stored the log durably
 * @param hashes the learner's newest rolling hashes, by rising instance, at most
 *     {@link io.synod.protocol.ProtocolLimits#HASHES_MAX}
 */
public record Report(StorageId storageId, LogId logId, long held, List<PrefixHash> hashes)
        implements AcceptorMessage, LearnerMessage, ProposerMessage {
    public Report {
        hashes = List.copyOf(hashes);
    }
}
