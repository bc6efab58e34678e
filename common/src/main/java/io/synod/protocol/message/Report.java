package io.synod.protocol.message;

import io.synod.protocol.LogId;
import io.synod.protocol.StorageId;
import java.util.List;

/**
 * Says how much of the log a configured learner holds. The learner sends it to acceptors, to the other learners, and to a leader that
 * probes it. A report under a new storage id voids the reports under the old id.
 *
 * @param storageId the learner's storage id
 * @param logId the log it belongs to
 * @param held the instance up to which the learner holds the log and has synced it
 * @param hashes its newest rolling hashes, by rising instance, at most {@link io.synod.protocol.ProtocolLimits#HASHES_MAX}
 */
public record Report(StorageId storageId, LogId logId, long held, List<PrefixHash> hashes)
        implements AcceptorMessage, LearnerMessage, ProposerMessage {
    public Report {
        hashes = List.copyOf(hashes);
    }
}
