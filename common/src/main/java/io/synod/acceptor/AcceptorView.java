package io.synod.acceptor;

import io.synod.protocol.Ballot;
import io.synod.protocol.LogId;
import io.synod.protocol.StorageId;
import io.synod.protocol.message.AcceptorBeacon;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An acceptor's state at one moment. Immutable.
 *
 * @param id the acceptor's id
 * @param status whether it votes
 * @param reason whom forming or rejoining waits for, the log that it votes in, or why it stays out
 * @param storageId its storage id
 * @param noted the storage ids it knows, by acceptor id
 * @param logId the log it belongs to, or {@link LogId#UNKNOWN}
 * @param promised the ballot it has promised
 * @param leader the ballot of the leader that it heard from last, or {@link Ballot#NONE}
 * @param leaderSilentMicros for how long that leader has been silent; {@link Long#MAX_VALUE} without one
 * @param watermark the instance up to which it knows all to be decided
 * @param trimPoint its trim point
 * @param trimAsked the highest instance that a learner has asked to trim
 * @param trimExcluded the ids of learners that it does not wait for when it trims, by rising id
 * @param leftOut the ids of learners that lack some of what is trimmed, and take it from another learner, by rising id
 * @param held up to where each configured learner has the log durably, by id, as far as it reported that
 * @param highestInstance the highest instance it accepted in
 * @param storedInstances how many instances it stores
 * @param storedBytes how many bytes they take
 * @param used how much of what it may store is in use, from 0 to 1, where it refuses new instances
 * @param diskNearlyFull whether it refuses new instances since its disk is nearly full
 * @param rejoin how far it has come into the members
 * @param removed in words, that its store is a member no more; null while it is one, or never was
 * @param registered who is registered, and whether for batches or votes
 * @param counters what it has counted
 */
public record AcceptorView(
        int id,
        AcceptorBeacon.Status status,
        String reason,
        StorageId storageId,
        List<StorageId> noted,
        LogId logId,
        Ballot promised,
        Ballot leader,
        long leaderSilentMicros,
        long watermark,
        long trimPoint,
        long trimAsked,
        List<Integer> trimExcluded,
        List<Integer> leftOut,
        List<Long> held,
        long highestInstance,
        int storedInstances,
        long storedBytes,
        double used,
        boolean diskNearlyFull,
        RejoinView rejoin,
        @Nullable String removed,
        List<Registered> registered,
        AcceptorStats counters) {

    /**
     * A registered learner or client.
     *
     * @param node its node
     * @param values whether it is sent batches, or only votes
     */
    public record Registered(String node, boolean values) {}

    public AcceptorView {
        noted = List.copyOf(noted);
        trimExcluded = List.copyOf(trimExcluded);
        leftOut = List.copyOf(leftOut);
        held = List.copyOf(held);
        registered = List.copyOf(registered);
    }
}
