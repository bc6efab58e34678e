package io.synod.submission;

import io.synod.client.output.RefusalReason;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.AppendFindings;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.PseudoConsumers;
import io.synod.protocol.stream.StreamLimits;
import io.synod.role.Deterministic;
import io.synod.submission.outcome.AppendOutcome;
import io.synod.submission.outcome.AppendOutcome.Impossible;
import io.synod.submission.outcome.AppendOutcome.Obstacle;
import io.synod.submission.outcome.LearnerAnswer;
import io.synod.submission.outcome.ValueOutcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Submits atomic appends, and finds out the reason when an append is refused. Learners check the conditions of an
 * append against a table that holds only the most recently written streams. If a stream has dropped out of that table,
 * a condition with an old position may fail although the stream is unchanged. This class then submits the append again
 * with a newer position (rule T6).
 */
@Deterministic
final class AppendAttempts {

    /**
     * One submission of an append.
     *
     * @param endNanos the time after which the append's conditions are no longer brought up to date
     * @param conflict the conflict that this attempt has to confirm (rule T7); null if none has been found
     */
    record Attempt(Object caller, EncodedAppend encoded, long endNanos, @Nullable AppendOutcome conflict) {}

    private final Producer client;
    private final OutstandingCalls calls;
    private final KeyGate gate;
    private final RefusedAppends refused;
    private final SubmissionRules rules;
    private final LongSupplier nowNanos;
    private final Consumer<SubmissionEffect> effects;

    /** @param nowNanos gives the time of the input that the machine is handling */
    AppendAttempts(Producer client, OutstandingCalls calls, KeyGate gate, LearnerQuestions questions,
            SubmissionRules rules, LongSupplier nowNanos, Consumer<SubmissionEffect> effects) {
        this.client = client;
        this.calls = calls;
        this.gate = gate;
        this.rules = rules;
        this.nowNanos = nowNanos;
        this.effects = effects;
        this.refused = new RefusedAppends(questions, nowNanos, this::onExplained);
    }

    void submit(Attempt attempt) {
        boolean hasKey = attempt.encoded.append().hasKey();
        if (gate.lets(hasKey)) {
            pass(attempt);
            return;
        }
        gate.hold(1, hasKey ? List.of(attempt.encoded.key()) : List.of(), known -> {
            ValueOutcome outcome = known.get(0);
            if (outcome == null) {
                pass(attempt);
            } else {
                end(attempt, new AppendOutcome.Submitted(outcome));
            }
        });
    }

    private void pass(Attempt attempt) {
        if (rules.staysInLog(attempt.encoded.log()) && !client.expectLog(attempt.encoded.log())) {
            end(attempt, new AppendOutcome.Submitted(new ValueOutcome.Refused(RefusalReason.NOT_SENT)));
            return;
        }
        // A copy that is under way may have had its turn before the conflict arose, so it cannot confirm the conflict.
        calls.pass(attempt, List.of(attempt.encoded.bytes()), List.of(attempt.encoded.key()),
                Collections.emptyMap(), attempt.conflict == null, nowNanos.getAsLong());
    }

    void onOutcome(Attempt attempt, ValueOutcome outcome) {
        if (attempt.encoded.append().mark() == 0 && outcome instanceof ValueOutcome.Refused refusal
                && refusal.reason() == RefusalReason.TOO_LARGE) {
            // The request for an erasure mark must not take the room of the values.
            submit(new Attempt(attempt.caller, attempt.encoded.withoutMark(), attempt.endNanos, null));
        } else if (!rules.mayRetry(outcome)) {
            end(attempt, new AppendOutcome.Submitted(outcome));
        } else if (attempt.conflict != null) {
            end(attempt, attempt.conflict);
        } else if (outcome instanceof ValueOutcome.Refused refusal && refusal.proof() != null
                && refusal.proof().fits(attempt.encoded.append())) {
            onFindings(attempt, refusal.proof());
        } else {
            refused.add(attempt);
        }
    }

    private void end(Attempt attempt, AppendOutcome outcome) {
        effects.accept(new SubmissionEffect.AppendEnded(attempt.caller, outcome));
    }

    /** Ends the appends that wait for a learner, because no more answers will be handed in. */
    void failAll(LearnerAnswer.Denied why) {
        refused.failAll(why);
    }

    private void onExplained(Attempt attempt, LearnerAnswer.Conclusive answer) {
        switch (answer) {
            case LearnerAnswer.Found found -> onFindings(attempt, found.findings());
            case LearnerAnswer.Denied denied -> end(attempt, denied.outcome());
            case LearnerAnswer.Thrown thrown -> end(attempt, new Impossible(Obstacle.UNAVAILABLE,
                    "the append was refused, and why is not known: " + thrown.exception()));
        }
    }

    private void onFindings(Attempt attempt, AppendFindings findings) {
        AtomicAppend append = attempt.encoded.append();
        List<AppendOutcome.Conflict> conflicts = conflictsOf(append, findings);
        if (conflicts.isEmpty()) {
            renew(attempt, findings);
            return;
        }
        AppendOutcome conflict = new AppendOutcome.Conflicting(findings.log(), conflicts);
        if (rules.confirmsConflict(append.hasKey())) {
            submit(new Attempt(attempt.caller, attempt.encoded, attempt.endNanos, conflict));
        } else {
            end(attempt, conflict);
        }
    }

    private List<AppendOutcome.Conflict> conflictsOf(AtomicAppend append, AppendFindings findings) {
        List<AppendOutcome.Conflict> conflicts = new ArrayList<>();
        for (int i = 0; i < append.conditions().size(); i++) {
            AtomicAppend.Condition condition = append.conditions().get(i);
            if (rules.hasChanged(findings.conditions().get(i))) {
                conflicts.add(new AppendOutcome.Conflict(false, condition.stream(), condition.since(),
                        findings.conditions().get(i).position()));
            }
        }
        for (int i = 0; i < append.moves().size(); i++) {
            AtomicAppend.Move move = append.moves().get(i);
            long fence = findings.fences().get(i);
            LogPosition found = findings.consumers().get(i);
            LogPosition actual = found.equals(PseudoConsumers.stamp(fence, move.from())) ? move.from() : found;
            boolean isFenced = fence != move.fromEpoch();
            if (isFenced || !actual.equals(move.from())) {
                conflicts.add(new AppendOutcome.Conflict(true, move.consumer(), move.from(), actual, isFenced));
            }
        }
        return conflicts;
    }

    /**
     * Submits the append again with updated conditions. A learner has found each stream unchanged up to some position,
     * and the stream's condition now names that position.
     */
    private void renew(Attempt attempt, AppendFindings findings) {
        AtomicAppend append = attempt.encoded.append();
        List<AtomicAppend.Condition> conditions = new ArrayList<>();
        for (AtomicAppend.Condition condition : append.conditions()) {
            AppendFindings.Finding finding = findings.conditions().get(conditions.size());
            if (rules.isGone(finding)) {
                end(attempt, new Impossible(Obstacle.GONE,
                        "whether the stream '" + condition.stream() + "' has changed since "
                                + condition.since() + " is not known, because the log is retained only from "
                                + finding.position() + " on; read the stream again"));
                return;
            }
            conditions.add(new AtomicAppend.Condition(condition.stream(), finding.position()));
        }
        long added = PseudoConsumers.encode(append.moves()).stream()
                .mapToLong(move -> (move.to().isNowhere() ? 0 : 1) - (move.from().isNowhere() ? 0 : 1)).sum();
        if (findings.consumerCount() + added > StreamLimits.CONSUMERS_MAX) {
            end(attempt, new Impossible(Obstacle.TOO_MANY_CONSUMERS,
                    PseudoConsumers.whyNoRoom(findings.consumerCount())));
        } else if (nowNanos.getAsLong() - attempt.endNanos > 0) {
            end(attempt, new Impossible(Obstacle.UNAVAILABLE,
                    conditions.isEmpty() ? "a consumer was claimed or moved before each attempt until the deadline"
                            : "the conditions could not be brought up to date until the deadline"));
        } else {
            submit(new Attempt(attempt.caller, attempt.encoded.withConditions(conditions, findings.log()),
                    attempt.endNanos, null));
        }
    }
}
