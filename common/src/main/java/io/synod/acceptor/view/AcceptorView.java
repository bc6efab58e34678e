package io.synod.acceptor.view;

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
 * @param reason explains the status: which nodes the acceptor is waiting for, which log it votes in, or why it does not
 *     vote
 * @param storageId its storage id
 * @param noted the storage ids it knows, by acceptor id
 * @param logId the log it belongs to, or {@link LogId#UNKNOWN}
 * @param promised the ballot it has promised
 * @param leader the ballot of the leader that it heard from last, or {@link Ballot#NONE}
 * @param leaderSilentMicros for how long that leader has been silent; {@link Long#MAX_VALUE} if no leader was heard
 * @param watermark the instance up to which it knows all instances to be decided
 * @param trimPoint its trim point
 * @param trimAsked the highest trim point that a learner has requested
 * @param trimMin how many learners must hold an instance before it trims when it is nearly full, or members change
 * @param trimExcluded the ids of learners that it does not wait for when it trims, by rising id
 * @param leftOut the ids of learners that lack trimmed instances and must take them from another learner, by rising id
 * @param held the instance up to which each configured learner has reported its log to be durable, by learner id
 * @param highestInstance the highest instance in which it has accepted a batch, or the trim point if that is higher
 * @param storedInstances how many instances it stores
 * @param storedBytes how many bytes the stored instances take
 * @param used how full the acceptor is, as a share of its storage limits; at 1 or more it refuses new instances
 * @param diskNearlyFull whether it refuses new instances because its disk is nearly full
 * @param rejoin its progress in becoming a member
 * @param removed a text that reports the removal of the acceptor's store; null if the store is still in the membership,
 *     or was never in it
 * @param registered the registered learners and clients
 * @param counters its event counters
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
        int trimMin,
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
     * @param values whether it gets batches, or only votes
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
