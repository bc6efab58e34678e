package io.synod.protocol.membership;

import io.synod.protocol.ClusterLayout;
import io.synod.protocol.Ids;
import io.synod.protocol.LogId;
import io.synod.protocol.Mixing;
import io.synod.protocol.NodeId;
import io.synod.protocol.StorageId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The memberships of a log that matter: the newest, and the one before, by which instances below the newest's start are decided. Who
 * knows all that was decided up to an instance knows the membership that governs {@link #ALPHA} instances later (Lamport, <em>Paxos Made
 * Simple</em>, section 3).
 *
 * @param logId the log; unknown before a node has met one
 * @param continues the log that this one continues after the loss of a quorum; unknown for none
 * @param newest the newest membership
 * @param start the first instance that it governs
 * @param previous the one before; null for none
 * @param previousStart the first instance that the previous one governs
 */
public record Memberships(LogId logId, LogId continues, Membership newest, long start, @Nullable Membership previous,
        long previousStart) {

    /** A membership that is decided in an instance governs from so many instances later on. */
    public static final int ALPHA = 1_024;

    /** Returns what a node begins with that was told nothing yet. */
    public static Memberships configured(LogId logId, Membership own) {
        return new Memberships(logId, LogId.UNKNOWN, own, 1, null, 1);
    }

    /** Returns what a log begins with. */
    public static Memberships formed(Membership first) {
        return formed(first, null);
    }

    /** Returns what a log begins with; one that continues another has an id that tells how, and begins after what it takes over. */
    public static Memberships formed(Membership first, @Nullable Continuation continuation) {
        if (continuation == null) {
            return new Memberships(first.logId(), LogId.UNKNOWN, first, 1, null, 1);
        }
        long hash = Mixing.mix(first.logId().value() ^ Mixing.mix(continuation.log().value())
                ^ Long.rotateLeft(Mixing.mix(continuation.instance()), 17));
        long start = continuation.instance() + 1;
        return new Memberships(new LogId(hash == 0 ? 1 : hash), continuation.log(), first, start, null, start);
    }

    /** The last instance that was taken over from the log that this one continues; 0 if it continues none. */
    public long takenOver() {
        return continues.isKnown() && newest.number() == 1 ? start - 1 : 0;
    }

    /**
     * Returns what a node goes by that has met another log: the same members until it is told better, since numbers count within a log.
     */
    public Memberships ofOtherLog(LogId other) {
        Membership configured =
                new Membership(0, newest.level(), newest.replicas(), newest.quorums(), newest.trimQuorum(),
                        newest.acceptors(), newest.proposers(), newest.learners());
        return configured(other, configured);
    }

    /** Returns what a node goes by, as {@link Membership#withOwn}. */
    public Memberships withOwn(ClusterLayout own) {
        return number() != 1 ? this
                : new Memberships(logId, continues, newest.withOwn(own), start, previous, previousStart);
    }

    /** The proposers of these memberships, each once. */
    public List<NodeId> proposers() {
        List<NodeId> proposers = newest.layout().proposerNodes();
        if (previous == null) {
            return proposers;
        }
        Set<NodeId> nodes = new LinkedHashSet<>(proposers);
        nodes.addAll(previous.layout().proposerNodes());
        return List.copyOf(nodes);
    }

    /** The learners of these memberships, each id once and the present ones first: those that left serve peers still (rule M22). */
    public List<Member> learners() {
        List<Member> learners = new ArrayList<>(newest.learners());
        if (previous != null) {
            Ids present = newest.layout().learnerIds();
            previous.learners().stream().filter(former -> !present.contains(former.id())).forEach(learners::add);
        }
        return learners;
    }

    /** Returns whether members have changed, and a node is not among the newest: it was removed, or is not added yet. */
    public boolean leaveOut(NodeId node) {
        return number() > 1 && !newest.nodes().contains(node);
    }

    /**
     * Returns whether a node's configuration fits what the log took over from a former one. After the second change of
     * members only the former log is known here, and no longer the instance.
     */
    public boolean continuesAs(Continuation configured) {
        if (!continues.isKnown()) {
            // An acceptor that rejoined under an earlier build forgot what its log continues, and told others so.
            boolean mayBeForgotten = hasEarlierRejoin(newest) || previous != null && hasEarlierRejoin(previous);
            return mayBeForgotten && !configured.ends(logId);
        }
        return continues.equals(configured.log()) && (number() > 2 || previousStart - 1 == configured.instance());
    }

    private static boolean hasEarlierRejoin(Membership members) {
        return members.acceptors().stream().anyMatch(acceptor -> acceptor.storageId().generation() > 1);
    }

    /** The number of the newest membership; 0 for a node that goes by its own configuration. */
    public int number() {
        return newest.number();
    }

    /** Returns the membership that governs an instance; null below those that are known. */
    public @Nullable Membership at(long instance) {
        if (instance >= start) {
            return newest;
        }
        return previous != null && instance >= previousStart ? previous : null;
    }

    /** Returns whether an acceptor's store votes in an instance (rule M6). */
    public boolean votes(int acceptor, StorageId store, long instance) {
        Membership members = at(instance);
        return members != null && members.names(acceptor, store);
    }

    /** Returns whether an acceptor's store votes in any instance that matters still: then it promises, and answers reads (rule M6). */
    public boolean names(int acceptor, StorageId store) {
        return newest.names(acceptor, store) || previous != null && previous.names(acceptor, store);
    }

    /**
     * Returns the last instance that who knows these memberships knows to be decided: a change is proposed only when all below the start of
     * the one before is trimmed (rule M9).
     */
    public long settled() {
        return previous == null ? takenOver() : previousStart - 1;
    }

    /**
     * Returns what holds once a membership was decided in an instance, all below it being decided and counted (rule M1). One whose number
     * does not follow is void: another change came first.
     */
    public Memberships decided(Membership next, int distance, long instance) {
        return next.number() == newest.number() + 1
                ? new Memberships(logId, continues, next, instance + distance, newest, start)
                : this;
    }

    /** Returns whether these say more of the same log, or of any where none is known here. */
    public boolean isBehind(Memberships other) {
        return other.number() > number() && (!logId.isKnown() || logId.equals(other.logId));
    }

    /** Returns whether another log has continued this one, whose members count anew. */
    public boolean isContinuedBy(Memberships other) {
        return logId.isKnown() && logId.equals(other.continues);
    }
}
