package io.synod.proposer;

import io.synod.proposer.setup.ProposerSettings;
import io.synod.protocol.NodeId;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.MembershipChange;
import io.synod.protocol.membership.MembershipChange.Place;
import io.synod.protocol.membership.MembershipChange.RefusedException;
import io.synod.protocol.message.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the nodes of a new membership are running. The leader makes these checks before it proposes the
 * membership, so that the cluster keeps working after the change (rules M9, M22).
 */
final class MemberChecks {

    private final NodeId self;
    private final int learnersMin;
    private final MemberProbes probes;
    private final Election election;
    private final KnownPositions known;

    MemberChecks(ProposerSettings settings, MemberProbes probes, Election election, KnownPositions known) {
        this.self = settings.layout().proposer(settings.id());
        this.learnersMin = settings.changes().learnersMin();
        this.probes = probes;
        this.election = election;
        this.known = known;
    }

    /**
     * Checks the membership {@code next}, which results from a change. Returns the reason why that membership must not
     * be proposed now, or null if it may be proposed.
     */
    @Nullable
    RefusedException refusal(MembershipChange change, Membership present, Membership next, long nowNanos) {
        // Each check also probes the nodes that it needs. Run all checks before returning any refusal, so that all
        // nodes are probed at the same time.
        List<@Nullable RefusedException> refusals = new ArrayList<>();
        for (Place place : change.put()) {
            if (!present.nodes().contains(place.node()) || moves(place.node(), present, next)) {
                refusals.add(ofPlace(place, next, nowNanos));
            }
        }
        refusals.add(ofProposers(next, nowNanos));
        if (present.layout().learnerNodes().stream()
                .anyMatch(learner -> !next.nodes().contains(learner) || moves(learner, present, next))) {
            refusals.add(ofLearners(present, next, nowNanos));
        }
        return refusals.stream().filter(Objects::nonNull).findFirst().orElse(null);
    }

    private static boolean moves(NodeId node, Membership present, Membership next) {
        return !present.addressOf(node).equals(next.addressOf(node));
    }

    private @Nullable RefusedException ofPlace(Place place, Membership next, long nowNanos) {
        NodeId node = place.node();
        if (node.equals(self)) {
            if (place.isAlias()) {
                // A host may know itself by a name that nobody else resolves, so another node must try the name.
                return new RefusedException(node + " leads, and cannot check its own new name: move the leader first,"
                        + " by 'synod members lead' or by a restart of " + node);
            }
            // If the cluster has only one proposer, a second one must be added before the first can change its address.
            // Otherwise no leader would be left to tell the other nodes of the new address.
            return new RefusedException(node + " leads, so it still runs at its old address: "
                    + (next.proposers().size() == 1 ? "add another proposer, then " : "")
                    + "stop it there, and start it at the new address first");
        }
        if (!probes.isAt(node, next.addressOf(node), nowNanos)) {
            return place.notHeard();
        }
        Report report = probes.reportOf(node, next.addressOf(node), nowNanos);
        return report != null && report.held() > 0 && report.logId().isKnown() && !isOfLog(report)
                ? new RefusedException(node + " has the store of another log, " + report.logId()
                        + ": start it on an empty directory")
                : null;
    }

    private @Nullable RefusedException ofProposers(Membership next, long nowNanos) {
        List<NodeId> proposers = next.layout().proposerNodes();
        if (proposers.contains(self)
                || proposers.stream().anyMatch(node -> probes.isAt(node, next.addressOf(node), nowNanos))) {
            return null;
        }
        return new RefusedException("nobody would lead, since none of " + proposers
                + " is heard: start one of them, or add another first", true);
    }

    private @Nullable RefusedException ofLearners(Membership present, Membership next, long nowNanos) {
        int needed = Math.min(learnersMin, present.learners().size());
        if (next.learners().size() < needed) {
            return new RefusedException(needed + " learners must stay (paxos.quorum.trim-min): add another first");
        }
        long trimmed = known.trimmed();
        // A learner that may lack snapshots of objects reports less than the last change has trimmed.
        int holding = 0;
        for (NodeId learner : next.layout().learnerNodes()) {
            Report report = probes.reportOf(learner, next.addressOf(learner), nowNanos);
            boolean holds = report != null
                    && (isOfLog(report) ? report.held() >= trimmed : trimmed == 0 && !report.logId().isKnown());
            holding += holds ? 1 : 0;
        }
        return holding >= needed ? null
                : new RefusedException("only learners have the log up to instance " + trimmed + ", and " + holding
                        + " of the learners that stay report that they hold it, but " + needed
                        + " must hold it: start those learners, or add another"
                        + " learner and let it catch up first. A learner also does not count while it lacks snapshots"
                        + " of objects, which its log output names", true);
    }

    /** Probes the learners, and returns whether one that has the log on a disk has recently answered. */
    boolean hearsLearnerWithDisk(Membership present, long nowNanos) {
        for (NodeId learner : present.layout().learnerNodes()) {
            // An operator may be moving the learner. A probe of its former address would void that change's probe.
            Report report = probes.reportOf(learner, probes.addressOf(learner, present), nowNanos);
            if (report != null && isOfLog(report) && !report.storageId().isInMemory()) {
                return true;
            }
        }
        return false;
    }

    private boolean isOfLog(Report report) {
        return report.logId().equals(election.logId());
    }
}
