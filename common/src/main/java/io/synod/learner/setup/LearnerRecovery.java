package io.synod.learner.setup;

import io.synod.learner.output.LearnerSnapshot;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.StorageId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a learner's store remembers at the start.
 *
 * @param storageId the id that the store was given when it was created
 * @param logId the log, or {@link LogId#UNKNOWN} while the store holds no log
 * @param snapshot the newest snapshot; null if there is none yet, and then {@code since} begins at instance 1
 * @param since the decided batches of the instances after the snapshot, in order; iterated only once
 * @param damage the part of the store that an earlier run could not read; null if there is none
 * @param suspectLog why the stored log may be wrong; null if no earlier run of the learner recorded a problem
 */
public record LearnerRecovery(
        StorageId storageId, LogId logId, @Nullable LearnerSnapshot snapshot, Iterable<Bytes> since,
        @Nullable StoreDamage damage, @Nullable SuspectLog suspectLog) {

    /** Returns what a new store remembers: only its id. */
    public static LearnerRecovery empty(StorageId storageId) {
        return new LearnerRecovery(storageId, LogId.UNKNOWN, null, List.of(), null, null);
    }
}
