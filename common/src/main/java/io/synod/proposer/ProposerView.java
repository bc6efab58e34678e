package io.synod.proposer;

import io.synod.protocol.Ballot;
import io.synod.protocol.LogId;
import io.synod.protocol.StorageId;
import io.synod.protocol.message.AcceptorBeacon;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A proposer's state at one moment. Immutable.
 *
 * @param id the proposer's id
 * @param state its state
 * @param ballot the ballot of its present or most recent candidacy or leadership
 * @param leaderId the id of the leader as far as this proposer knows, or -1
 * @param logId the latest log id on which a phase-1 quorum of acceptors agreed; unknown until a quorum has agreed
 * @param watermark the highest instance up to which it knows all instances to be decided
 * @param nextInstance the next instance it proposes in, when it leads
 * @param recovering whether it leads and is still proposing again the batches that phase 1 reported
 * @param storageFull whether nothing new can be decided because the stores of too many acceptors are full
 * @param inFlightInstances undecided instances
 * @param inFlightBytes bytes in the undecided instances
 * @param windowBytes how many bytes may be in flight
 * @param stragglers decided instances kept because an acceptor has not accepted them
 * @param queuedEntries entries that wait to be proposed
 * @param queuedValues values in those entries
 * @param queuedBytes bytes of those entries
 * @param counters its event counters
 * @param acceptors the proposer's view of each acceptor, by id
 * @param member whether the proposer is a member. A proposer that was removed, or is not added yet, never campaigns
 * @param timeMillis the log's time in milliseconds since 1970; 0 unless the proposer knows that time and hears the
 *     clocks of a majority of the acceptors, and before 0.8.0
 */
public record ProposerView(
        int id,
        Proposer.State state,
        Ballot ballot,
        int leaderId,
        LogId logId,
        long watermark,
        long nextInstance,
        boolean recovering,
        boolean storageFull,
        int inFlightInstances,
        long inFlightBytes,
        long windowBytes,
        int stragglers,
        int queuedEntries,
        long queuedValues,
        long queuedBytes,
        ProposerStats counters,
        List<AcceptorPeer> acceptors,
        boolean member,
        long timeMillis) {

    public ProposerView {
        acceptors = List.copyOf(acceptors);
    }

    public boolean isLeader() {
        return state == Proposer.State.LEADER;
    }

    /**
     * The proposer's view of one acceptor.
     *
     * @param id its id
     * @param status whether it votes; null if it sent no beacon within the leader timeout
     * @param promised the ballot it promised, as its newest beacon says
     * @param storageId its storage id
     * @param logId the log it belongs to, or unknown
     * @param trimPoint its trim point
     * @param silentMillis how long ago its newest beacon arrived, in milliseconds; -1 if no beacon has arrived
     * @param roundTripMicros the smoothed round trip of the accepts sent to it, in microseconds; 0 if not measured
     * @param retryMicros how long the proposer now waits for the acceptor's answer before repeating an accept, in
     *     microseconds
     * @param full whether the acceptor said that its store is full, and has neither accepted nor trimmed anything
     *     since; false once no proposal is in flight
     */
    public record AcceptorPeer(
            int id,
            AcceptorBeacon.@Nullable Status status,
            Ballot promised,
            StorageId storageId,
            LogId logId,
            long trimPoint,
            long silentMillis,
            long roundTripMicros,
            long retryMicros,
            boolean full) {}
}
