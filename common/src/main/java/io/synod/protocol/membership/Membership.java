package io.synod.protocol.membership;

import io.synod.protocol.BitMixer;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.Ids;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.Quorums;
import io.synod.protocol.StorageId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The members of the cluster and the sizes of their quorums. Membership 0 is a node's own configuration, and no
 * acceptor votes under it. Forming the log creates membership 1, which adds the acceptors' storage ids.
 *
 * @param number the number of this membership in its log; each change of members adds one
 * @param level the protocol level that the members speak ({@code docs/internals/wire-format.md})
 * @param replicas whether the acceptor, the proposer and the learner with the same id run in one process
 * @param quorums the sizes of the acceptors' quorums
 * @param trimQuorum how many learners must hold an instance before acceptors trim it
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

    /** Returns membership 0, which holds the members and quorums of a node's own configuration. */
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

    /**
     * Returns membership 1, with which a log is formed. It consists of the configured members and the acceptors'
     * storage ids.
     *
     * @param storageIds the storage ids, indexed by acceptor id
     */
    public Membership formed(List<StorageId> storageIds) {
        List<Member> formed = new ArrayList<>(acceptors.size());
        for (Member acceptor : acceptors) {
            formed.add(acceptor.withStorageId(storageIds.get(acceptor.id())));
        }
        return new Membership(1, level, replicas, quorums, trimQuorum, formed, proposers, learners);
    }

    /** Returns the ids of the members of each role. */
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
     * Returns whether this membership lets an acceptor vote with the given store (rule M6). Normally the membership
     * must list exactly that store. Membership 1 also accepts a store with a higher
     * {@linkplain StorageId#generation generation}. The reason is that earlier builds let an acceptor rejoin with a new
     * store, and did not record that store in a new membership.
     */
    public boolean names(int acceptor, StorageId store) {
        StorageId member = storageIdOf(acceptor);
        return store.equals(member) || number <= 1 && member.isKnown() && store.generation() > member.generation();
    }

    /**
     * Returns the storage ids, indexed by acceptor id. The list has {@link StorageId#UNKNOWN} for each unused acceptor
     * id.
     */
    public List<StorageId> storageIds() {
        List<StorageId> ids = new ArrayList<>();
        for (int id = 0; id < layout().acceptors(); id++) {
            ids.add(storageIdOf(id));
        }
        return ids;
    }

    /**
     * Returns the UDP address of a node. It is empty if the node is not a member, or if each node takes the address
     * from its own configuration.
     */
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
     * For membership 1 of a cluster without replicas, returns a copy with the proposers and learners of {@code own}.
     * Otherwise returns this membership. When a log is formed, only its acceptors are agreed on. So until the first
     * change of members, each node uses the proposers and learners that it was configured with.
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

    /**
     * Returns the trim quorum for a new number of learners. A majority stays a majority. Any other quorum keeps its
     * size, but is capped at the number of learners.
     */
    static int trimQuorum(int before, int learnersBefore, int learners) {
        return before == learnersBefore / 2 + 1 ? learners / 2 + 1 : Math.min(before, learners);
    }

    /** Returns a copy with another membership number. */
    Membership numbered(int newNumber) {
        return new Membership(newNumber, level, replicas, quorums, trimQuorum, acceptors, proposers, learners);
    }

    /** Returns this membership as clients get it: with no higher level than {@link Levels#OF_CLIENTS} (rule M26). */
    public Membership forClients() {
        return level > Levels.OF_CLIENTS ? atLevel(Levels.OF_CLIENTS) : this;
    }

    /** Returns a copy with another protocol level. */
    public Membership atLevel(int newLevel) {
        return new Membership(number, newLevel, replicas, quorums, trimQuorum, acceptors, proposers, learners);
    }

    /**
     * Returns the storage id that this membership lists for an acceptor; {@link StorageId#UNKNOWN} if there is no such
     * acceptor.
     */
    public StorageId storageIdOf(int acceptor) {
        for (Member member : acceptors) {
            if (member.id() == acceptor) {
                return member.storageId();
            }
        }
        return StorageId.UNKNOWN;
    }

    /**
     * Returns the id of the log that acceptors form with this membership. The id is a hash of the acceptors' ids and
     * storage ids, the quorum sizes, the level and the flag {@code replicas}. Acceptors that disagree on any of these
     * compute different ids, and so cannot form a log together. Proposers and learners are not part of the hash,
     * because at first each node may be configured with different proposers and learners.
     */
    public LogId logId() {
        long aboveOldest = (long) level - Levels.OLDEST;
        long hash = BitMixer.mix((aboveOldest << 32) + ((long) quorums.phase1() << 16) + (quorums.phase2() << 1)
                + (replicas ? 1 : 0));
        for (Member acceptor : acceptors) {
            StorageId id = acceptor.storageId();
            hash = BitMixer.mix(hash ^ BitMixer.mix(acceptor.id()) ^ Long.rotateLeft(BitMixer.mix(id.generation()), 7)
                    ^ Long.rotateLeft(BitMixer.mix(id.random()), 17));
        }
        return new LogId(hash == 0 ? 1 : hash);
    }

    /**
     * Compares all fields. A record's generated {@code equals} and {@code hashCode} are linked on first use, which
     * slows a node's startup, so both are written explicitly.
     */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Membership that && number == that.number && level == that.level
                && replicas == that.replicas && quorums.equals(that.quorums) && trimQuorum == that.trimQuorum
                && acceptors.equals(that.acceptors) && proposers.equals(that.proposers)
                && learners.equals(that.learners);
    }

    @Override
    public int hashCode() {
        return Objects.hash(number, level, replicas, quorums, trimQuorum, acceptors, proposers, learners);
    }
}
