package io.synod.protocol.message;

import io.synod.protocol.Ballot;
import io.synod.protocol.LogId;
import io.synod.protocol.StorageId;

/**
 * An acceptor's status. The acceptor sends it once per heartbeat interval to all proposers, configured learners and
 * registered clients.
 *
 * @param storageId the acceptor's storage id
 * @param logId the log that the acceptor belongs to, or {@link LogId#UNKNOWN}
 * @param status whether the acceptor votes
 * @param promised the ballot that the acceptor has promised
 * @param leader the ballot of the leader that the acceptor last heard from, or {@link Ballot#NONE}
 * @param leaderSilentMicros the time since the acceptor last heard from that leader, in microseconds;
 *     {@link Long#MAX_VALUE} if it has never heard from a leader
 * @param trimPoint the instance up to which the acceptor has dropped its votes
 * @param watermark all instances up to this one are decided, as far as the acceptor has heard
 * @param highestAccepted the highest instance that the acceptor has accepted, or its trim point if that is higher
 * @param storedInstances how many accepted instances the acceptor holds
 * @param nearlyFull whether the acceptor needs a trim, because it has used more than three quarters of its storage
 *     limit or nearly all of its disk
 */
public record AcceptorBeacon(
        StorageId storageId,
        LogId logId,
        Status status,
        Ballot promised,
        Ballot leader,
        long leaderSilentMicros,
        long trimPoint,
        long watermark,
        long highestAccepted,
        long storedInstances,
        boolean nearlyFull)
        implements LearnerMessage, ProposerMessage {

    /** Whether an acceptor takes part in votes. */
    public enum Status {
        /**
         * The log is not formed yet. The acceptor waits until every other acceptor has recorded this acceptor's storage
         * id.
         */
        FORMING,
        /** The acceptor votes. */
        VOTING,
        /**
         * The acceptor lost its store and was told to rejoin. It votes once the leader has entered the acceptor's new
         * store in the membership.
         */
        REJOINING,
        /**
         * The acceptor does not vote. It may have lost its store (rule S10), or its store may have failed. The acceptor
         * may also have been removed, or may belong to a different log than the other acceptors.
         */
        OUT
    }
}
