package io.synod.learner;

import io.synod.protocol.Bytes;
import io.synod.role.Effects;
import java.util.List;

/**
 * Decides whether the acceptors can still supply the learner's next instance. If they cannot, the learner catches up
 * from another learner (a peer). The learner first takes the peer's snapshot, if that snapshot is ahead of the
 * learner's position. Then it takes the peer's log after that snapshot, instance by instance.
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

    /** Whether acceptors have trimmed the instance that the learner needs next, so that a peer must supply it. */
    boolean isNeeded() {
        return needed;
    }

    /**
     * Makes the next {@link #check} examine the acceptors again. Call this when the learner has delivered an instance
     * or an acceptor has trimmed, because either event may change the result.
     */
    void checkSoon() {
        checkDue = true;
    }

    /**
     * Updates {@link #isNeeded} by checking whether the acceptors can still supply the next instance, and outputs a
     * notice if the answer has changed. The check runs only if {@link #checkSoon} was called since the last check.
     *
     * @return false if the learner cannot continue, because the acceptors cannot supply the instance and catching up is
     *     turned off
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
     * Returns whether the acceptors can no longer supply the next instance (rule S12). The learner needs both the batch
     * and a quorum of votes at one ballot. The result is true if an acceptor has trimmed the instance, and the other
     * acceptors cannot provide the missing votes or batch. Proposing the instance again cannot help, because the leader
     * proposes nothing that an acceptor has trimmed.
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
            boolean able = acceptors.mayHave(acceptor, next)
                    && (voted ? maySendBatch(acceptor, nowNanos) : maySendVote(acceptor, nowNanos));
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
     * Whether an acceptor may still send its vote. After many unanswered requests the learner gives up on the vote: a
     * configured learner turns to a peer, and the learner inside a client restarts at the end of the log. A configured
     * learner with catching up turned off can do neither, so it keeps waiting for a silent acceptor to come back.
     */
    private boolean maySendVote(int acceptor, long nowNanos) {
        return !(repair.hasAskedOften() && (hasOtherSource() || acceptors.speaks(acceptor, nowNanos)));
    }

    /**
     * Whether an acceptor that has voted may still send the batch. As long as the learner hears from the acceptor, it
     * keeps waiting, because a large batch can take a long time on a slow network. A silent acceptor may have died
     * after its vote, so the learner stops expecting the batch after many unanswered requests. The exception is a
     * configured learner with catching up turned off. It has no alternative, and keeps waiting.
     */
    private boolean maySendBatch(int acceptor, long nowNanos) {
        return !repair.hasAskedOften() || acceptors.speaks(acceptor, nowNanos) || !hasOtherSource();
    }

    private boolean hasOtherSource() {
        return settings.catchUp() || settings.ownSessions();
    }

    /**
     * Whether it is still worth asking acceptors for the next instance. Asking is worthwhile as long as some acceptor
     * has not trimmed the instance, because even a silent acceptor may come back and supply it.
     */
    boolean asksAcceptors() {
        return !needed || acceptors.mayAnyHave(window.next());
    }

    /**
     * Continues from a peer's snapshot of this log, and returns whether the snapshot was used. The snapshot is used
     * only if the learner needs a peer and the snapshot is ahead of the learner. It is not used while delivery has to
     * wait ({@link Delivery#hasRoom}).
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
     * Delivers a peer's batches from this learner's next instance on, as long as delivery has room. Returns false if a
     * batch differs from the batch that a quorum of acceptors has voted for, which means that the peer's log is wrong.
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
