package io.synod.protocol.membership;

import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A requested change of the cluster's membership.
 *
 * @param put the nodes to add, or to move to another address. To readmit an acceptor that lost its store, list it here
 *     with its present address
 * @param removed the nodes to remove
 * @param phase1 the new size of a phase-1 quorum. If both present quorums are majorities, null means a majority of the
 *     resulting acceptors. Otherwise null keeps the present size
 * @param phase2 the new size of a phase-2 quorum; null has the same meaning as for {@code phase1}
 * @param level the new protocol level; null to keep the present level
 */
public record MembershipChange(
        List<Place> put, List<NodeId> removed, @Nullable Integer phase1, @Nullable Integer phase2,
        @Nullable Integer level) {

    /**
     * A node and its addresses.
     *
     * @param address the UDP address as {@code host:port}; empty if each node takes the address from its own
     *     configuration
     * @param http a learner's HTTP address as {@code host:port}; empty if each node takes the address from its own
     *     configuration
     * @param isAlias whether the address is known to be another name for the address at which the node runs now
     */
    public record Place(NodeId node, String address, String http, boolean isAlias) {

        /** Creates a place that is not known to be an alias. */
        public Place(NodeId node, String address, String http) {
            this(node, address, http, false);
        }

        /** Returns the exception that refuses a change because the node has not yet answered from this address. */
        public RefusedException notHeard() {
            return new RefusedException(node + " is not heard" + (address.isEmpty() ? "" : " at " + address)
                    + ": is it started, in this cluster, with the same key?", true);
        }
    }

    /** Thrown when a change cannot be made. The message explains the reason to the operator. */
    public static final class RefusedException extends Exception {

        private final boolean passing;

        public RefusedException(String why) {
            this(why, false);
        }

        /**
         * Creates a refusal.
         *
         * @param passing whether the refusal is temporary, because some node has not been heard from yet
         */
        public RefusedException(String why, boolean passing) {
            super(why);
            this.passing = passing;
        }

        /**
         * Returns whether the refusal is temporary, so that the change may succeed shortly without any intervention.
         */
        public boolean isPassing() {
            return passing;
        }
    }

    public MembershipChange {
        put = List.copyOf(put);
        removed = List.copyOf(removed);
    }

    /** Returns a change that only adds, moves and removes nodes, and names no new quorums or level. */
    public static MembershipChange of(List<Place> put, List<NodeId> removed) {
        return new MembershipChange(put, removed, null, null, null);
    }

    /**
     * Returns the membership that results from applying this change to {@code present}.
     *
     * @param stores gives the newest known storage id of an acceptor, or the unknown id. For an acceptor that is added
     *     or moved, it gives the storage id that the acceptor has recently reported
     */
    public Membership after(Membership present, IntFunction<StorageId> stores) throws RefusedException {
        List<Member> acceptors = new ArrayList<>(present.acceptors());
        List<Member> proposers = new ArrayList<>(present.proposers());
        List<Member> learners = new ArrayList<>(present.learners());
        for (NodeId node : removed) {
            requireType(node, present);
            remove(node, RoleType.ACCEPTOR, acceptors);
            remove(node, RoleType.PROPOSER, proposers);
            remove(node, RoleType.LEARNER, learners);
        }
        for (Place place : put) {
            requireType(place.node, present);
            boolean changes = false;
            if (place.node.type().hosts(RoleType.ACCEPTOR)) {
                StorageId store = stores.apply(place.node.id());
                if (!store.isKnown()) {
                    throw place.notHeard();
                }
                changes = put(new Member(place.node.id(), store, place.address, ""), acceptors);
            }
            if (place.node.type().hosts(RoleType.PROPOSER)) {
                changes |= put(new Member(place.node.id(), StorageId.UNKNOWN, place.address, ""), proposers);
            }
            if (place.node.type().hosts(RoleType.LEARNER)) {
                changes |= put(new Member(place.node.id(), StorageId.UNKNOWN, place.address, place.http), learners);
            }
            if (!changes && place.node.type().hosts(RoleType.ACCEPTOR)) {
                // The membership already lists this acceptor with the store that it last reported. Perhaps the change
                // names the acceptor because that store was just lost, and the acceptor has not reported its new store
                // yet. Refuse the whole change, so that the new membership does not list a lost store.
                throw new RefusedException(
                        place.node + " is a member, with the store that it was heard with last: nothing would change");
            }
        }
        if (present.number() <= 1) {
            for (Member acceptor : List.copyOf(acceptors)) {
                put(acceptor.withStorageId(latest(acceptor, present, stores)), acceptors);
            }
        }
        if (acceptors.isEmpty() || proposers.isEmpty() || learners.isEmpty()) {
            throw new RefusedException("an acceptor, a proposer and a learner must stay");
        }
        int nextLevel = level == null ? present.level() : level;
        if (nextLevel < present.level()) {
            throw new RefusedException("the protocol level is " + present.level() + " and never falls");
        }
        Membership next = new Membership(present.number() + 1, nextLevel, present.replicas(),
                quorums(present.quorums(), acceptors.size()),
                Membership.trimQuorum(present.trimQuorum(), present.learners().size(), learners.size()), acceptors,
                proposers,
                learners);
        if (next.equals(present.numbered(next.number()))) {
            throw new RefusedException("the cluster is already as requested: nothing would change");
        }
        return next;
    }

    /**
     * Returns the present storage id of an acceptor of membership 1. It differs from the listed id if an earlier build
     * let the acceptor rejoin that membership with a new store.
     */
    private static StorageId latest(Member acceptor, Membership present, IntFunction<StorageId> stores) {
        StorageId store = stores.apply(acceptor.id());
        return present.names(acceptor.id(), store) ? store : acceptor.storageId();
    }

    private static void requireType(NodeId node, Membership present) throws RefusedException {
        if ((node.type() == NodeType.REPLICA) != present.replicas()) {
            throw new RefusedException("there is no " + node + ": the cluster "
                    + (present.replicas() ? "is one of replicas" : "has no replicas"));
        }
        if (node.type().hosts(RoleType.ACCEPTOR) && node.id() >= Quorums.ACCEPTORS_MAX) {
            throw new RefusedException(node + " cannot be: ids of acceptors are below " + Quorums.ACCEPTORS_MAX);
        }
    }

    private static void remove(NodeId node, RoleType role, List<Member> members) throws RefusedException {
        if (node.type().hosts(role) && !members.removeIf(member -> member.id() == node.id())) {
            throw new RefusedException(node + " is no member");
        }
    }

    /** Adds a member or replaces the member with the same id, and returns whether that changed the list. */
    private static boolean put(Member member, List<Member> members) {
        Member before = members.stream().filter(other -> other.id() == member.id()).findAny().orElse(member);
        boolean wasMember = members.remove(before);
        // If the change names no address for a member, the member keeps its present addresses.
        Member after = member.address().isEmpty()
                ? new Member(member.id(), member.storageId(), before.address(), before.http())
                : member;
        members.add(after);
        members.sort(Comparator.comparingInt(Member::id));
        return !wasMember || !after.equals(before);
    }

    private Quorums quorums(Quorums before, int acceptors) throws RefusedException {
        Quorums majority = Quorums.majority(Math.min(acceptors, Quorums.ACCEPTORS_MAX));
        boolean wasMajority = before.equals(Quorums.majority(before.acceptors()));
        int first = phase1 != null ? phase1 : wasMajority ? majority.phase1() : before.phase1();
        int second = phase2 != null ? phase2 : wasMajority ? majority.phase2() : before.phase2();
        try {
            return new Quorums(acceptors, first, second);
        } catch (IllegalArgumentException e) {
            throw new RefusedException(e.getMessage() + ": give the sizes of the quorums");
        }
    }
}
