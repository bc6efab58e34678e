package io.synod.protocol.message;

import io.synod.protocol.Ballot;
import io.synod.protocol.LogId;
import io.synod.protocol.StorageId;
import java.util.List;

/**
 * Phase 1b, acceptor to proposer: one page of a promise. It reports everything accepted in instances {@code from} to
 * {@code through}. If the page omits an instance of that range, the acceptor has either trimmed that instance or
 * accepted nothing in it.
 *
 * @param ballot the ballot promised
 * @param from the first instance the page covers
 * @param through the last instance the page covers; {@link #NOTHING_ABOVE} on the last page
 * @param entries the accepted batches with their ballots, by rising instance
 * @param trimPoint the acceptor's trim point. Instances at or below it are decided and dropped, and must not be taken
 *     as empty
 * @param watermark all instances up to this one are decided, as far as the acceptor has heard
 * @param logId the log the acceptor belongs to
 * @param storageId the acceptor's own storage id
 * @param storageIds the storage ids that the acceptor knows, including its own, indexed by acceptor id
 */
public record PromisePage(
        Ballot ballot,
        long from,
        long through,
        List<AcceptedEntry> entries,
        long trimPoint,
        long watermark,
        LogId logId,
        StorageId storageId,
        List<StorageId> storageIds)
        implements ProposerMessage {

    /** The value of {@link #through} if the acceptor has accepted nothing above the listed entries. */
    public static final long NOTHING_ABOVE = Long.MAX_VALUE;

    public PromisePage {
        entries = List.copyOf(entries);
        storageIds = List.copyOf(storageIds);
    }

    /** Returns a copy with another list of the acceptors' storage ids. */
    public PromisePage withStorageIds(List<StorageId> ids) {
        return new PromisePage(ballot, from, through, entries, trimPoint, watermark, logId, storageId, ids);
    }
}
