package io.synod.learner;

import io.synod.learner.decision.Decisions;
import io.synod.learner.output.LearnerNotice;
import io.synod.learner.session.SessionTable;
import io.synod.learner.setup.LearnerRules;
import io.synod.learner.setup.LearnerSettings;
import io.synod.learner.setup.StoreDamage;
import io.synod.learner.view.ErasureProgress;
import io.synod.learner.view.LearnerView;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.Memberships;
import io.synod.role.Effects;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Says how a configured learner stands: whether it is a member, how much it claims to hold, and what it shows. */
final class LearnerStatus {

    private final LearnerSettings settings;
    private final Decisions decisions;
    private final Delivery delivery;
    private final LearnerRules rules;

    /** The message that explains why the learner is not a member; null while the learner is a member. */
    private @Nullable String noMember;

    /** The number of the newest membership whose learners have no checkpoint that this learner lacks. */
    private int settledIn = Integer.MAX_VALUE;
    /** The last instance that no peer gave, and the reasons. */
    private long awaited;
    private String whyAwaited = "";

    LearnerStatus(LearnerSettings settings, Decisions decisions, Delivery delivery, LearnerRules rules) {
        this.settings = settings;
        this.decisions = decisions;
        this.delivery = delivery;
        this.rules = rules;
    }

    void awaitsPeers(long instance, String why) {
        awaited = instance;
        whyAwaited = why;
    }

    void checkpointsSettled(int membership) {
        settledIn = membership;
    }

    /**
     * Outputs a notice if this learner has left or joined the cluster's membership. A learner that is not a member
     * still serves its peers, and keeps delivering as long as acceptors serve it. But readers must not assume that its
     * log is complete (rule M24).
     */
    void noteWhetherMember(Memberships known, Effects effects) {
        String why = known.leaveOut(settings.layout().learner(settings.id()))
                ? "learner " + settings.id() + " is not in membership " + known.number() + " of log " + known.logId()
                        + ": it was removed, or is not added yet"
                : null;
        if (!Objects.equals(why, noMember)) {
            noMember = why;
            effects.output(new LearnerNotice.MembershipChanged(why));
        }
    }

    /** Returns the instance up to which this learner reports that it holds the log (rules S9, M22). */
    long held() {
        long durable = delivery.state().changes().tellable(delivery.durable().through());
        Memberships known = decisions.memberships();
        if (known != null && known.number() > 1) {
            return known.number() > settledIn ? rules.heldWithoutCheckpoints(durable, known.start()) : durable;
        }
        // After a restart, only an acceptor can say that the members have changed, since a snapshot does not.
        return settledIn > 1 || decisions.acceptors().isAnyOfLog() ? durable : 0;
    }

    LearnerView view(StorageId storageId, ErasureProgress erasure, long nowNanos) {
        StoreDamage damage = delivery.durable().damage();
        SessionTable sessions = delivery.state().sessions();
        return new LearnerView(
                noMember == null || decisions.isStopped() ? decisions.state() : LearnerView.State.NO_MEMBER,
                detail(),
                damage == null ? null : damage.text(),
                decisions.logId(),
                storageId,
                decisions.delivered(),
                delivery.state().values(),
                delivery.durable().through(),
                delivery.state().nextLevel(),
                Math.max(decisions.known(), decisions.delivered()),
                decisions.acceptors().source(),
                sessions.size(),
                sessions.keys().size(),
                decisions.window().bytes(),
                decisions.repairDelayMicros(),
                decisions.acceptors().views(nowNanos),
                erasure,
                delivery.state().recentHashes(),
                delivery.stats(decisions));
    }

    /** Returns why the learner has stopped or is waiting; null if it is doing neither. */
    private @Nullable String detail() {
        if (decisions.isStopped()) {
            return decisions.detail();
        }
        if (noMember != null) {
            return noMember;
        }
        if (delivery.durable().isPaused()) {
            return Learner.DISK_NEARLY_FULL;
        }
        String gap = decisions.detail();
        return gap != null && awaited == decisions.delivered() + 1 ? gap + ", but " + whyAwaited : gap;
    }
}
