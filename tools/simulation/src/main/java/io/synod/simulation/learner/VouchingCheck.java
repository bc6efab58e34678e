package io.synod.simulation.learner;

import io.synod.protocol.membership.Membership;
import io.synod.protocol.message.Report;
import io.synod.simulation.check.ClusterChecker;
import io.synod.simulation.failure.Checks;
import io.synod.simulation.reference.DecidedMembers;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a learner vouches for a change of members only when it has the snapshots of objects (rule M22). It owes
 * the snapshots that its peers had when it started or skipped part of the log, or when the change was decided. A peer
 * that has failed to answer it since then is excused, as the rule allows. So is a snapshot that the peer has lost by
 * the time at which the learner asks for a list.
 */
public final class VouchingCheck {

    /** The objects of which a peer had a usable snapshot. */
    private record Owed(HostedLearner peer, Set<String> names) {}

    private final LearnerHttp http;
    private final ClusterChecker checker;
    private final Checks checks;
    private final Map<Integer, List<Owed>> owed = new TreeMap<>();
    private @Nullable Membership newest;

    public VouchingCheck(LearnerHttp http, ClusterChecker checker, Checks checks) {
        this.http = http;
        this.checker = checker;
        this.checks = checks;
    }

    /** A learner has started or has skipped part of the log. */
    void unsettled(HostedLearner learner) {
        learner.peers().forgetFailures();
        owed.put(learner.learner().id(), http.running().stream().filter(peer -> !peer.equals(learner))
                .filter(peer -> peer.log().logId().equals(checker.logId()))
                .map(peer -> new Owed(peer, new TreeSet<>(peer.usableSnapshots().keySet()))).toList());
    }

    /** Notes what the learners owe if the members have changed. They owe no snapshot that is stored later. */
    public void noteChange() {
        Membership decided = checker.log().decided().members().newest();
        if (!Objects.equals(decided, newest)) {
            newest = decided;
            http.running().forEach(this::unsettled);
        }
    }

    /**
     * A peer lists its checkpoints for a learner. If the peer has no usable snapshot of an object now, any snapshot of
     * that object that it has later is a new one, which the learner does not owe. The list itself is not trusted, since
     * the product makes it.
     */
    void listed(int id, HostedLearner peer) {
        for (Owed one : owed.getOrDefault(id, List.of())) {
            if (one.peer.equals(peer)) {
                one.names.retainAll(peer.usableSnapshots().keySet());
            }
        }
    }

    /** A learner has recorded a report. */
    public void reported(int id, Report report) {
        noteChange();
        HostedLearner learner = http.running(id);
        DecidedMembers members = checker.log().decided().members();
        long before = members.newestStart() - 1;
        if (learner == null || !learner.learner().storing().durable() || before == 0
                || report.held() < before || !report.logId().equals(checker.logId())
                || !checker.memberLearners().contains(id)) {
            return;
        }
        Membership former = members.at(before);
        for (Owed one : owed.getOrDefault(id, List.of())) {
            int peer = one.peer.learner().id();
            boolean isPeer = checker.memberLearners().contains(peer)
                    || (former == null ? learner.knows(peer) : former.layout().learnerIds().contains(peer));
            if (isPeer && one.peer.isRunning() && !learner.peers().hasFailed(peer)) {
                Set<String> lacked = new TreeSet<>(one.names);
                lacked.retainAll(one.peer.usableSnapshots().keySet());
                lacked.removeIf(learner.checkpoints()::hasFetched);
                checks.that(lacked.isEmpty(), "M22",
                        "learner %d vouches for the members from instance %d on without %s, which learner %d has", id,
                        before + 1, lacked, peer);
            }
        }
        // Later losses are not the business of this rule.
        owed.remove(id);
    }
}
