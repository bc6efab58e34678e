package io.synod.submission;

import io.synod.client.ValueKey;
import io.synod.client.output.RefusalReason;
import io.synod.protocol.Digest;
import io.synod.protocol.stream.KeyFindings;
import io.synod.protocol.stream.KeyOriginal;
import io.synod.role.Deterministic;
import io.synod.submission.outcome.AppendOutcome.Obstacle;
import io.synod.submission.outcome.LearnerAnswer;
import io.synod.submission.outcome.ValueOutcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Holds calls back until their idempotency keys may be submitted (rule U6). A key may be submitted if a learner has
 * just said that the log's table has all keys, or if a learner has not found the key in its index. A value whose key
 * is found gets its outcome from the index. A value about which no learner answers until the deadline is refused.
 *
 * <p>Calls leave in the order in which they came. One question is open at a time, and has the keys of all calls that
 * were waiting when it was asked. Values without keys need no learner (rule L1), so keys hold them up only briefly.
 */
@Deterministic
final class KeyGate {

    /** How often deadlines are checked, a failed question is repeated, and the table's sufficiency may be confirmed. */
    static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    /** For so long after the last key, learners are asked ahead of time, so that the next key need not wait. */
    static final long ASK_AHEAD_NANOS = TimeUnit.SECONDS.toNanos(10);
    /** For so long a call without keys waits behind keys. Those keys are then refused, which keeps the order too. */
    static final long HOLD_UP_NANOS_MAX = TimeUnit.SECONDS.toNanos(3);

    private static final class Call {
        private final int values;
        private final List<ValueKey> keys;
        private final long arrivedNanos;
        private final Consumer<Map<Integer, ValueOutcome>> then;
        /** The outcomes of the values that must not be submitted, by their indexes. */
        private final Map<Integer, ValueOutcome> known = new TreeMap<>();
        /** How many of the keys, counted from the first, need no further answer. */
        private int judged;

        Call(int values, List<ValueKey> keys, long arrivedNanos, Consumer<Map<Integer, ValueOutcome>> then) {
            this.values = values;
            this.keys = keys;
            this.arrivedNanos = arrivedNanos;
            this.then = then;
        }

        boolean isJudged() {
            return judged == keys.size();
        }

        void refuseRest(ValueOutcome refusal) {
            for (; !isJudged(); judged++) {
                known.put(judged, refusal);
            }
        }
    }

    /** The keys of a call before the index {@code end} are in a question. */
    private record Asked(Call call, int end) {}

    private final LearnerQuestions questions;
    private final SubmissionRules rules;
    private final long deadlineNanos;
    private final LongSupplier nowNanos;
    private final ArrayDeque<Call> waiting = new ArrayDeque<>();
    private final boolean isRelayed;
    private boolean keepsOrder = true;
    /** Whether the last answer said that the table has all keys, and when its question was asked. */
    private boolean didTableSuffice;
    private long sufficedNanos;
    private long lastKeyNanos;
    private boolean isAsking;
    private boolean isTicking;
    private boolean isReleasing;
    private boolean hasEnded;
    /** Why the last question has failed; empty if it has not. */
    private String failure = "";

    /** @param isRelayed see {@link Producer#isRelayed} */
    KeyGate(boolean isRelayed, LearnerQuestions questions, SubmissionRules rules, long deadlineNanos,
            LongSupplier nowNanos) {
        this.isRelayed = isRelayed;
        this.questions = questions;
        this.rules = rules;
        this.deadlineNanos = deadlineNanos;
        this.nowNanos = nowNanos;
    }

    void letCallsWithoutKeysOvertake() {
        keepsOrder = false;
    }

    /** Returns whether a call may go to the client at once. Otherwise the caller must {@link #hold} it. */
    boolean lets(boolean hasKeys) {
        if (!hasKeys || isRelayed) {
            return !keepsOrder || waiting.isEmpty();
        }
        lastKeyNanos = nowNanos.getAsLong();
        return waiting.isEmpty() && tableSuffices();
    }

    private boolean tableSuffices() {
        return didTableSuffice && nowNanos.getAsLong() - sufficedNanos < KeyFindings.FRESH_NANOS;
    }

    /**
     * Holds a call back.
     *
     * @param keys is empty for a call without keys, which only waits for the calls before it
     * @param then submits the call's values, except those whose outcomes it is given by their indexes
     */
    void hold(int values, List<ValueKey> keys, Consumer<Map<Integer, ValueOutcome>> then) {
        waiting.addLast(new Call(values, keys, nowNanos.getAsLong(), then));
        if (failure.isEmpty() || !isTicking) {
            ask();
        }
        keepTicking();
    }

    private void ask() {
        if (isAsking || isReleasing || hasEnded) {
            return;
        }
        List<Asked> asked = new ArrayList<>();
        List<Digest> digests = new ArrayList<>();
        for (Call call : waiting) {
            int end = Math.min(call.keys.size(), call.judged + KeyFindings.QUESTION_KEYS_MAX - digests.size());
            call.keys.subList(call.judged, end).forEach(key -> digests.add(key.digest()));
            asked.add(new Asked(call, end));
            if (digests.size() == KeyFindings.QUESTION_KEYS_MAX) {
                break;
            }
        }
        isAsking = true;
        questions.findKeys(digests, (found, askedNanos) -> onFound(asked, found, askedNanos),
                why -> onFailed(asked, why));
    }

    private void onFound(List<Asked> asked, KeyFindings found, long askedNanos) {
        isAsking = false;
        failure = "";
        didTableSuffice = found.state() != KeyFindings.State.SEARCHED;
        sufficedNanos = askedNanos;
        for (Asked one : asked) {
            for (Call call = one.call; call.judged < one.end; call.judged++) {
                ValueKey key = call.keys.get(call.judged);
                KeyOriginal original = rules.originalOf(key, found);
                if (original != null) {
                    call.known.put(call.judged, key.value().repeats(original.essence())
                            ? new ValueOutcome.Decided(found.log(), original.instance(), original.index())
                            : new ValueOutcome.Refused(RefusalReason.KEY_OF_ANOTHER_VALUE));
                }
            }
        }
        release();
        if (!waiting.isEmpty()) {
            ask();
        }
    }

    private void onFailed(List<Asked> asked, LearnerAnswer.Conclusive why) {
        isAsking = false;
        failure = why instanceof LearnerAnswer.Denied denied ? denied.outcome().message() : why.toString();
        if (why instanceof LearnerAnswer.Denied denied && denied.outcome().obstacle() == Obstacle.DENIED) {
            ValueOutcome refusal = new ValueOutcome.Refused(RefusalReason.DENIED, "looking up an idempotency key needs"
                    + " a token that may read the whole log (" + failure + ")");
            asked.forEach(one -> one.call.refuseRest(refusal));
            didTableSuffice = false;
            release();
        }
    }

    private void release() {
        isReleasing = true;
        while (!waiting.isEmpty() && (waiting.getFirst().isJudged() || tableSuffices())) {
            Call call = waiting.removeFirst();
            call.then.accept(call.known);
        }
        isReleasing = false;
    }

    private void keepTicking() {
        if (!isTicking) {
            isTicking = true;
            questions.after(TICK_NANOS, this::tick);
        }
    }

    private void tick() {
        long now = nowNanos.getAsLong();
        int overdue = countOverdue(now);
        for (Iterator<Call> calls = waiting.iterator(); overdue > 0; overdue--) {
            calls.next().refuseRest(new ValueOutcome.Refused(RefusalReason.NOT_SENT,
                    "no learner has said in time whether the idempotency key was used before ("
                            + (failure.isEmpty() ? "none has answered" : failure) + "); a write with a key needs a"
                            + " learner that has a quorum, and whose HTTP port can be reached"));
        }
        release();
        boolean asksAhead = didTableSuffice && now - lastKeyNanos < ASK_AHEAD_NANOS;
        if (!waiting.isEmpty() || asksAhead && now - sufficedNanos >= KeyFindings.FRESH_NANOS / 3) {
            ask();
        }
        isTicking = false;
        if (!waiting.isEmpty() || asksAhead) {
            keepTicking();
        } else {
            didTableSuffice = false;
        }
    }

    /** Returns how many calls, counted from the first, must not wait any longer. */
    private int countOverdue(long now) {
        int overdue = 0;
        int seen = 0;
        for (Call call : waiting) {
            long waitedNanos = now - call.arrivedNanos;
            if (waitedNanos < Math.min(deadlineNanos, HOLD_UP_NANOS_MAX)) {
                break;
            }
            seen++;
            if (waitedNanos >= deadlineNanos || call.keys.isEmpty()) {
                overdue = seen;
            }
        }
        return overdue;
    }

    /** Gives an outcome to every value that is held back, because no more answers will be handed in. */
    void endAll(ValueOutcome outcome) {
        hasEnded = true;
        for (Call call = waiting.pollFirst(); call != null; call = waiting.pollFirst()) {
            for (int i = 0; i < call.values; i++) {
                call.known.putIfAbsent(i, outcome);
            }
            call.then.accept(call.known);
        }
    }
}
