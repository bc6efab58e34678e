package io.synod.learner;

import io.synod.protocol.NodeId;
import io.synod.protocol.message.Repropose;
import io.synod.protocol.message.ResendRequest;
import io.synod.role.Effects;
import io.synod.role.Links;
import io.synod.role.RoundTripEstimator;
import java.util.List;

/**
 * Closes gaps. The head of the window is blocked when it is not ready although it, or a later instance, is known to be
 * decided. Most gaps close by themselves, because votes and batches travel apart: how long that takes is measured, and
 * only a head blocked for longer is asked for, in ranges that grow while they are answered and shrink when they are not.
 */
final class Repair {

    private static final long PATIENCE_NANOS_MAX = 20_000_000;
    private static final int SPAN_MIN = 16;
    private static final int SPAN_AT_FIRST = 64;
    private static final int RANGES_MAX = 32;
    private static final int ATTEMPTS_UNTIL_REPROPOSE = 6;
    private static final int ATTEMPTS_MANY = 32;

    private final LearnerSettings settings;
    private final VoteWindow window;
    private final AcceptorTracker acceptors;
    private final ComingBatches coming;

    /** How long a blocked head takes to become ready by itself: estimated like a round trip, only slower. */
    private final RoundTripEstimator blockedTime = new RoundTripEstimator(16, 16, 0, 0);

    /** How long a request takes to be answered. */
    private final RoundTripEstimator replyTime = new RoundTripEstimator(8, 4, 4_000_000, 1_000_000);

    /** How much longer a blocked head is waited for while requests prove needless. */
    private long needlessNanos;
    private boolean needlessSeen;

    private boolean overLinks;
    private boolean blocked;
    private long head;
    private long headSinceNanos;
    private int attempts;
    private long waitNanos;
    private long dueNanos = Long.MAX_VALUE;

    private int span = SPAN_AT_FIRST;
    private long askedFirst;
    private long askedLast;
    private long askedNanos;
    /** What was known to be decided when it was last asked: all of it is overdue. */
    private long overdue;
    private long gapFirst;
    private long gapSinceNanos;

    private long requests;

    private List<NodeId> proposers;

    Repair(LearnerSettings settings, VoteWindow window, AcceptorTracker acceptors) {
        this.settings = settings;
        this.window = window;
        this.acceptors = acceptors;
        this.coming = new ComingBatches(settings.layout(), window, acceptors);
        this.proposers = settings.layout().proposerNodes();
    }

    /** Asks other proposers from now on: one that leads the next members proposes again among these, too. */
    void askProposers(List<NodeId> newProposers) {
        proposers = newProposers;
    }

    /** How many requests to send again were sent. */
    long requests() {
        return requests;
    }

    /** The highest instance known to be decided. */
    long known() {
        return Math.max(acceptors.watermark(), window.decidedMax());
    }

    /** How long a blocked head is left to close by itself. */
    long patienceNanos() {
        long patience = blockedTime.rtoNanos() + needlessNanos;
        return settings.repairNanosMin() + Math.min(patience, PATIENCE_NANOS_MAX);
    }

    /** A batch came that had been asked for, though it was delivered already: the next request may wait longer. */
    void onLateBatch(long instance) {
        if (!needlessSeen && attempts <= 1 && instance >= askedFirst && instance <= askedLast) {
            needlessSeen = true;
            needlessNanos = Math.min(PATIENCE_NANOS_MAX, needlessNanos + settings.repairNanosMin());
        }
    }

    /** To be called once a round, after all that is ready was taken out of the window. */
    void onRound(Links links, long nowNanos, Effects effects) {
        overLinks = links.areUsed();
        long next = window.next();
        if (overdue != 0 && next > overdue) {
            effects.output(new LearnerNotice.GapRepaired(gapFirst, overdue, nowNanos - gapSinceNanos));
            overdue = 0;
        }
        long known = known();
        if (head != next && blocked) {
            headCame(next, nowNanos);
        }
        if (next > known) {
            blocked = false;
            dueNanos = Long.MAX_VALUE;
            return;
        }
        if (!blocked || head != next) {
            newHead(next, nowNanos);
        }
        if (overLinks && nowNanos >= dueNanos) {
            boolean wasAsked = overdue != 0 && next <= askedLast;
            dueNanos = coming.untilNanos(links, wasAsked ? askedNanos : headSinceNanos, wasAsked, nowNanos);
        }
        if (nowNanos >= dueNanos) {
            askAgain(known, nowNanos, effects);
        } else if (overdue > askedLast && next <= askedLast && askedLast - next < span / 2) {
            // Half of what was asked for has come: ask for the next part while the rest is on its way.
            long last = lastOf(askedLast + 1, overdue);
            if (last > askedLast) {
                ask(askedLast + 1, last, nowNanos, effects);
                askedLast = last;
            }
        }
    }

    private void newHead(long next, long nowNanos) {
        blocked = true;
        head = next;
        headSinceNanos = nowNanos;
        attempts = 0;
        if (next > askedLast || overdue == 0) {
            dueNanos = overdue >= next ? nowNanos : nowNanos + patienceNanos();
        } else {
            // It was asked for together with others that came: the answer is on its way.
            waitNanos = replyWaitNanos();
            dueNanos = nowNanos + waitNanos;
        }
    }

    private void headCame(long next, long nowNanos) {
        long blockedNanos = nowNanos - headSinceNanos;
        needlessNanos -= needlessNanos / 16;
        // What took longer than an answer takes was lost, and came because another learner asked: it says nothing of how long to wait.
        if (attempts == 0 && head > askedLast && blockedNanos <= replyWaitNanos()) {
            blockedTime.onSample(blockedNanos);
        } else if (attempts == 1) {
            replyTime.onSample(nowNanos - askedNanos);
        }
        if (next > askedLast && attempts <= 1 && askedLast >= head) {
            span = Math.min(settings.resendInstancesMax(), 2 * span);
        }
    }

    private long replyWaitNanos() {
        long wait = replyTime.rtoNanos() + settings.repairNanosMin();
        return Math.min(settings.repairNanosMax(), wait);
    }

    private void askAgain(long known, long nowNanos, Effects effects) {
        if (attempts == 0) {
            waitNanos = replyWaitNanos();
        } else {
            waitNanos = Math.min(settings.repairNanosMax(), 2 * waitNanos);
            span = Math.max(SPAN_MIN, span / 2);
        }
        if (overdue == 0) {
            gapFirst = head;
            gapSinceNanos = headSinceNanos;
        }
        overdue = Math.max(overdue, known);
        needlessSeen = false;
        askedFirst = head;
        askedLast = lastOf(head, known);
        ask(head, askedLast, nowNanos, effects);
        if (attempts >= 1) {
            repropose(nowNanos, effects);
        }
        attempts++;
        dueNanos = nowNanos + waitNanos;
    }

    private long lastOf(long first, long known) {
        return Math.min(Math.min(known, window.last()), first + span - 1);
    }

    /** Asks for what is missing of a range: votes from all, batches from one, which changes with each attempt. */
    private void ask(long first, long last, long nowNanos, Effects effects) {
        askedNanos = nowNanos;
        int ranges = 0;
        long instance = first;
        while (instance <= last && ranges < RANGES_MAX) {
            if (window.isReady(instance)) {
                instance++;
                continue;
            }
            long from = instance;
            boolean votes = !window.isDecided(from);
            while (instance <= last && !window.isReady(instance) && votes == !window.isDecided(instance)) {
                instance++;
            }
            askRange(from, instance - 1, votes, nowNanos, effects);
            ranges++;
        }
    }

    private void askRange(long first, long last, boolean votes, long nowNanos, Effects effects) {
        int count = settings.layout().acceptors();
        int source = sourceOf(first, nowNanos);
        coming.askedOf(source);
        // A batch that is here is mostly the decided one: only the votes can tell, and they cost less.
        boolean batches = !(overLinks && votes && window.hasBatch(first));
        for (int acceptor = 0; acceptor < count; acceptor++) {
            if (acceptor == source || votes && settings.layout().acceptorIds().contains(acceptor)
                    && acceptors.trimPoint(acceptor) < last) {
                boolean values = batches && acceptor == source;
                effects.send(settings.layout().acceptor(acceptor),
                        new ResendRequest(first, last, values, values && acceptors.asksForEnvelopes()));
                requests++;
            }
        }
    }

    /** The usual source first, then the others in turn; one that is silent or has trimmed the instance only if no other is left. */
    private int sourceOf(long instance, long nowNanos) {
        int count = settings.layout().acceptors();
        int turn = acceptors.source() + attempts;
        for (int step = 0; step < count; step++) {
            int candidate = (turn + step) % count;
            if (acceptors.speaks(candidate, nowNanos) && acceptors.trimPoint(candidate) < instance) {
                return candidate;
            }
        }
        return settings.layout().acceptorIds().contains(turn % count) ? turn % count : acceptors.source();
    }

    /**
     * Asks the proposers to propose again what is at or below the watermark, if all acceptors that speak have sent their votes
     * and no ballot has a quorum: an acceptor is down, or a decision was seen at two ballots.
     */
    private void repropose(long nowNanos, Effects effects) {
        long end = head;
        long last = Math.min(askedLast, acceptors.watermark());
        while (end <= last && !window.isDecided(end)
                && (attempts >= ATTEMPTS_UNTIL_REPROPOSE || haveAllVoted(end, nowNanos))) {
            end++;
        }
        if (end > head) {
            effects.send(proposers, new Repropose(head, end - 1));
            effects.output(new LearnerNotice.ReproposeAsked(head, end - 1));
        }
    }

    private boolean haveAllVoted(long instance, long nowNanos) {
        int voters = window.voters(instance);
        for (int acceptor = 0; acceptor < settings.layout().acceptors(); acceptor++) {
            if (acceptors.speaks(acceptor, nowNanos) && (voters & (1 << acceptor)) == 0) {
                return false;
            }
        }
        return true;
    }

    /** Whether the next instance was asked for so often that an acceptor that has not answered will not. */
    boolean hasAskedOften() {
        return blocked && attempts >= ATTEMPTS_MANY;
    }

    long nextDeadlineNanos() {
        return dueNanos;
    }
}
