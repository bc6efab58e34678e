package io.synod.proposer;

import io.synod.proposer.leader.Leadership;
import io.synod.proposer.setup.ProposerRules;
import io.synod.protocol.Ballot;
import io.synod.protocol.Levels;
import io.synod.protocol.NodeId;
import io.synod.protocol.Quorums;
import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.Member;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.MembershipChange;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.protocol.message.LeaderHint;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a new membership can be proposed. The decision rests on the acceptors' beacons and on
 * {@link MemberChecks} (rules M9, M10).
 */
record MembershipChanges(int self, ProposerRules rules, Election election, KnownPositions known, MemberChecks checks) {

    /**
     * Returns the members of the cluster and the progress of a change.
     *
     * @param decides whether the newest members decide the next instance
     * @param leadership this proposer's leadership; null unless it leads
     */
    MembersView view(Memberships all, boolean decides, @Nullable Leadership leadership, long nowNanos) {
        Set<NodeId> leaving = new LinkedHashSet<>();
        if (all.previous() != null) {
            leaving.addAll(all.previous().nodes());
            leaving.removeAll(all.newest().nodes());
        }
        boolean leads = leadership != null;
        return new MembersView(all.newest(), all.start(), leads, leads ? self : election.otherLeaderId(nowNanos),
                waitsFor(all, decides, leadership), List.copyOf(leaving));
    }

    /** Returns why the next change of members cannot begin yet; null if it can begin. */
    private @Nullable String waitsFor(Memberships all, boolean decides, @Nullable Leadership leadership) {
        if (all.number() == 0) {
            return "no log is formed yet";
        }
        if (leadership != null && (leadership.isRecovering() || leadership.isChanging())) {
            return "the leader has proposed something that is not decided yet";
        }
        if (!decides) {
            return "the former members must decide up to instance " + (all.start() - 1)
                    + ", and the log is decided up to instance " + known.watermark();
        }
        long below = all.start() - 1;
        int trimmed = 0;
        for (Member acceptor : all.newest().acceptors()) {
            AcceptorBeacon beacon = election.beaconOf(acceptor.id());
            trimmed += beacon != null && acceptor.storageId().equals(beacon.storageId()) && beacon.trimPoint() >= below
                    || below == all.takenOver() ? 1 : 0;
        }
        int needed = rules.trimmedBeforeChange(all.newest().quorums());
        return trimmed >= needed ? null
                : "everything up to instance " + below + " must be trimmed, and " + trimmed + " of the " + needed
                        + " acceptors needed have done that; they wait until enough learners hold it";
    }

    /**
     * Checks a change, and returns the membership that results from it.
     *
     * @param promised maps an acceptor's id to that acceptor's latest storage id, according to the promises that this
     *     leader received
     * @throws MembershipChange.RefusedException if the change cannot be proposed now
     */
    Membership check(MembershipChange change, MembersView view, IntFunction<StorageId> promised, long nowNanos)
            throws MembershipChange.RefusedException {
        if (!view.leads()) {
            throw new MembershipChange.RefusedException(view.leaderId() == LeaderHint.NOBODY
                    ? "no proposer leads"
                    : "proposer " + view.leaderId() + " leads: ask it");
        }
        if (view.waitsFor() != null) {
            throw new MembershipChange.RefusedException("the last change is not complete: " + view.waitsFor());
        }
        for (MembershipChange.Place place : change.put()) {
            requireNew(place.node(), view.members());
        }
        Membership next = change.after(view.members(), acceptor -> {
            StorageId heard = election.storeOf(acceptor, nowNanos);
            boolean isPut = change.put().stream().anyMatch(
                    place -> place.node().type().hosts(RoleType.ACCEPTOR) && place.node().id() == acceptor);
            return heard.isKnown() || isPut ? heard : promised.apply(acceptor);
        });
        MembershipChange.RefusedException refusal = checks.refusal(change, view.members(), next, nowNanos);
        if (refusal != null && rules.checksAllRoles()) {
            throw refusal;
        }
        int ready = 0;
        for (Member acceptor : next.acceptors()) {
            ready += isReady(acceptor, view.members(), nowNanos) ? 1 : 0;
        }
        int needed = Math.max(next.quorums().phase1(), next.quorums().phase2());
        if (ready < needed) {
            throw new MembershipChange.RefusedException(
                    "only " + ready + " of the " + next.acceptors().size() + " acceptors are heard and can vote, and "
                            + needed + " are needed",
                    true);
        }
        return next;
    }

    /**
     * Returns the change of members that lets acceptors rejoin after they have lost their stores. The change replaces
     * each lost store with the acceptor's new store. Returns null if no acceptor is rejoining.
     */
    @Nullable
    MembershipChange rejoins(Membership present, long nowNanos) {
        List<MembershipChange.Place> places = new ArrayList<>();
        for (Member acceptor : present.acceptors()) {
            AcceptorBeacon beacon = election.beaconOf(acceptor.id());
            if (beacon != null && beacon.status() == AcceptorBeacon.Status.REJOINING
                    && !election.isSilent(acceptor.id(), nowNanos)
                    && !present.names(acceptor.id(), beacon.storageId())) {
                places.add(new MembershipChange.Place(present.layout().acceptor(acceptor.id()), "", ""));
            }
        }
        return places.isEmpty() ? null : MembershipChange.of(places, List.of());
    }

    /**
     * Returns the change that raises the log to {@link Levels#FLOOR} (rule M27). Returns null if the log has that
     * level, or if no learner with a disk is heard. After a change the acceptors trim the whole log, so without such a
     * learner they would drop its only durable copy.
     */
    @Nullable
    MembershipChange raise(Membership present, long nowNanos) {
        return present.number() > 0 && present.level() < Levels.FLOOR && checks.hearsLearnerWithDisk(present, nowNanos)
                ? new MembershipChange(List.of(), List.of(), null, null, Levels.FLOOR)
                : null;
    }

    /**
     * Whether an acceptor will vote after the change. The acceptor's recent beacons must name the expected store. If
     * the present membership already names that store, the beacons must also report a status other than OUT (not
     * voting).
     */
    private boolean isReady(Member acceptor, Membership present, long nowNanos) {
        AcceptorBeacon beacon = election.beaconOf(acceptor.id());
        return beacon != null && acceptor.storageId().equals(election.storeOf(acceptor.id(), nowNanos))
                && !(beacon.status() == AcceptorBeacon.Status.OUT
                        && present.names(acceptor.id(), acceptor.storageId()));
    }

    /**
     * Refuses to add an acceptor whose store was used before. Such a store may have missed later decisions, or may
     * belong to a log that has ended.
     */
    private void requireNew(NodeId node, Membership present) throws MembershipChange.RefusedException {
        AcceptorBeacon beacon = node.type().hosts(RoleType.ACCEPTOR) && node.id() < Quorums.ACCEPTORS_MAX
                ? election.beaconOf(node.id())
                : null;
        if (beacon != null && isUsed(beacon) && !present.names(node.id(), beacon.storageId())) {
            throw new MembershipChange.RefusedException(
                    node + " has the store of a former member: stop it, empty its directory, and start it again");
        }
    }

    private static boolean isUsed(AcceptorBeacon beacon) {
        return beacon.logId().isKnown() || !beacon.promised().equals(Ballot.NONE) || beacon.highestAccepted() > 0;
    }

    /** Implements {@link Proposer#notMoved}. */
    List<NodeId> notMoved(List<MembershipChange.Place> places, Membership present, long nowNanos) {
        List<NodeId> heard = new ArrayList<>();
        for (MembershipChange.Place place : places) {
            int id = place.node().id();
            boolean moves = !place.address().isEmpty() && !place.isAlias()
                    && place.node().type().hosts(RoleType.ACCEPTOR)
                    && present.acceptors().stream()
                            .anyMatch(member -> member.id() == id && !member.address().equals(place.address()));
            StorageId store = moves ? election.storeOf(id, nowNanos) : StorageId.UNKNOWN;
            if (store.isKnown() && present.names(id, store)) {
                heard.add(place.node());
            }
        }
        return heard;
    }
}
