package io.synod.submission;

import io.synod.client.Client;
import io.synod.client.ValueKey;
import io.synod.client.output.ClientOutput;
import io.synod.client.output.EnvelopesNeeded;
import io.synod.client.output.RefusalReason;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.role.Deterministic;
import io.synod.submission.outcome.AppendOutcome;
import io.synod.submission.outcome.LearnerAnswer;
import io.synod.submission.outcome.ValueOutcome;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Makes all decisions between the callers of a client node and its {@link Client}: which calls share an outcome,
 * whether an idempotency key may be used, which learner is asked, and whether a refused append is submitted again.
 *
 * <p>The machine's <em>host</em> is {@link Submissions} or the simulation. The host calls the machine on the thread
 * that runs the client. It hands in the calls, the client's outputs and the learners' answers, and then carries out
 * what {@link #nextEffect} returns. Each call has a {@code caller}, which is any object by which the host recognizes
 * the call in the effects.
 *
 * <p>Values and appends reach the client in the order of the calls; only an append that is submitted again comes later.
 * The positions of an append need checks. If the {@link #checkCache} does not cover them, the caller calls
 * {@link #validate}, and submits nothing until that call has ended. So only that caller waits, and its order is kept.
 */
@Deterministic
public final class SubmissionMachine {

    private final Producer client;
    private final long deadlineNanos;
    private final Supplier<LogId> presentLog;
    private final ArrayDeque<SubmissionEffect> effects = new ArrayDeque<>();
    private final OutstandingCalls calls;
    private final LearnerQuestions questions;
    private final KeyGate gate;
    private final AppendAttempts appends;
    private StreamCheckCache checkCache;
    /** The time of the input that is being handled. */
    private long inputNanos;

    /**
     * Creates the machine of a client's producer. No other code may submit values to that producer.
     *
     * @param deadlineNanos for how long a key waits for its lookup, and the conditions of a refused append are brought
     *     up to date
     * @param presentLog gives the log that the client's node is in
     * @param learners gives the present learners. The machine only names them in its effects, and never calls them
     * @param random chooses among the learners
     */
    public SubmissionMachine(Producer client, long deadlineNanos, Supplier<LogId> presentLog,
            Supplier<? extends List<? extends StreamCalls>> learners, RandomGenerator random) {
        this(client, deadlineNanos, presentLog, learners, random, new SubmissionRules());
    }

    SubmissionMachine(Producer client, long deadlineNanos, Supplier<LogId> presentLog,
            Supplier<? extends List<? extends StreamCalls>> learners, RandomGenerator random, SubmissionRules rules) {
        this.client = client;
        this.deadlineNanos = deadlineNanos;
        this.presentLog = presentLog;
        this.checkCache = new StreamCheckCache(rules);
        this.calls = new OutstandingCalls(client, rules, this::onValuesEnded);
        this.questions = new LearnerQuestions(learners, random, rules, () -> inputNanos, effects::addLast);
        this.gate = new KeyGate(client.isRelayed(), questions, rules, deadlineNanos, () -> inputNanos);
        this.appends = new AppendAttempts(client, calls, gate, questions, rules, () -> inputNanos, effects::addLast);
        client.enableCatchUp();
    }

    /**
     * Lets calls without keys overtake those whose keys wait for a lookup. It is for a host at which no caller relies
     * on an order between the two kinds.
     */
    public void letCallsWithoutKeysOvertake() {
        gate.letCallsWithoutKeysOvertake();
    }

    /** Removes and returns the oldest effect that the host has not taken yet; null if there is none. */
    public @Nullable SubmissionEffect nextEffect() {
        return effects.pollFirst();
    }

    /**
     * Submits values in their order. Each value gets one outcome, in a {@link SubmissionEffect.ValuesEnded}. Values
     * without keys wait for {@link #flush}, and the client then takes all or none of them. But if a value is too large,
     * that value is refused, and the other values are submitted one by one.
     *
     * <p>A key that the log's table may have forgotten is looked up first (rule U6), and later calls wait behind it. A
     * value shares the outcome of an equal value with the same key that is under way.
     *
     * @param values one or more values; neither the list nor the values may be changed afterwards
     * @param keys the idempotency key of each value, null if none has one
     */
    public void submit(Object caller, List<Bytes> values, @Nullable List<ValueKey> keys, long nowNanos) {
        submit(caller, values, keys, List.of(), nowNanos);
    }

    /**
     * Submits values like {@link #submit(Object, List, List, long)}, among which are values of replicated objects. All
     * values are refused as not sent if the client is in another log than one of the named logs (rule O4).
     *
     * @param logs the logs of the copies that have issued the values
     */
    public void submit(Object caller, List<Bytes> values, @Nullable List<ValueKey> keys, List<LogId> logs,
            long nowNanos) {
        inputNanos = nowNanos;
        if (gate.lets(keys != null)) {
            pass(caller, values, keys, logs, Collections.emptyMap());
        } else {
            gate.hold(values.size(), keys == null ? List.of() : keys, known -> pass(caller, values, keys, logs, known));
        }
    }

    private void pass(Object caller, List<Bytes> values, @Nullable List<ValueKey> keys, List<LogId> logs,
            Map<Integer, ValueOutcome> known) {
        if (known.size() == values.size()) {
            known.forEach((index, outcome) -> onValuesEnded(caller, index, 1, outcome));
            return;
        }
        for (int i = 0; i < logs.size(); i++) {
            if (!client.expectLog(logs.get(i))) {
                onValuesEnded(caller, 0, values.size(), new ValueOutcome.Refused(RefusalReason.NOT_SENT));
                return;
            }
        }
        if (keys == null) {
            calls.gather(caller, values);
        } else {
            calls.pass(caller, values, keys, known, true, inputNanos);
        }
    }

    /** Passes the waiting values to the client. The host calls this method after the last call of each round. */
    public void flush(long nowNanos) {
        inputNanos = nowNanos;
        calls.flush(nowNanos);
    }

    /** Submits an append that has been validated. The append ends with one {@link SubmissionEffect.AppendEnded}. */
    public void append(Object caller, EncodedAppend append, long nowNanos) {
        inputNanos = nowNanos;
        appends.submit(new AppendAttempts.Attempt(caller, append, nowNanos + deadlineNanos, null));
    }

    /** Returns what may be submitted without a call of {@link #validate}. */
    public StreamCheckCache checkCache() {
        return checkCache;
    }

    /**
     * Makes sure that an append's positions are valid in the present log (rules T11, T13). The learners are asked only
     * what the cache does not cover. The call ends with {@link SubmissionEffect.Validated}, or with a
     * {@link SubmissionEffect.Answered} that says why it has failed. The producer opens its session meanwhile, so a
     * caller that only reads must not make this call.
     */
    public void validate(Object caller, EncodedAppend append, long nowNanos) {
        inputNanos = nowNanos;
        client.expectValues();
        noteSeen();
        LogId trusted = checkCache.logFor(append, presentLog.get(), ServedEnd.NONE, inputNanos);
        if (trusted != null) {
            effects.addLast(new SubmissionEffect.Validated(caller, trusted));
        } else {
            questions.check(append.log(), append.append(),
                    answer -> effects.addLast(answer instanceof LearnerAnswer.Found found
                            ? new SubmissionEffect.Validated(caller, found.findings().log())
                            : new SubmissionEffect.Answered(caller, answer)));
        }
    }

    private void noteSeen() {
        LogId present = presentLog.get();
        checkCache = checkCache.withSeen(present, client.nextIn(present));
    }

    /**
     * Has a learner check an append's conditions and moves. The call submits nothing, and ends with one
     * {@link SubmissionEffect.Answered}.
     *
     * @param log the log that the positions belong to; {@link LogId#UNKNOWN} means the present log
     */
    public void check(Object caller, LogId log, AtomicAppend append, long nowNanos) {
        inputNanos = nowNanos;
        questions.check(log, append, answer -> effects.addLast(new SubmissionEffect.Answered(caller, answer)));
    }

    /** Takes the answer to the {@link SubmissionEffect.Ask} with the given number. */
    public void onAnswer(long number, LearnerAnswer answer, long nowNanos) {
        inputNanos = nowNanos;
        questions.onAnswer(number, answer);
    }

    /** Says that the time of the {@link SubmissionEffect.Remind} with the given number has passed. */
    public void onReminder(long number, long nowNanos) {
        inputNanos = nowNanos;
        questions.onReminder(number);
    }

    /** Takes an output of the producer. This method submits nothing, so the host may call it while a round ends. */
    public void onOutput(ClientOutput output, long nowNanos) {
        inputNanos = nowNanos;
        switch (output) {
            case ClientOutput.Decided decided -> calls.onOutcome(decided.firstSerial(), decided.count(),
                    new ValueOutcome.Decided(decided.log(), decided.instance(), decided.firstIndex()));
            case ClientOutput.Refused refused ->
                    calls.onOutcome(refused.firstSerial(), refused.count(), new ValueOutcome.Refused(refused.reason()));
            case ClientOutput.Unknown unknown -> calls.onOutcome(unknown.firstSerial(), unknown.count(),
                    new ValueOutcome.Unknown(unknown.session(), unknown.firstNumber()));
            case ClientOutput.SessionOpened unused -> {}
            case ClientOutput.SessionLost unused -> {}
        }
    }

    /** Takes the outcome of consecutive values from a producer that gives no {@link ClientOutput}s. */
    public void onOutcome(long firstSerial, int count, ValueOutcome outcome, long nowNanos) {
        inputNanos = nowNanos;
        calls.onOutcome(firstSerial, count, outcome);
    }

    /** Asks the learners for instances that the acceptors have trimmed, and gives the client the answer (rule S14). */
    public void onEnvelopesNeeded(EnvelopesNeeded request, long nowNanos) {
        inputNanos = nowNanos;
        questions.fetchEnvelopes(request, page -> client.onEnvelopes(request, page),
                why -> client.onNoEnvelopes(request, why));
    }

    private void onValuesEnded(Object caller, int first, int count, ValueOutcome outcome) {
        if (caller instanceof AppendAttempts.Attempt attempt) {
            // An append that has failed a condition was decided too, so the client's log is alive.
            if (outcome instanceof ValueOutcome.Decided
                    || outcome instanceof ValueOutcome.Refused refused && refused.reason() == RefusalReason.CONFLICT) {
                checkCache = checkCache.withAppendDecidedAt(inputNanos);
                noteSeen();
            }
            appends.onOutcome(attempt, outcome);
        } else {
            effects.addLast(new SubmissionEffect.ValuesEnded(caller, first, count, outcome));
        }
    }

    /**
     * Ends every call, because the node has stopped or failed. The client of a failed node cannot report outcomes
     * itself. The host must hand in nothing after this call.
     */
    public void onNodeEnded(String why) {
        calls.endAll(new ValueOutcome.NodeFailed(why));
        gate.endAll(new ValueOutcome.Refused(RefusalReason.NOT_RUNNING, why));
        LearnerAnswer.Denied denied = new LearnerAnswer.Denied(AppendOutcome.Obstacle.UNAVAILABLE, notRunning(why));
        // The appends end first, or each question that fails would make room for a new one.
        appends.failAll(denied);
        questions.failAll(denied);
    }

    static String notRunning(String why) {
        return "this client does not run: " + why;
    }
}
