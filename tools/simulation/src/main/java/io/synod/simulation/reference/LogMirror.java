package io.synod.simulation.reference;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.ValueRun;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogPosition;
import io.synod.protocol.Quorums;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.simulation.failure.Checks;
import io.synod.simulation.reference.SubmittedValues.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/** The decided log, what it delivers by the rules of sessions, and what users know of it. */
public final class LogMirror {

    private final DecidedLog decided;
    private final SubmittedValues submitted;
    private final SubmittedAppends appends;
    private final DecidedErasures erasures = new DecidedErasures();
    private final ErasedBytes erasedBytes;
    private final Checks checks;
    private ReferenceSessions sessions;
    private final List<List<ReferenceSessions.Delivery>> deliveries = new ArrayList<>();
    /** The consumers after each instance. */
    private final List<Map<String, LogPosition>> consumers = new ArrayList<>();
    private final List<List<SubmittedAppends.Judgement>> judgements = new ArrayList<>();

    public LogMirror(Quorums quorums, Checks checks) {
        this.decided = new DecidedLog(quorums, checks);
        this.submitted = new SubmittedValues(checks);
        this.appends = new SubmittedAppends(checks);
        this.erasedBytes = new ErasedBytes(erasures, checks);
        this.checks = checks;
        this.sessions = new ReferenceSessions(checks);
    }

    /** Another log begins. */
    public void startAnew() {
        decided.continueAfter(0);
        sessions = new ReferenceSessions(checks);
        deliveries.clear();
        consumers.clear();
        judgements.clear();
        appends.continueAfter(0);
        erasures.continueAfter(0, Set.of());
        erasedBytes.forgetAll();
    }

    /** Another log continues after an instance. */
    public void continueAfter(long last) {
        decided.continueAfter(last);
        submitted.continueAfter(last);
        deliveries.subList((int) last, deliveries.size()).clear();
        consumers.subList((int) last, consumers.size()).clear();
        judgements.subList((int) last, judgements.size()).clear();
        appends.continueAfter(last);
        sessions = new ReferenceSessions(checks);
        for (long instance = 1; instance <= last; instance++) {
            sessions.apply(instance, decided.decided(instance)).stream().filter(delivery -> !delivery.isOfAppend())
                    .forEach(delivery -> submitted.deliveredBefore(delivery.session(), delivery.value()));
        }
        erasures.continueAfter(last, sessions.waiting());
        erasedBytes.forgetAll();
    }

    public DecidedLog decided() {
        return decided;
    }

    public SubmittedValues submitted() {
        return submitted;
    }

    public SubmittedAppends appends() {
        return appends;
    }

    public DecidedErasures erasures() {
        return erasures;
    }

    public ErasedBytes erasedBytes() {
        return erasedBytes;
    }

    /**
     * Checks an instance as a learner delivers, serves or replays it. It must be the decided one, but for what may be
     * erased (rules S7, S8, E2 and E4).
     *
     * @param who says who does what, as in "learner 1 delivers"
     * @param erasedThrough the erasures up to this instance must show
     */
    public void compare(String who, Delivered given, long erasedThrough) {
        long instance = given.instance();
        checks.that(erasures.isFormOf(decided.decided(instance), given.batch()), "S7",
                "%s another batch in instance %d than was decided", who, instance);
        List<ReferenceSessions.Delivery> expected = deliveries(instance);
        int index = 0;
        for (ValueRun run : given.runs()) {
            checks.that(run.firstIndex() == index, "S8", "%s a value of instance %d with the index %d, not %d", who,
                    instance, run.firstIndex(), index);
            long number = run.firstNumber();
            for (Bytes value : run.values()) {
                ReferenceSessions.Delivery next = index < expected.size() ? expected.get(index) : null;
                LogPosition position = new LogPosition(instance, index);
                checks.that(next != null && next.session().equals(run.session()) && next.number() == number
                        && erasures.isFormOf(next, position, value), "S8",
                        "%s number %d of session %s at %s; the log says %s", who, number, run.session(), position,
                        next);
                if (erasedThrough > instance && value.equals(expected.get(index).value())) {
                    checks.that(!erasures.reaches(erasedThrough, value, position), "E2",
                            "%s the value at %s, which is erased", who, position);
                }
                index++;
                number++;
            }
        }
        checks.that(index == expected.size(), "S8", "%s %d values of instance %d; the log says %d", who, index,
                instance, expected.size());
    }

    /** The streams and consumers after all that is decided. */
    public ReferenceStreams streams() {
        return sessions.streams();
    }

    /** The consumers after an instance; all instances up to it must be decided. */
    public Map<String, LogPosition> consumers(long instance) {
        return consumers.get((int) instance - 1);
    }

    /** Gives each append that is judged in an instance, and its verdict. All up to there must be decided. */
    public void forEachJudged(long instance, BiConsumer<AtomicAppend, SubmittedAppends.Verdict> action) {
        for (SubmittedAppends.Judgement judgement : judgements.get((int) instance - 1)) {
            if (judgement.verdict() == SubmittedAppends.Verdict.HELD || judgement.verdict().isConflict()) {
                action.accept(judgement.append(), judgement.verdict());
            }
        }
    }

    /** What an instance delivers; all instances up to it must be decided. */
    List<ReferenceSessions.Delivery> deliveries(long instance) {
        return deliveries.get((int) instance - 1);
    }

    /** Computes what newly decided instances deliver. */
    public void catchUp() {
        while (deliveries.size() < decided.watermark()) {
            long instance = deliveries.size() + 1L;
            List<ReferenceSessions.Delivery> next = sessions.apply(instance, decided.decided(instance));
            deliveries.add(next);
            erasures.decided(instance, decided.decided(instance), next, sessions);
            consumers.add(sessions.streams().consumers());
            judgements.add(List.copyOf(sessions.judgements()));
            sessions.judgements().forEach(appends::turned);
            for (int index = 0; index < next.size(); index++) {
                ReferenceSessions.Delivery delivery = next.get(index);
                if (!delivery.isOfAppend()) {
                    submitted.delivered(delivery.session(), delivery.value(), new Position(instance, index),
                            sessions.keysRememberedSince());
                }
            }
        }
    }
}
