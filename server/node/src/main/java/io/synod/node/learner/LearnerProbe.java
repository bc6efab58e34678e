package io.synod.node.learner;

import io.synod.learner.Learner;
import io.synod.learner.view.LearnerView;
import io.synod.node.status.Condition;
import io.synod.node.status.RoleProbe;
import io.synod.node.status.StoreProbe;
import io.synod.protocol.Quorums;
import io.synod.protocol.RoleType;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Shows the learner in the {@code paxos} endpoint and in health. */
final class LearnerProbe implements RoleProbe<LearnerView> {

    /** A learner has caught up when it delivers within this time all that it knew to be decided. */
    private static final long LAG_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

    private final Learner learner;
    private final Quorums quorums;
    private final StoreProbe store;
    /** Once this is true, neither a burst of values nor the loss of the quorum makes all learners unready together. */
    private volatile boolean hasCaughtUp;

    private long target = Long.MAX_VALUE;
    private long targetNanos;

    LearnerProbe(Learner learner, Quorums quorums, StoreProbe store) {
        this.store = store;
        this.learner = learner;
        this.quorums = quorums;
    }

    @Override
    public RoleType role() {
        return RoleType.LEARNER;
    }

    @Override
    public LearnerView view(long nowNanos) {
        LearnerView view = learner.view(nowNanos);
        if (!hearsQuorum(view) || target == Long.MAX_VALUE || nowNanos - targetNanos > LAG_NANOS_MAX) {
            target = hearsQuorum(view) ? view.known() : Long.MAX_VALUE;
            targetNanos = nowNanos;
        }
        hasCaughtUp = (view.state() == LearnerView.State.CURRENT || view.state() == LearnerView.State.BEHIND)
                && (hasCaughtUp || view.delivered() >= target);
        // The role does not know which of its holes the cluster has given up.
        return view.damage() == null ? view : view.withDamage(store.damage());
    }

    /** The number of acceptors may have changed since the quorums were configured. */
    private boolean hearsQuorum(LearnerView view) {
        int acceptors = view.acceptors().size();
        return speaking(view) >= (acceptors == quorums.acceptors() ? quorums.phase2() : acceptors / 2 + 1);
    }

    private static long speaking(LearnerView view) {
        return view.acceptors().stream().filter(LearnerView.AcceptorView::speaks).count();
    }

    @Override
    public Condition quorum(LearnerView view) {
        long speaking = speaking(view);
        String known = speaking + " of " + view.acceptors().size() + " acceptors answer";
        return switch (view.state()) {
            case STARTING, CURRENT, BEHIND, CATCHING_UP ->
                    view.detail() != null
                            ? Condition.notOk(view.detail())
                            : speaking >= quorums.phase2()
                                    ? Condition.ok(known)
                                    : Condition.notOk(known + ", " + quorums.phase2() + " are needed");
            case NO_MEMBER, BELOW_TRIM, HASH_DIFFERS, TWO_VALUES, OTHER_LOG, STORE_FAILED ->
                    Condition
                            .notOk("delivers no more (" + view.state().name().toLowerCase(Locale.ROOT).replace('_', ' ')
                                    + "): " + view.detail());
        };
    }

    @Override
    public @Nullable String absence(LearnerView view) {
        return removal(view);
    }

    @Override
    public @Nullable String pending(LearnerView view) {
        return hasCaughtUp ? null : "has not caught up: it has delivered " + view.delivered() + " of " + view.known()
                + " instances that it knows of; " + quorum(view).text();
    }

    /** A learner that has delivered nothing is not removed: it waits to be added, and must be ready for that. */
    @Override
    public @Nullable String removal(LearnerView view) {
        return view.state() == LearnerView.State.NO_MEMBER && view.delivered() > 0 ? view.detail() : null;
    }
}
