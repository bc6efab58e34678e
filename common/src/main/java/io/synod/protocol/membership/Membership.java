package io.synod.protocol.membership;

import io.synod.protocol.ClusterLayout;
import io.synod.protocol.Ids;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.Mixing;
import io.synod.protocol.NodeId;
import io.synod.protocol.Quorums;
import io.synod.protocol.StorageId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Who belongs to the cluster, and how many make a quorum. Number 0 is a node's own configuration, by which nobody votes; forming the
 * log gives number 1, with the storage ids.
 *
 * @param number counts the memberships of a log
 * @param level the protocol level that the members speak ({@code docs/wire-format.md})
 * @param replicas whether acceptor, proposer and learner of one id are one node
 * @param quorums the sizes of the acceptors' quorums
 * @param trimQuorum how many learners hold what acceptors trim
 * @param acceptors the acceptors, by rising id
 * @param proposers the proposers, by rising id
 * @param learners the learners, by rising id
 */
public record Membership(int number, int level, boolean replicas, Quorums quorums, int trimQuorum,
        List<Member> acceptors, List<Member> proposers, List<Member> learners) {

    /** The highest id of a node. */
    public static final int ID_MAX = Ids.MAX;

    public Membership {
        acceptors = List.copyOf(acceptors);
        proposers = List.copyOf(proposers);
        learners = List.copyOf(learners);
        if (acceptors.size() != quorums.acceptors()) {
            throw new IllegalArgumentException(
                    "quorums of " + quorums.acceptors() + " acceptors for " + acceptors.size());
        }
    }

    /** Returns number 0: what a node's own configuration says. */
    public static Membership configured(int level, ClusterLayout layout, Quorums quorums, int trimQuorum) {
        return new Membership(0, level, layout.replicas(), quorums, trimQuorum, members(layout.acceptorIds()),
                members(layout.proposerIds()), members(layout.learnerIds()));
    }

    private static List<Member> members(Ids ids) {
        List<Member> members = new ArrayList<>(ids.count());
        for (int id = 0; id < ids.end(); id++) {
            if (ids.contains(id)) {
                members.add(Member.of(id));
            }
        }
        return members;
    }

    /** Returns number 1, which a log is formed with: the configured members, and the stores of the acceptors, by id. */
    public Membership formed(List<StorageId> storageIds) {
        List<Member> formed = new ArrayList<>(acceptors.size());
        for (Member acceptor : acceptors) {
            formed.add(acceptor.withStorageId(storageIds.get(acceptor.id())));
        }
        return new Membership(1, level, replicas, quorums, trimQuorum, formed, proposers, learners);
    }

    /** Returns who plays which role. */
    public ClusterLayout layout() {
        return new ClusterLayout(ids(acceptors), ids(proposers), ids(learners), replicas);
    }

    private static Ids ids(List<Member> members) {
        Ids ids = Ids.below(0);
        for (Member member : members) {
            ids = ids.with(member.id());
        }
        return ids;
    }

    /**
     * Returns whether a store votes under an acceptor's id (rule M5). Earlier builds let an acceptor rejoin the members
     * that formed the log under a storage id of a later generation, so such a store counts among those members too.
     */
    public boolean names(int acceptor, StorageId store) {
        StorageId member = storageIdOf(acceptor);
        return store.equals(member) || number <= 1 && member.isKnown() && store.generation() > member.generation();
    }

    /** Returns the acceptors' stores by id, unknown where an id is free. */
    public List<StorageId> storageIds() {
        List<StorageId> ids = new ArrayList<>();
        for (int id = 0; id < layout().acceptors(); id++) {
            ids.add(storageIdOf(id));
        }
        return ids;
    }

    /** Returns where the datagrams of a node go; empty where each node goes by its own list, and for a node that is no member. */
    public String addressOf(NodeId node) {
        List<Member> role = switch (node.type()) {
            case ACCEPTOR, REPLICA -> acceptors;
            case PROPOSER -> proposers;
            case LEARNER -> learners;
            case CLIENT -> List.of();
        };
        return role.stream().filter(member -> member.id() == node.id()).map(Member::address).findAny().orElse("");
    }

    /** Returns the nodes of all members, each once. */
    public Set<NodeId> nodes() {
        ClusterLayout layout = layout();
        Set<NodeId> nodes = new LinkedHashSet<>(layout.acceptorNodes());
        nodes.addAll(layout.proposerNodes());
        nodes.addAll(layout.learnerNodes());
        return nodes;
    }

    /**
     * Returns what a node goes by: of the members that a log was formed with only the acceptors were agreed on, so each node has its own
     * list of proposers and learners, until members change.
     */
    public Membership withOwn(ClusterLayout own) {
        if (number != 1 || replicas || own.replicas()) {
            return this;
        }
        List<Member> ownLearners = members(own.learnerIds());
        return new Membership(number, level, false, quorums,
                trimQuorum(trimQuorum, learners.size(), ownLearners.size()),
                acceptors, members(own.proposerIds()), ownLearners);
    }

    /** Returns how many learners hold what is trimmed when there are others: a majority where it was one. */
    static int trimQuorum(int before, int learnersBefore, int learners) {
        return before == learnersBefore / 2 + 1 ? learners / 2 + 1 : Math.min(before, learners);
    }

    /** Returns the same under another number. */
    Membership numbered(int newNumber) {
        return new Membership(newNumber, level, replicas, quorums, trimQuorum, acceptors, proposers, learners);
    }

    /** Returns the same at another protocol level. */
    public Membership atLevel(int newLevel) {
        return new Membership(number, newLevel, replicas, quorums, trimQuorum, acceptors, proposers, learners);
    }

    /** Returns the store that votes under an acceptor's id; {@link StorageId#UNKNOWN} if there is no such acceptor. */
    public StorageId storageIdOf(int acceptor) {
        for (Member member : acceptors) {
            if (member.id() == acceptor) {
                return member.storageId();
            }
        }
        return StorageId.UNKNOWN;
    }

    /**
     * Returns the id of the log that acceptors form with this membership: a hash of their ids and storage ids, of the sizes of their
     * quorums and of the level, so that acceptors that disagree on one of these form none. Proposers and learners are not part of it: each
     * node may know others at first.
     */
    public LogId logId() {
        long aboveOldest = (long) level - Levels.OLDEST;
        long hash = Mixing.mix((aboveOldest << 32) + ((long) quorums.phase1() << 16) + (quorums.phase2() << 1)
                + (replicas ? 1 : 0));
        for (Member acceptor : acceptors) {
            StorageId id = acceptor.storageId();
            hash = Mixing.mix(hash ^ Mixing.mix(acceptor.id()) ^ Long.rotateLeft(Mixing.mix(id.generation()), 7)
                    ^ Long.rotateLeft(Mixing.mix(id.random()), 17));
        }
        return new LogId(hash == 0 ? 1 : hash);
    }
}
