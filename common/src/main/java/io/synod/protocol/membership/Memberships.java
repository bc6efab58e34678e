package io.synod.protocol.membership;

import io.synod.protocol.BitMixer;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.Ids;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.StorageId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A log's newest and previous membership, which are the only two that are still needed. The previous membership governs
 * the instances from {@code previousStart} to {@code start - 1}. A change of members takes effect {@link #ALPHA}
 * instances after it is decided. So a node that knows all decisions up to an instance also knows the memberships of the
 * next {@link #ALPHA} instances (Lamport, <em>Paxos Made Simple</em>, section 3).
 *
 * @param logId the log; unknown until the node has learned of one
 * @param continues the former log that this log continues, for example after the loss of a quorum; unknown if there is
 *     no former log
 * @param newest the newest membership
 * @param start the first instance that the newest membership governs
 * @param previous the previous membership; null if there is none
 * @param previousStart the first instance that the previous membership governs
 */
public record Memberships(LogId logId, LogId continues, Membership newest, long start, @Nullable Membership previous,
        long previousStart) {

    /** A membership takes effect this many instances after the instance in which it was decided. */
    public static final int ALPHA = 1_024;

    /** Returns the initial memberships of a node that knows only its own configuration. */
    public static Memberships configured(LogId logId, Membership own) {
        return new Memberships(logId, LogId.UNKNOWN, own, 1, null, 1);
    }

    /**
     * Returns the initial memberships of a newly formed log. If the log continues a former log, its first membership
     * starts after the last instance taken over. The new log's id is then a hash that also covers that last instance
     * and the former log's id.
     */
    public static Memberships formed(Membership first, @Nullable Continuation continuation) {
        if (continuation == null) {
            return new Memberships(first.logId(), LogId.UNKNOWN, first, 1, null, 1);
        }
        long hash = BitMixer.mix(first.logId().value() ^ BitMixer.mix(continuation.log().value())
                ^ Long.rotateLeft(BitMixer.mix(continuation.instance()), 17));
        long start = continuation.instance() + 1;
        return new Memberships(new LogId(hash == 0 ? 1 : hash), continuation.log(), first, start, null, start);
    }

    /**
     * Returns the last instance that was taken over from the former log. Returns 0 if this log continues no other log,
     * or if the newest membership is not membership 1.
     */
    public long takenOver() {
        return continues.isKnown() && newest.number() == 1 ? start - 1 : 0;
    }

    /**
     * Returns the memberships for a node that switches to another log. The node keeps the same members until it is told
     * the members of the new log. The membership number is reset to 0, because each log numbers its memberships
     * separately.
     *
     * @param level the protocol level at which the node speaks until it is told the level of the new log
     */
    public Memberships ofOtherLog(LogId other, int level) {
        Membership configured =
                new Membership(0, level, newest.replicas(), newest.quorums(), newest.trimQuorum(),
                        newest.acceptors(), newest.proposers(), newest.learners());
        return configured(other, configured);
    }

    /**
     * Returns these memberships with the node's own proposers and learners, as described at {@link Membership#withOwn}.
     */
    public Memberships withOwn(ClusterLayout own) {
        return number() != 1 ? this
                : new Memberships(logId, continues, newest.withOwn(own), start, previous, previousStart);
    }

    /** Returns these memberships {@linkplain Membership#forClients as clients get them}. */
    public Memberships forClients() {
        return new Memberships(logId, continues, newest.forClients(), start,
                previous == null ? null : previous.forClients(), previousStart);
    }

    /** Returns the proposers of the newest and the previous membership, each once. */
    public List<NodeId> proposers() {
        List<NodeId> proposers = newest.layout().proposerNodes();
        if (previous == null) {
            return proposers;
        }
        Set<NodeId> nodes = new LinkedHashSet<>(proposers);
        nodes.addAll(previous.layout().proposerNodes());
        return List.copyOf(nodes);
    }

    /**
     * Returns the learners of both memberships. Each id appears once, and the present learners come first. Removed
     * learners are included because they still serve their log to learners that catch up (rule M22).
     */
    public List<Member> learners() {
        List<Member> learners = new ArrayList<>(newest.learners());
        if (previous != null) {
            Ids present = newest.layout().learnerIds();
            previous.learners().stream().filter(former -> !present.contains(former.id())).forEach(learners::add);
        }
        return learners;
    }

    /**
     * Returns whether a node is missing from the newest membership, because it was removed or has not been added yet.
     * Before the first change of members, the result is always false.
     */
    public boolean leaveOut(NodeId node) {
        return number() > 1 && !newest.nodes().contains(node);
    }

    /**
     * Returns whether this log is the continuation that a node's configuration describes. Both the former log's id and
     * the last instance taken over must match. After the second change of members, the memberships no longer record
     * that instance, so only the former log's id is compared.
     */
    public boolean continuesAs(Continuation configured) {
        if (!continues.isKnown()) {
            // No former log is recorded, but there may still have been one. In earlier builds, an acceptor forgot the
            // former log's id when it rejoined, and then told other nodes that there was no former log.
            boolean mayBeForgotten = hasEarlierRejoin(newest) || previous != null && hasEarlierRejoin(previous);
            return mayBeForgotten && !configured.ends(logId);
        }
        return continues.equals(configured.log()) && (number() > 2 || previousStart - 1 == configured.instance());
    }

    private static boolean hasEarlierRejoin(Membership members) {
        return members.acceptors().stream().anyMatch(acceptor -> acceptor.storageId().generation() > 1);
    }

    /** The number of the newest membership; 0 if the node knows only its own configuration. */
    public int number() {
        return newest.number();
    }

    /** Returns the membership that governs an instance, or null if the instance lies before both known memberships. */
    public @Nullable Membership at(long instance) {
        if (instance >= start) {
            return newest;
        }
        return previous != null && instance >= previousStart ? previous : null;
    }

    /** Returns whether an acceptor with the given store may vote in an instance (rule M6). */
    public boolean votes(int acceptor, StorageId store, long instance) {
        Membership members = at(instance);
        return members != null && members.names(acceptor, store);
    }

    /**
     * Returns whether the newest or the previous membership names an acceptor's store. If neither does, the acceptor
     * must not make promises, and must not answer learners during linearizable reads (rule M6).
     */
    public boolean names(int acceptor, StorageId store) {
        return newest.names(acceptor, store) || previous != null && previous.names(acceptor, store);
    }

    /**
     * Returns the instance up to which the log is certainly decided, judging by these memberships alone. Every instance
     * before the start of the previous membership is decided. Those instances had to be trimmed before the leader could
     * propose the newest membership (rule M9), and only decided instances are trimmed.
     */
    public long settled() {
        return previous == null ? takenOver() : previousStart - 1;
    }

    /**
     * Returns the memberships that apply after {@code next} is decided in {@code instance} (rule M1). All lower
     * instances must be decided and already reflected here. {@code next} takes effect only if its number is one above
     * the newest membership's number. Any other number means that another change came first.
     */
    public Memberships decided(Membership next, int distance, long instance) {
        return next.number() == newest.number() + 1
                ? new Memberships(logId, continues, next, instance + distance, newest, start)
                : this;
    }

    /**
     * Returns whether {@code other} has a newer membership of the same log. If this object's log id is unknown, a newer
     * membership of any log counts.
     */
    public boolean isBehind(Memberships other) {
        return other.number() > number() && (!logId.isKnown() || logId.equals(other.logId));
    }

    /** Returns whether these memberships belong to another log than {@code log}. An unknown log differs from none. */
    public boolean areOfOtherLogThan(LogId log) {
        return logId.isKnown() && log.isKnown() && !logId.equals(log);
    }

    /**
     * Returns whether {@code other} belongs to a log that continues this log. The continuing log restarts the numbering
     * of memberships, so the numbers of the two logs cannot be compared.
     */
    public boolean isContinuedBy(Memberships other) {
        return logId.isKnown() && logId.equals(other.continues);
    }

    /**
     * Compares all fields. A record's generated {@code equals} and {@code hashCode} are linked on first use, which
     * slows a node's startup, so both are written explicitly.
     */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Memberships that && logId.equals(that.logId) && continues.equals(that.continues)
                && newest.equals(that.newest) && start == that.start && Objects.equals(previous, that.previous)
                && previousStart == that.previousStart;
    }

    @Override
    public int hashCode() {
        return Objects.hash(logId, continues, newest, start, previous, previousStart);
    }
}
