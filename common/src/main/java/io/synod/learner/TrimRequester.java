package io.synod.learner;

import io.synod.learner.output.TrimOutcome;
import io.synod.learner.setup.LearnerSettings;
import io.synod.protocol.LogId;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.protocol.message.TrimRequest;
import io.synod.protocol.message.TrimState;
import io.synod.role.Effects;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Asks acceptors to trim. It asks automatically after a number of instances or bytes, and when an acceptor is nearly
 * full. It also passes on the requests of {@link Learner#requestTrim}, and outputs a {@link TrimOutcome} for each
 * request. No request can cause data loss, because acceptors trim an instance only when enough learners (the trim
 * quorum) hold it durably (rule S9).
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

    /**
     * How far one nearly full acceptor is asked to trim, if that is further than the other acceptors.
     *
     * @param nextNanos the earliest time at which that acceptor's beacons may cause another request
     */
    private record OwnTarget(long instance, long nextNanos) {
        static final OwnTarget NONE = new OwnTarget(0, Long.MIN_VALUE);
    }

    private static final class Request {
        final long number;
        final long instance;
        /** The instance up to which acceptors are asked to trim; 0 asks only for their state. */
        final long wanted;
        /** The learners that acceptors are asked not to wait for. */
        final List<Integer> gone;
        final long deadlineNanos;
        final BitSet answered = new BitSet();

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
    /**
     * How far each learner's log is durable according to each acceptor's newest answer, indexed by acceptor and then by
     * learner.
     */
    private long[][] durable;

    /**
     * The learners that acceptors are asked to exclude. Acceptors trim without waiting for an excluded learner. A
     * learner leaves this set when it reports again.
     */
    private final TreeSet<Integer> excluded = new TreeSet<>();
    /** For each acceptor, the learners that it does not wait for, according to its newest answer. */
    private final List<List<Integer>> excludedAt = new ArrayList<>();

    private long bytes;
    private long lastBeforeSlack;
    private long askedAtInstance;
    private long askedAtBytes;
    private long target;
    private long trimmed;
    /**
     * The time at which to ask for a trim that is due. The request is dropped if another learner's request causes a
     * trim before then.
     */
    private long askNanos = Long.MAX_VALUE;
    private long nextSendNanos = Long.MAX_VALUE;
    /**
     * The last instance that former members decided, and the time at which to ask acceptors to trim up to that
     * instance.
     */
    private long takenOverAt;
    private long takeOverNanos = Long.MAX_VALUE;
    /** The targets of the acceptors that have been nearly full, by acceptor id. */
    private final TreeMap<Integer, OwnTarget> ownTargets = new TreeMap<>();

    TrimRequester(LearnerSettings settings) {
        this.settings = settings;
        this.asked = new long[settings.layout().acceptors()];
        this.trimPoints = new long[settings.layout().acceptors()];
        this.durable = new long[settings.layout().acceptors()][settings.layout().learners()];
        Arrays.fill(trimPoints, TrimOutcome.NOT_ANSWERED_YET);
        excludedAt.addAll(Collections.nCopies(settings.layout().acceptors(), List.of()));
    }

    /** Switches to the acceptors of a new membership, and ends the open requests. */
    void use(LearnerSettings members, Effects effects) {
        while (!requests.isEmpty()) {
            finish(requests.removeFirst(), effects);
        }
        settings = members;
        ownTargets.clear();
        asked = new long[members.layout().acceptors()];
        trimPoints = new long[members.layout().acceptors()];
        durable = new long[members.layout().acceptors()][members.layout().learners()];
        Arrays.fill(trimPoints, TrimOutcome.NOT_ANSWERED_YET);
        excludedAt.clear();
        excludedAt.addAll(Collections.nCopies(members.layout().acceptors(), List.of()));
    }

    /**
     * Schedules a trim of the instances that former members decided, now that new members have taken over. This learner
     * asks for that trim even if its settings allow no other trims. Until the trim is done, no further change of
     * members can be made, and the removed members must keep running (rules M9, M10).
     */
    void onTakeOver(long before, long nowNanos) {
        takenOverAt = before;
        takeOverNanos = nowNanos + Math.max(settings.trim().takeOverNanos(), settings.leaseNanos());
    }

    /** Forgets the acceptors' answers, because the learner has joined another log before it delivered anything. */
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
            // A learner may never ask for a trim, because another learner asks first. Its old marks must go anyway.
            beforeSlack(instance);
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

    /**
     * Records an acceptor's trim point. If the acceptor has trimmed at another learner's request, this learner does not
     * need to ask too. It drops its pending automatic request, and restarts its count of instances and bytes.
     */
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
     * Asks for a trim because an acceptor is nearly full, even if only a few instances were delivered since the last
     * request. The request normally spares the newest instances. If all older instances are already trimmed, the
     * request includes the newest instances too. If they were always spared, the acceptor would fill up and accept
     * nothing. Then nothing more would be delivered, and no further trim would be requested.
     *
     * <p>Only the nearly full acceptor is asked to trim the newest instances, because clients may still have to fetch
     * them from the other acceptors. That request ends at the highest instance that the acceptor has accepted, or at
     * the others' trim point if the acceptor has missed everything up to there.
     */
    void onNearlyFull(int acceptor, AcceptorBeacon beacon, long delivered, long nowNanos) {
        if (!settings.trim().allowed()) {
            return;
        }
        OwnTarget own = ownTargets.getOrDefault(acceptor, OwnTarget.NONE);
        if (nowNanos < own.nextNanos()) {
            return;
        }
        countFrom(delivered);
        ask(beforeSlack(delivered), nowNanos);
        long instance = own.instance();
        long newest = Math.min(delivered, Math.max(beacon.highestAccepted(), trimmed));
        if (target <= beacon.trimPoint() && newest > Math.max(instance, beacon.trimPoint())) {
            instance = newest;
            nextSendNanos = nowNanos;
        }
        ownTargets.put(acceptor, new OwnTarget(instance, nowNanos + NEARLY_FULL_NANOS));
    }

    /**
     * Returns a trim point that spares the newest instances. The result is the newest {@link Mark} that is followed by
     * at least {@code slackInstances} instances, or by at least a quarter of {@code everyBytes} bytes. It is 0 if there
     * is no such mark. Only the marks after it are kept.
     */
    private long beforeSlack(long instance) {
        for (Iterator<Mark> it = marks.iterator(); it.hasNext(); it.remove()) {
            Mark mark = it.next();
            if (instance - mark.instance() < settings.trim().slackInstances()
                    && bytes - mark.bytes() < settings.trim().everyBytes() / 4) {
                break;
            }
            lastBeforeSlack = mark.instance();
        }
        return lastBeforeSlack;
    }

    /**
     * Starts a trim that a caller has requested. Acceptors are asked to trim only if this learner has already delivered
     * the instance. A request for a future instance could stay in force for a long time, and make acceptors trim each
     * new instance as soon as the configured learners hold it. The learners inside clients would then miss instances.
     *
     * @param gone the learners that acceptors should not wait for. If any acceptor excludes such a learner, all later
     *     requests name that learner too, until the learner sends a report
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

    /** Ends the exclusion of a learner, because it has reported. */
    void onReport(int learner) {
        excluded.remove(learner);
    }

    /**
     * Repeats the trim request to an acceptor that has restarted and so has forgotten it. The repeats continue until
     * the acceptor excludes the same learners as before. It excludes them only after they have been silent for long
     * enough.
     */
    void onRestart(int acceptor, long nowNanos) {
        asked[acceptor] = 0;
        excludedAt.set(acceptor, List.of());
        if (target > 0 || !excluded.isEmpty() || ownTargets.containsKey(acceptor)) {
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
            request.answered.set(acceptor);
            if (request.answered.cardinality() == settings.quorums().acceptors() && isTrimmed(request)) {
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
        boolean sent = false;
        for (int acceptor = 0; acceptor < asked.length; acceptor++) {
            long upTo = Math.max(wanted, ownTargets.getOrDefault(acceptor, OwnTarget.NONE).instance());
            if (settings.layout().acceptorIds().contains(acceptor) && (!requests.isEmpty() || asked[acceptor] < upTo
                    || !excludedAt.get(acceptor).containsAll(excluded))) {
                effects.send(settings.layout().acceptor(acceptor),
                        new TrimRequest(logId, upTo, List.copyOf(excluded), settings.trim().goneNanos()));
                sent = true;
            }
        }
        nextSendNanos = sent ? nowNanos + (requests.isEmpty() ? IDLE_RESEND_NANOS : RESEND_NANOS) : Long.MAX_VALUE;
    }

    private boolean isTrimmed(Request request) {
        return request.answered.stream().allMatch(acceptor -> trimPoints[acceptor] >= request.instance);
    }

    private void finish(Request request, Effects effects) {
        TrimOutcome.Kind kind = TrimOutcome.Kind.NOT_ANSWERED;
        if (request.answered.cardinality() >= settings.quorums().phase1()) {
            kind = isTrimmed(request) ? TrimOutcome.Kind.TRIMMED : TrimOutcome.Kind.BLOCKED;
        }
        output(request, kind, effects);
    }

    private void output(Request request, TrimOutcome.Kind kind, Effects effects) {
        List<Long> points = new ArrayList<>();
        for (int acceptor = 0; acceptor < trimPoints.length; acceptor++) {
            points.add(request.answered.get(acceptor) ? trimPoints[acceptor] : TrimOutcome.NOT_ANSWERED_YET);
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

    /**
     * Returns the learners whose exclusion was requested, but refused by at least one acceptor. If every answering
     * acceptor refused to exclude a learner, later requests no longer name that learner.
     */
    private List<TrimOutcome.NotExcluded> refused(Request request) {
        List<TrimOutcome.NotExcluded> refused = new ArrayList<>();
        for (int learner : request.gone) {
            List<Integer> waiting = request.answered.stream()
                    .filter(acceptor -> !excludedAt.get(acceptor).contains(learner)).boxed().toList();
            if (!waiting.isEmpty()) {
                refused.add(new TrimOutcome.NotExcluded(learner, waiting));
            }
            if (waiting.size() == request.answered.cardinality()) {
                excluded.remove(learner);
            }
        }
        return refused;
    }

    /** Returns the learners that every answering acceptor has excluded. */
    private List<Integer> excludedBy(BitSet answered) {
        TreeSet<Integer> all = new TreeSet<>(excluded);
        answered.stream().forEach(acceptor -> all.retainAll(excludedAt.get(acceptor)));
        return List.copyOf(all);
    }

    /**
     * Returns how far a learner's log is durable, according to the acceptors that answered. The highest answer counts,
     * because a restarted acceptor may not have the learner's report yet. If an acceptor did not answer this request,
     * its earlier answer does not count, because the learner may have lost its store since.
     */
    private long durableAt(int learner, BitSet answered) {
        return answered.stream().mapToLong(acceptor -> durable[acceptor][learner]).max().orElse(0);
    }

    /** Returns how many marks are kept, which must not depend on the length of the log. */
    int marks() {
        return marks.size();
    }

    long nextDeadlineNanos() {
        long next = Math.min(takeOverNanos, Math.min(askNanos, nextSendNanos));
        return requests.isEmpty() ? next : Math.min(next, requests.getFirst().deadlineNanos);
    }
}
