package io.synod.protocol.message;

import io.synod.protocol.Ballot;
import io.synod.protocol.LogId;
import io.synod.protocol.StorageId;

/**
 * The status that an acceptor sends in each heartbeat interval to all proposers, configured learners and registered clients.
 *
 * @param storageId the acceptor's storage id
 * @param logId the log it belongs to, or {@link LogId#UNKNOWN}
 * @param status whether it votes
 * @param promised the ballot it has promised
 * @param leader the ballot of the leader it heard last, or {@link Ballot#NONE}
 * @param leaderSilentMicros for how long it has not heard that leader, in microseconds; {@link Long#MAX_VALUE} if never
 * @param trimPoint its trim point
 * @param watermark the highest watermark it heard
 * @param highestAccepted the highest instance that it accepted, or its trim point if that is higher
 * @param storedInstances how many accepted instances it holds
 * @param nearlyFull whether more than three quarters of its room or nearly all of its disk is used, so that a trim is needed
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
        /** It waits until every acceptor has noted its storage id. */
        FORMING,
        /** It votes. */
        VOTING,
        /** It lost its store and was told to rejoin. It votes once the leader has made its new store a member. */
        REJOINING,
        /**
         * It does not vote, because it lost its store (rule S10), was removed, belongs to a different log than the other acceptors, or
         * its store has failed.
         */
        OUT
    }
}
