package io.synod.acceptor;

import io.synod.protocol.Ballot;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.Memberships;
import io.synod.role.Write;

/**
 * A change that an acceptor must store. Writes must become durable in the order in which they were made.
 * {@link AcceptorReplay} computes the state that results from a sequence of writes.
 */
public sealed interface AcceptorWrite extends Write {

    /**
     * A prepare was promised.
     *
     * @param ballot the ballot, above every one promised or accepted at before
     */
    record Promised(Ballot ballot) implements AcceptorWrite {}

    /**
     * A batch was accepted; it replaces what was accepted in the instance before. This also promises its ballot.
     *
     * @param instance the instance, above the trim point
     * @param ballot the ballot, at or above the one promised
     * @param batch the batch
     */
    record BatchAccepted(long instance, Ballot ballot, Bytes batch) implements AcceptorWrite {}

    /**
     * Records the first storage id that was heard from another acceptor. It is never replaced.
     *
     * @param acceptorId the other acceptor
     * @param storageId its storage id
     */
    record StorageNoted(int acceptorId, StorageId storageId) implements AcceptorWrite {}

    /**
     * The log is formed: from now on the acceptor votes.
     *
     * @param logId the log
     */
    record LogFormed(LogId logId) implements AcceptorWrite {}

    /**
     * Who belongs to the cluster, as the node knows it now.
     *
     * @param memberships newer than those known before
     */
    record MembershipsKnown(Memberships memberships) implements AcceptorWrite {}

    /**
     * All instances up to the watermark are known to be decided. This is written only along with other writes, so the
     * stored watermark may lag behind.
     *
     * @param watermark the instance, above the one written before
     */
    record WatermarkKnown(long watermark) implements AcceptorWrite {}

    /**
     * What was accepted at or below an instance is dropped.
     *
     * @param trimPoint the instance, above the trim point before
     */
    record TrimAdvanced(long trimPoint) implements AcceptorWrite {}

    /**
     * The acceptor was told to rejoin. This is stored so that the acceptor still asks to rejoin after a restart.
     *
     * @param storageId the id of its store, which has formed no log
     */
    record ToldToRejoin(StorageId storageId) implements AcceptorWrite {}
}
