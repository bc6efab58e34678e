package io.synod.acceptor;

import io.synod.acceptor.setup.AcceptorRules;
import io.synod.acceptor.setup.AcceptorSettings;
import io.synod.acceptor.state.AcceptedBatches;
import io.synod.acceptor.state.AcceptorWrite.TrimAdvanced;
import io.synod.protocol.Ids;
import io.synod.protocol.membership.Member;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.AcceptorBeacon.Status;
import io.synod.protocol.message.Report;
import io.synod.protocol.message.TrimRequest;
import io.synod.protocol.message.TrimState;
import io.synod.role.Effects;
import io.synod.role.Sender;
import java.util.List;

/**
 * Drops the instances that learners ask to trim. An instance is dropped only if enough learners (the <i>trim
 * quorum</i>) hold it durably. A smaller quorum is enough if the acceptor is nearly full, or if members have changed.
 * The smaller quorum keeps slow or dead learners from stopping the cluster (rule S9). If only some learners have
 * disks, those must also form a quorum among themselves.
 */
final class Trimming {

    private final AcceptorSettings settings;
    private final AcceptorRules rules;
    private final LogFormation formation;
    private final AcceptedBatches accepted;
    private final AcceptorCounters counters;
    private final LearnerReports reports;
    private Ids learners;
    private int quorum;

    /** The last instance that former members decided; 0 until members change. */
    private long lastOfFormer;

    Trimming(AcceptorSettings settings, AcceptorRules rules, LogFormation formation, AcceptedBatches accepted,
            AcceptorCounters counters) {
        this.settings = settings;
        this.rules = rules;
        this.formation = formation;
        this.accepted = accepted;
        this.counters = counters;
        this.reports = new LearnerReports(settings.layout().learnerIds(), accepted.hasStore());
        this.learners = settings.layout().learnerIds();
        this.quorum = settings.trimQuorum();
    }

    /**
     * Takes the learners and the trim quorum from the newest membership. Until members change for the first time, this
     * acceptor's own configuration applies.
     */
    void use(Memberships memberships, long nowNanos) {
        Membership newest = memberships.newest();
        if (newest.number() > 1) {
            Membership before = memberships.previous();
            List<Integer> stay = newest.learners().stream()
                    .filter(learner -> rules.isSameLearner(learner, before)).map(Member::id).toList();
            learners = newest.layout().learnerIds();
            quorum = Math.max(newest.trimQuorum(), settings.trimMin());
            lastOfFormer = memberships.start() - 1;
            reports.use(learners, Ids.of(stay), nowNanos);
        }
    }

    void onReport(Sender from, Report report, long nowNanos, Effects effects) {
        reports.heardFrom(from.id(), nowNanos);
        if (formation.status() != Status.VOTING) {
            counters.notVoting++;
            if (report.storageId().isKnown()) {
                // An acceptor that does not vote must ignore how much of the log the learner holds. Record only the
                // storage id, so that a delayed report with an older storage id can be recognized.
                reports.report(from.id(), from.incarnation(), report.storageId(), 0);
            }
        } else if (!report.logId().equals(formation.logId()) || !report.storageId().isKnown()) {
            counters.foreign++;
        } else {
            reports.report(from.id(), from.incarnation(), report.storageId(), report.held());
            trimAsFarAsAllowed(nowNanos, effects);
        }
    }

    void onRequest(Sender from, TrimRequest request, long nowNanos, Effects effects) {
        reports.heardFrom(from.id(), nowNanos);
        if (formation.status() != Status.VOTING) {
            counters.notVoting++;
            return;
        }
        reports.ask(request.instance());
        exclude(request, nowNanos);
        trimAsFarAsAllowed(nowNanos, effects);
        effects.send(from.node(),
                new TrimState(reports.asked(), accepted.trimPoint(), reports.excluded(), reports.durable()));
    }

    /**
     * Trims through the instance of an erasure as soon as enough learners hold it (rule E5).
     *
     * @return false if the request is ignored, because no learner is known to hold that instance
     */
    boolean onErasure(Sender from, long instance, long nowNanos, Effects effects) {
        reports.heardFrom(from.id(), nowNanos);
        if (!rules.mayTrimForErasure(instance, Math.max(accepted.trimPoint(), reports.durableAt(learners, 1)))) {
            return false;
        }
        reports.ask(instance);
        trimAsFarAsAllowed(nowNanos, effects);
        return true;
    }

    private void exclude(TrimRequest request, long nowNanos) {
        long goneNanos = Math.max(request.goneNanos(), settings.leaseNanos());
        for (int learner : request.excluded()) {
            if (learners.contains(learner)
                    && rules.mayExclude(reports.silentNanos(learner, nowNanos), goneNanos)) {
                reports.exclude(learner);
            }
        }
    }

    /**
     * While the acceptor is nearly full, tries to trim in every round of the event loop. Waiting for a learner's next
     * report would be too slow, because the acceptor could be full by then.
     */
    void onRound(long nowNanos, Effects effects) {
        if (accepted.isNearlyFull() && formation.status() == Status.VOTING) {
            trimAsFarAsAllowed(nowNanos, effects);
        }
    }

    private void trimAsFarAsAllowed(long nowNanos, Effects effects) {
        int min = min();
        long to = allowedBy(learners, quorum, min, nowNanos);
        if (to > accepted.trimPoint() && reports.isAnyInMemory()) {
            Ids disks = reports.withDisks();
            if (reports.awaitsAny(disks)) {
                int diskQuorum = Math.max(min, Math.min(quorum, disks.count() / 2 + 1));
                to = Math.min(to, allowedBy(disks, diskQuorum, min, nowNanos));
            }
        }
        if (to > accepted.trimPoint()) {
            effects.write(new TrimAdvanced(to));
            accepted.trim(to);
        }
    }

    /** Returns the instance up to which the reports of some learners allow the trim that was asked for. */
    private long allowedBy(Ids among, int usualQuorum, int min, long nowNanos) {
        long to = rules.trimBound(reports.asked(), reports.durableAt(among, usualQuorum));
        if (to < lastOfFormer) {
            int needed = rules.trimQuorumAfterChange(usualQuorum, min,
                    reports.heardWithin(among, settings.leaseNanos(), nowNanos));
            to = Math.max(to,
                    Math.min(lastOfFormer, rules.trimBound(reports.asked(), reports.durableAt(among, needed))));
        }
        if (rules.mayTrimByMin(accepted.isNearlyFull())) {
            long most = rules.trimBound(reports.asked(), reports.durableAt(among, min));
            // Trim only until the acceptor is half full, so that slower learners can still fetch the remaining
            // instances from this acceptor.
            to = most <= accepted.trimPoint() ? to : Math.max(to, Math.min(most, accepted.halfFullPoint()));
        }
        return to;
    }

    /** Returns the smaller trim quorum, whose default follows the present learners. */
    int min() {
        return AcceptorSettings.trimMinOf(settings.trimMin(), quorum, reports.disks());
    }

    /** Starts measuring the silence of every learner from now. */
    void start(long nowNanos) {
        reports.start(nowNanos);
    }

    /** Records the present incarnation of a configured learner. */
    void onIncarnation(int learner, long incarnation, long nowNanos) {
        reports.heardFrom(learner, nowNanos);
        reports.onIncarnation(learner, incarnation);
    }

    /** The highest trim point that a learner has requested. */
    long asked() {
        return reports.asked();
    }

    /** The ids of the learners that trimming does not wait for, by rising id. */
    List<Integer> excluded() {
        return reports.excluded();
    }

    /**
     * The ids of the learners that lack trimmed instances, by rising id. A learner that has not yet had the time to
     * report is not listed.
     */
    List<Integer> leftOut(long nowNanos) {
        return reports.below(accepted.trimPoint(), nowNanos, settings.leaseNanos());
    }

    /** The instance up to which each configured learner holds the log durably, by learner id; 0 if it is not known. */
    List<Long> durable() {
        return reports.durable();
    }
}
