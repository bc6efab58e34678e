package io.synod.simulation.reference;

import io.synod.client.output.RefusalReason;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogPosition;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.LabeledValue;
import io.synod.protocol.stream.PseudoConsumers;
import io.synod.simulation.failure.Checks;
import io.synod.simulation.failure.RunFailure;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Every append that was submitted, and its turn in the log. Checks that what users are told is true (rules T3, T4 and
 * T7).
 */
public final class SubmittedAppends {

    /** What an append comes to in its turn. */
    public enum Verdict {
        HELD,
        /** Its key stands for the same values and moves. */
        REPEATED,
        /** Its key stands for something else. */
        KEY_TAKEN,
        /** A stream has a value at or after the place of its condition. */
        CHANGED,
        /** Its streams are unchanged, but learners have forgotten that of one. */
        TOO_OLD,
        CONSUMER_ELSEWHERE,
        /** The log is at a level without streams, at which an append is a plain value. That breaks rule T12. */
        NOT_JUDGED;

        boolean isConflict() {
            return this == CHANGED || this == TOO_OLD || this == CONSUMER_ELSEWHERE;
        }

        boolean isInTheLog() {
            return this == HELD || this == REPEATED;
        }
    }

    /**
     * What became of an append when it was next in its session.
     *
     * @param submitted its bytes
     * @param position where its first value stands, or would; of a repeat, where that of the first under its key does
     * @param mayCountAsAnother whether it repeats an append from below protocol level 4, but has other headers
     */
    record Judgement(Bytes submitted, long instance, Verdict verdict, LogPosition position, boolean mayCountAsAnother) {

        Judgement(Bytes submitted, long instance, Verdict verdict, LogPosition position) {
            this(submitted, instance, verdict, position, false);
        }

        AtomicAppend append() {
            return Objects.requireNonNull(AtomicAppend.read(submitted));
        }
    }

    private record Meaning(Bytes value, Set<String> streams, Map<String, String> headers) {}

    /** One submission of an append. */
    public static final class Attempt {
        private final int serial;
        private final Bytes key;
        private final AtomicAppend append;
        private final Bytes bytes;
        /** One at most in each log. */
        private final List<Judgement> judgements = new ArrayList<>(1);
        private long turnInPresentLog;
        private boolean isRefused;

        private Attempt(int serial, Bytes key, AtomicAppend append) {
            this.serial = serial;
            this.key = key;
            this.append = append;
            // A condition that always holds tells this attempt from all others, and is no part of what its key stands
            // for.
            AtomicAppend.Condition name =
                    new AtomicAppend.Condition("attempt-" + serial, new LogPosition(ProtocolLimits.INSTANCE_MAX, 0));
            this.bytes = append.withConditions(Stream.concat(append.conditions().stream(), Stream.of(name)).toList())
                    .toBytes();
        }

        /** Returns the value that is submitted. */
        public Bytes bytes() {
            return bytes;
        }

        private boolean had(Predicate<Judgement> judged) {
            return judgements.stream().anyMatch(judged);
        }

        @Override
        public String toString() {
            return "append " + serial + " (" + append.conditions() + ", " + append.moves() + "; in the log "
                    + judgements.stream().map(judged -> judged.verdict + " at " + judged.position).toList() + ")";
        }
    }

    private final Checks checks;
    private final List<Attempt> attempts = new ArrayList<>();
    private final Map<Bytes, Attempt> byBytes = new HashMap<>();
    private final Map<Verdict, Long> told = new EnumMap<>(Verdict.class);
    private final Set<Bytes> takenKeys = new HashSet<>();
    private final Set<Bytes> forgottenKeys = new HashSet<>();
    private Predicate<AtomicAppend> isOfLearner = _ -> false;
    private long values;

    SubmittedAppends(Checks checks) {
        this.checks = checks;
    }

    /** Whether two appends differ at most in their conditions, their traces and the order of their labels. */
    static boolean areAlike(AtomicAppend one, AtomicAppend other) {
        return meaningOf(one).equals(meaningOf(other)) && one.moves().equals(other.moves());
    }

    private static List<Meaning> meaningOf(AtomicAppend append) {
        return IntStream.range(0, append.values().size()).mapToObj(index -> {
            LabeledValue labeled = Objects.requireNonNull(LabeledValue.of(append.value(index)));
            Map<String, String> headers = new HashMap<>(labeled.labels().headers());
            headers.remove("traceparent");
            headers.remove("tracestate");
            return new Meaning(labeled.value(), Set.copyOf(labeled.labels().streams()), headers);
        }).toList();
    }

    /** Whether two appends are the same to an idempotency key at every protocol level. */
    static boolean areSame(AtomicAppend one, AtomicAppend other) {
        return one.values().equals(other.values()) && one.moves().equals(other.moves());
    }

    /** Returns the attempts, the oldest first. */
    public List<Attempt> all() {
        return attempts;
    }

    /** Returns how often users were told the outcome of an append, by its verdict. */
    public Map<Verdict, Long> told() {
        return told;
    }

    /** Returns how many values of appends were delivered. */
    public long delivered() {
        return values;
    }

    /** Whether an append was judged by its conditions under a key that the log had taken, and forgotten or lost. */
    public boolean isReused(Bytes key) {
        return forgottenKeys.contains(key);
    }

    /** Returns the append of an {@link Attempt} as its client knows it, without the condition that names it. */
    public static AtomicAppend withoutName(AtomicAppend submitted) {
        return submitted.withConditions(submitted.conditions().subList(0, submitted.conditions().size() - 1));
    }

    /** Notes that an append is handed to a client. */
    public Attempt submit(Bytes key, AtomicAppend append) {
        Attempt attempt = new Attempt(attempts.size(), key, append);
        attempts.add(attempt);
        byBytes.put(attempt.bytes, attempt);
        return attempt;
    }

    /** Says which appends learners submit by themselves. The caller checks those. */
    public void expectOfLearners(Predicate<AtomicAppend> expected) {
        isOfLearner = expected;
    }

    void turned(Judgement judged) {
        Attempt attempt = byBytes.get(judged.submitted);
        if (attempt == null && (isEmpty(judged.append()) || movesOnlyTheMark(judged.append())
                || isOfLearner.test(judged.append()))) {
            return;
        }
        if (attempt == null) {
            throw RunFailure.safety("S8", "instance %d has an append that nobody submitted", judged.instance);
        }
        checks.that(attempt.turnInPresentLog == 0, "S8", "%s has another turn in instance %d", attempt,
                judged.instance);
        checks.that(judged.verdict != Verdict.NOT_JUDGED, "T12", "%s is read as a plain value", attempt);
        attempt.turnInPresentLog = judged.instance;
        attempt.judgements.add(judged);
        checks.that(!attempt.isRefused || judged.verdict != Verdict.HELD, "T7", "%s was refused before", attempt);
        if ((judged.verdict == Verdict.HELD || judged.verdict.isConflict()) && takenKeys.contains(attempt.key)) {
            forgottenKeys.add(attempt.key);
        }
        if (judged.verdict == Verdict.HELD) {
            values += attempt.append.values().size();
            takenKeys.add(attempt.key);
        }
    }

    /** A learner submits such an append to learn the log's time (rule K14). */
    private static boolean isEmpty(AtomicAppend append) {
        return append.values().isEmpty() && append.moves().isEmpty() && append.conditions().isEmpty();
    }

    private static boolean movesOnlyTheMark(AtomicAppend append) {
        return append.values().isEmpty() && append.moves().stream().map(AtomicAppend.Move::consumer).toList()
                .equals(List.of(PseudoConsumers.ERASURE_MARK));
    }

    /** Another log continues after an instance: later turns were none, though users may have been told of them. */
    void continueAfter(long last) {
        attempts.stream().filter(attempt -> attempt.turnInPresentLog > last)
                .forEach(attempt -> attempt.turnInPresentLog = 0);
    }

    /** Notes that a user was told where an append stands. */
    public void decided(Attempt attempt, LogPosition position) {
        checks.that(
                attempt.had(judged -> judged.verdict.isInTheLog() && judged.position.equals(position))
                        || heldBeside(attempt).anyMatch(other -> areAlike(attempt.append, other.append)
                                && other.had(judged -> judged.position.equals(position))),
                "T4", "a user was told that %s stands at %s", attempt, position);
        count(attempt);
    }

    /** Notes that a user was told that an attempt has certainly no effect. */
    public void refused(Attempt attempt, RefusalReason reason) {
        attempt.isRefused = true;
        boolean isTrue = switch (reason) {
            case CONFLICT -> attempt.had(judged -> judged.verdict.isConflict());
            case KEY_OF_ANOTHER_VALUE ->
                    attempt.had(judged -> judged.verdict == Verdict.KEY_TAKEN || judged.mayCountAsAnother)
                            || heldBeside(attempt).anyMatch(other -> !areSame(attempt.append, other.append));
            default -> true;
        };
        checks.that(isTrue && !attempt.had(judged -> judged.verdict == Verdict.HELD), "T7",
                "a user was told %s of %s", reason, attempt);
        count(attempt);
    }

    /**
     * Returns the others that took an attempt's key in the instance of its turn. A learner that lacks the verdict tells
     * of those.
     */
    private Stream<Attempt> heldBeside(Attempt attempt) {
        return attempts.stream().filter(other -> other.append.hasKey() && other.key.equals(attempt.key)
                && other.had(held -> held.verdict == Verdict.HELD
                        && attempt.had(judged -> judged.instance == held.instance)));
    }

    private void count(Attempt attempt) {
        if (!attempt.judgements.isEmpty()) {
            told.merge(attempt.judgements.getLast().verdict, 1L, Long::sum);
        }
    }
}
