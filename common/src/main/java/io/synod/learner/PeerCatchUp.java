package io.synod.learner;

import io.synod.protocol.Bytes;
import io.synod.role.Effects;
import java.util.List;

/**
 * Decides whether the acceptors can still show the learner's next instance, and catches up from a peer if they cannot.
 * The learner takes a snapshot that is ahead of it, and then the peer's log after that snapshot, instance by instance.
 */
final class PeerCatchUp {

    private final LearnerSettings settings;
    private final AcceptorTracker acceptors;
    private final VoteWindow window;
    private final Repair repair;
    private final Delivery delivery;

    private boolean needed;
    private boolean checkDue;

    PeerCatchUp(LearnerSettings settings, AcceptorTracker acceptors, VoteWindow window, Repair repair,
            Delivery delivery) {
        this.settings = settings;
        this.acceptors = acceptors;
        this.window = window;
        this.repair = repair;
        this.delivery = delivery;
    }

    /** Whether acceptors have trimmed what the learner needs next, so that a peer must give it. */
    boolean isNeeded() {
        return needed;
    }

    /** To be called when the learner has delivered something, or an acceptor has trimmed: {@link #check} depends on both. */
    void checkSoon() {
        checkDue = true;
    }

    /**
     * Checks whether the acceptors can show the next instance, if anything has changed since the last check.
     *
     * @return false if the learner cannot continue, because the acceptors cannot show the instance and catching up is
     *     off
     */
    boolean check(long nowNanos, Effects effects) {
        if (!checkDue) {
            return true;
        }
        checkDue = false;
        boolean below = isBelowTrim(nowNanos);
        if (below && !settings.catchUp()) {
            return false;
        }
        if (below != needed) {
            needed = below;
            effects.output(
                    below
                            ? new LearnerNotice.PeerNeeded(window.next())
                            : new LearnerNotice.PeerNeededNoMore(window.next()));
        }
        return true;
    }

    /**
     * Returns whether the acceptors can no longer show the next instance (rule S12). That is so if an acceptor has
     * trimmed it, and too few other acceptors have voted for it at one ballot or may still do so. A reproposal cannot
     * help, because the leader proposes nothing that an acceptor has trimmed.
     */
    private boolean isBelowTrim(long nowNanos) {
        long next = window.next();
        if (window.isReady(next)) {
            return false;
        }
        int voters = window.voters(next);
        int mayVote = 0;
        int mayShow = 0;
        boolean trimmed = acceptors.trimmedElsewhere() >= next;
        for (int acceptor = 0; acceptor < settings.layout().acceptors(); acceptor++) {
            trimmed |= acceptors.trimPoint(acceptor) >= next;
            boolean voted = (voters & (1 << acceptor)) != 0;
            boolean able = acceptors.mayHave(acceptor, next) && (voted || maySendVote(acceptor, nowNanos));
            mayShow += able ? 1 : 0;
            mayVote += able && !voted ? 1 : 0;
        }
        if (!trimmed) {
            return false;
        }
        return window.isDecided(next)
                ? mayShow == 0
                : window.votesAtOneBallot(next) + mayVote < settings.quorums().phase2();
    }

    /**
     * Whether an acceptor may still send its vote. It is given up once it was asked often and sent none. Only a learner
     * that has no other source keeps waiting for a silent acceptor. A learner that may catch up turns to a peer
     * instead, and the learner inside a client begins again at the present.
     */
    private boolean maySendVote(int acceptor, long nowNanos) {
        boolean hasNoOtherSource = !settings.catchUp() && !settings.ownSessions();
        return !(repair.hasAskedOften() && (!hasNoOtherSource || acceptors.speaks(acceptor, nowNanos)));
    }

    /**
     * Whether it is still worth asking acceptors for the next instance. It is as long as some acceptor has not trimmed
     * the instance, because that acceptor may come back.
     */
    boolean asksAcceptors() {
        return !needed || acceptors.mayAnyHave(window.next());
    }

    /**
     * Continues from a snapshot of this log if one is needed, it is ahead of the learner, and there is room. Returns
     * whether the snapshot was used.
     */
    boolean restore(LearnerSnapshot snapshot, LogState state, Effects effects) {
        if (!needed || !delivery.hasRoom() || snapshot.instance() < window.next()) {
            return false;
        }
        delivery.restore(snapshot, state, effects);
        window.start(snapshot.instance() + 1);
        checkSoon();
        return true;
    }

    /**
     * Delivers a peer's batches, as far as they continue this log and there is room. Returns false if a batch differs
     * from the one that the acceptors show to be decided, which means that the peer's log is wrong.
     */
    boolean learn(long first, List<Bytes> batches, long nowNanos, Effects effects) {
        for (int i = 0; i < batches.size() && delivery.hasRoom(); i++) {
            if (first + i == window.next()) {
                Bytes batch = batches.get(i);
                long checksum = batch.checksum();
                if (!window.passNext(checksum)) {
                    return false;
                }
                delivery.deliver(acceptors.logId(), first + i, checksum, batch, nowNanos, effects);
                checkSoon();
            }
        }
        return true;
    }
}
