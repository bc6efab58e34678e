package io.synod.learner;

import io.synod.protocol.LogId;
import io.synod.protocol.message.TrimRequest;
import io.synod.protocol.message.TrimState;
import io.synod.role.Effects;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.TreeSet;

/**
 * Asks acceptors to trim: by itself after so many instances or bytes, or when an acceptor is nearly full, and for requests
 * from outside, which get an outcome. It only asks; acceptors trim what is durable at the trim quorum of learners (rule S9).
 */
final class TrimRequester {

    private static final long RESEND_NANOS = 50_000_000;
    private static final long IDLE_RESEND_NANOS = 1_000_000_000;
    private static final long NEARLY_FULL_NANOS = 100_000_000;
    private static final long ANSWER_NANOS = 1_500_000_000;
    private static final long MARK_INSTANCES = 64;
    private static final int REQUESTS_MAX = 64;

    /** How many bytes were delivered up to an instance. */
    private record Mark(long instance, long bytes) {}

    private static final class Request {
        final long number;
        final long instance;
        /** What acceptors are asked to trim; 0 asks only for their state. */
        final long wanted;
        /** The learners that acceptors are asked not to wait for. */
        final List<Integer> gone;
        final long deadlineNanos;
        int answered;

        Request(long number, long instance, long wanted, List<Integer> gone, long deadlineNanos) {
            this.number = number;
            this.instance = instance;
            this.wanted = wanted;
            this.gone = gone;
            this.deadlineNanos = deadlineNanos;
        }
    }

    private LearnerSettings settings;
    private final ArrayDeque<Mark> marks = new ArrayDeque<>();
    private final ArrayDeque<Request> requests = new ArrayDeque<>();
    private long[] asked;
    private long[] trimPoints;
    /** Up to where the log is durable at each learner, as each acceptor's newest answer says: by acceptor, then by learner. */
    private long[][] durable;

    /** The learners that are not to be waited for, until they report. */
    private final TreeSet<Integer> excluded = new TreeSet<>();
    /** The learners that each acceptor does not wait for, as its newest answer says. */
    private final List<List<Integer>> excludedAt = new ArrayList<>();

    private long bytes;
    private long askedAtInstance;
    private long askedAtBytes;
    private long target;
    private long trimmed;
    /** When a trim that is due is asked for, if no other learner has had it done by then. */
    private long askNanos = Long.MAX_VALUE;
    private long nextSendNanos = Long.MAX_VALUE;
    /** The last instance that former members decided, and when acceptors are asked to trim it. */
    private long takenOverAt;
    private long takeOverNanos = Long.MAX_VALUE;
    private long nextNearlyFullNanos = Long.MIN_VALUE;

    TrimRequester(LearnerSettings settings) {
        this.settings = settings;
        this.asked = new long[settings.layout().acceptors()];
        this.trimPoints = new long[settings.layout().acceptors()];
        this.durable = new long[settings.layout().acceptors()][settings.layout().learners()];
        Arrays.fill(trimPoints, TrimOutcome.NOT_ANSWERED_YET);
        excludedAt.addAll(Collections.nCopies(settings.layout().acceptors(), List.of()));
    }

    /** Asks other acceptors from now on. */
    void use(LearnerSettings members, Effects effects) {
        while (!requests.isEmpty()) {
            finish(requests.removeFirst(), effects);
        }
        settings = members;
        asked = new long[members.layout().acceptors()];
        trimPoints = new long[members.layout().acceptors()];
        durable = new long[members.layout().acceptors()][members.layout().learners()];
        Arrays.fill(trimPoints, TrimOutcome.NOT_ANSWERED_YET);
        excludedAt.clear();
        excludedAt.addAll(Collections.nCopies(members.layout().acceptors(), List.of()));
    }

    /**
     * Other members have taken over. After a while acceptors are asked to trim what was decided before, whether this learner asks for other
     * trims or not: until that is done no other change can be made, and those that left may not go (rules M9, M10).
     */
    void onTakeOver(long before, long nowNanos) {
        takenOverAt = before;
        takeOverNanos = nowNanos + Math.max(settings.trim().takeOverNanos(), settings.leaseNanos());
    }

    /** Another log was joined before anything was delivered: what acceptors said of the former does not count any more. */
    void forget() {
        Arrays.fill(asked, 0);
        Arrays.fill(trimPoints, TrimOutcome.NOT_ANSWERED_YET);
        for (long[] atLearners : durable) {
            Arrays.fill(atLearners, 0);
        }
    }

    void delivered(long instance, int batchBytes, long nowNanos) {
        LearnerSettings.Trim trim = settings.trim();
        if (!trim.allowed()) {
            return;
        }
        bytes += batchBytes;
        if (instance % MARK_INSTANCES == 0) {
            marks.addLast(new Mark(instance, bytes));
        }
        if (instance - askedAtInstance >= trim.everyInstances() || bytes - askedAtBytes >= trim.everyBytes()) {
            countFrom(instance);
            askNanos = Math.min(askNanos, nowNanos + trim.othersFirstNanos());
        }
    }

    private void countFrom(long instance) {
        askedAtInstance = instance;
        askedAtBytes = bytes;
    }

    /** An acceptor has trimmed. If another learner asked for it, this one need not ask for as long as after a trim of its own. */
    void onTrimPoint(long trimPoint, long delivered) {
        if (trimPoint > Math.max(target, trimmed)) {
            countFrom(delivered);
            askNanos = Long.MAX_VALUE;
        }
        trimmed = Math.max(trimmed, trimPoint);
    }

    private void ask(long wanted, long nowNanos) {
        if (wanted > target) {
            target = wanted;
            nextSendNanos = nowNanos;
        }
    }

    /**
     * An acceptor is nearly full. However few instances were delivered since the last request, it is asked to trim all but the slack, and
     * if that is trimmed already, the slack too: a full acceptor accepts nothing, so nothing more would ever be delivered, and no
     * further trim asked for.
     */
    void onNearlyFull(long trimPoint, long delivered, long nowNanos) {
        if (!settings.trim().allowed() || nowNanos < nextNearlyFullNanos) {
            return;
        }
        nextNearlyFullNanos = nowNanos + NEARLY_FULL_NANOS;
        long wanted = Math.max(target, beforeSlack(delivered));
        if (wanted <= trimPoint) {
            wanted = delivered;
        }
        countFrom(delivered);
        ask(wanted, nowNanos);
    }

    /** The newest marked instance with enough after it: the slack in instances, or a quarter of the trim bytes. */
    private long beforeSlack(long instance) {
        long before = 0;
        for (Iterator<Mark> it = marks.iterator(); it.hasNext(); it.remove()) {
            Mark mark = it.next();
            if (instance - mark.instance() < settings.trim().slackInstances()
                    && bytes - mark.bytes() < settings.trim().everyBytes() / 4) {
                break;
            }
            before = mark.instance();
        }
        return before;
    }

    /**
     * Takes a request from outside. Acceptors are not asked to trim what this learner has not delivered: they would trim right up to it
     * for a long time to come, and cut off clients' learners.
     *
     * @param gone the learners that acceptors are not to wait for: those that any acceptor excludes are named in all later requests too,
     *     until they report
     */
    void request(long number, long instance, List<Integer> gone, long delivered, long nowNanos, Effects effects) {
        if (!settings.trim().allowed()) {
            output(new Request(number, instance, 0, List.of(), nowNanos), TrimOutcome.Kind.NOT_ALLOWED, effects);
            return;
        }
        List<Integer> others = gone.stream().filter(this::isOther).distinct().toList();
        excluded.addAll(others);
        if (requests.size() >= REQUESTS_MAX) {
            finish(requests.removeFirst(), effects);
        }
        long wanted = instance <= delivered ? instance : 0;
        requests.addLast(new Request(number, instance, wanted, others, nowNanos + ANSWER_NANOS));
        nextSendNanos = nowNanos;
    }

    private boolean isOther(int learner) {
        return learner != settings.id() && settings.layout().learnerIds().contains(learner);
    }

    /** A learner has reported: it is waited for again. */
    void onReport(int learner) {
        excluded.remove(learner);
    }

    /**
     * An acceptor has restarted, and has forgotten what it was asked. It is asked again, until it excludes the same learners: it does so only
     * when they have been silent for long enough.
     */
    void onRestart(int acceptor, long nowNanos) {
        asked[acceptor] = 0;
        excludedAt.set(acceptor, List.of());
        if (target > 0 || !excluded.isEmpty()) {
            nextSendNanos = Math.min(nextSendNanos, nowNanos);
        }
    }

    void onTrimState(int acceptor, TrimState state, Effects effects) {
        asked[acceptor] = state.asked();
        trimPoints[acceptor] = Math.max(trimPoints[acceptor], state.trimPoint());
        excludedAt.set(acceptor, state.excluded());
        long[] atLearners = durable[acceptor];
        for (int learner = 0; learner < Math.min(atLearners.length, state.held().size()); learner++) {
            atLearners[learner] = state.held().get(learner);
        }
        for (Iterator<Request> it = requests.iterator(); it.hasNext();) {
            Request request = it.next();
            request.answered |= 1 << acceptor;
            if (Integer.bitCount(request.answered) == settings.quorums().acceptors() && isTrimmed(request)) {
                it.remove();
                finish(request, effects);
            }
        }
    }

    void onRound(LogId logId, long delivered, long nowNanos, Effects effects) {
        if (nowNanos >= askNanos) {
            askNanos = Long.MAX_VALUE;
            ask(beforeSlack(delivered), nowNanos);
        }
        if (nowNanos >= takeOverNanos) {
            takeOverNanos = Long.MAX_VALUE;
            ask(takenOverAt, nowNanos);
        }
        while (!requests.isEmpty() && nowNanos >= requests.getFirst().deadlineNanos) {
            finish(requests.removeFirst(), effects);
        }
        if (nowNanos < nextSendNanos) {
            return;
        }
        long wanted = target;
        for (Request asking : requests) {
            wanted = Math.max(wanted, asking.wanted);
        }
        TrimRequest request = new TrimRequest(logId, wanted, List.copyOf(excluded), settings.trim().goneNanos());
        boolean sent = false;
        for (int acceptor = 0; acceptor < asked.length; acceptor++) {
            if (settings.layout().acceptorIds().contains(acceptor) && (!requests.isEmpty() || asked[acceptor] < wanted
                    || !excludedAt.get(acceptor).containsAll(excluded))) {
                effects.send(settings.layout().acceptor(acceptor), request);
                sent = true;
            }
        }
        nextSendNanos = sent ? nowNanos + (requests.isEmpty() ? IDLE_RESEND_NANOS : RESEND_NANOS) : Long.MAX_VALUE;
    }

    private boolean isTrimmed(Request request) {
        for (int acceptor = 0; acceptor < trimPoints.length; acceptor++) {
            if ((request.answered & (1 << acceptor)) != 0 && trimPoints[acceptor] < request.instance) {
                return false;
            }
        }
        return true;
    }

    private void finish(Request request, Effects effects) {
        TrimOutcome.Kind kind = TrimOutcome.Kind.NOT_ANSWERED;
        if (Integer.bitCount(request.answered) >= settings.quorums().phase1()) {
            kind = isTrimmed(request) ? TrimOutcome.Kind.TRIMMED : TrimOutcome.Kind.BLOCKED;
        }
        output(request, kind, effects);
    }

    private void output(Request request, TrimOutcome.Kind kind, Effects effects) {
        List<Long> points = new ArrayList<>();
        for (int acceptor = 0; acceptor < trimPoints.length; acceptor++) {
            boolean answered = (request.answered & (1 << acceptor)) != 0;
            points.add(answered ? trimPoints[acceptor] : TrimOutcome.NOT_ANSWERED_YET);
        }
        List<Long> durableNow = new ArrayList<>();
        List<Integer> blocking = new ArrayList<>();
        for (int learner = 0; learner < settings.layout().learners(); learner++) {
            durableNow.add(durableAt(learner, request.answered));
            if (durableNow.get(learner) < request.instance && settings.layout().learnerIds().contains(learner)) {
                blocking.add(learner);
            }
        }
        List<TrimOutcome.NotExcluded> refused = refused(request);
        List<Integer> notWaitedFor = excludedBy(request.answered);
        blocking.removeAll(notWaitedFor);
        blocking.sort(Comparator.comparingLong(durableNow::get));
        effects.output(
                new TrimOutcome(request.number, request.instance, kind, points, durableNow, blocking, notWaitedFor,
                        refused));
    }

    /** The learners that were to be excluded and are waited for. If no acceptor excludes one, that is not asked for any more: it was refused. */
    private List<TrimOutcome.NotExcluded> refused(Request request) {
        List<TrimOutcome.NotExcluded> refused = new ArrayList<>();
        for (int learner : request.gone) {
            List<Integer> waiting = new ArrayList<>();
            for (int acceptor = 0; acceptor < excludedAt.size(); acceptor++) {
                if ((request.answered & (1 << acceptor)) != 0 && !excludedAt.get(acceptor).contains(learner)) {
                    waiting.add(acceptor);
                }
            }
            if (!waiting.isEmpty()) {
                refused.add(new TrimOutcome.NotExcluded(learner, waiting));
            }
            if (waiting.size() == Integer.bitCount(request.answered)) {
                excluded.remove(learner);
            }
        }
        return refused;
    }

    /** The learners that none of the acceptors that answered waits for. */
    private List<Integer> excludedBy(int answered) {
        TreeSet<Integer> all = new TreeSet<>(excluded);
        for (int acceptor = 0; acceptor < excludedAt.size(); acceptor++) {
            if ((answered & (1 << acceptor)) != 0) {
                all.retainAll(excludedAt.get(acceptor));
            }
        }
        return List.copyOf(all);
    }

    /**
     * Up to where the log is durable at a learner, as far as the acceptors know that answered. One that has restarted may not have its
     * report yet, so the highest counts. What a silent one said does not count: the learner may have lost its store since.
     */
    private long durableAt(int learner, int answered) {
        long most = 0;
        for (int acceptor = 0; acceptor < durable.length; acceptor++) {
            if ((answered & (1 << acceptor)) != 0) {
                most = Math.max(most, durable[acceptor][learner]);
            }
        }
        return most;
    }

    long nextDeadlineNanos() {
        long next = Math.min(takeOverNanos, Math.min(askNanos, nextSendNanos));
        return requests.isEmpty() ? next : Math.min(next, requests.getFirst().deadlineNanos);
    }
}
