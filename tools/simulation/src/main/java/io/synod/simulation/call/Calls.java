package io.synod.simulation.call;

import io.synod.client.ValueKey;
import io.synod.client.output.ClientOutput;
import io.synod.client.output.EnvelopesNeeded;
import io.synod.internal.remote.RemoteProducer;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.simulation.failure.RunFailure;
import io.synod.simulation.random.SeededRandom;
import io.synod.submission.EncodedAppend;
import io.synod.submission.ServedEnd;
import io.synod.submission.SubmissionEffect;
import io.synod.submission.SubmissionMachine;
import io.synod.submission.Submissions;
import io.synod.submission.outcome.AppendOutcome;
import io.synod.submission.outcome.LearnerAnswer;
import io.synod.submission.outcome.ValueOutcome;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Carries the calls of applications to the {@link SubmissionMachine} of one producer of a running client, and carries
 * out the machine's effects, as {@link Submissions} does with threads. The calls that arrive before a round are handed
 * in together. A caller may be told its result before its call returns; otherwise it is told in a round of the host.
 */
public final class Calls {

    private static final double ROOM_WAIT_SHARE = 0.03;
    private static final long ROOM_WAIT_NANOS_MAX = 8_000_000_000L;

    /** The caller of an append. */
    private record Appending(Consumer<AppendOutcome> outcome) {}

    /** The caller of a validation or a check. */
    private record Asking(Consumer<LogId> validated, Consumer<LearnerAnswer.Conclusive> answered) {}

    private final ClientHost host;
    private final WatchedProducer producer;
    private final SubmissionMachine machine;
    private final LearnerRequests learners;
    private final SeededRandom random;
    private final Supplier<LogId> presentLog;
    private final Runnable afterCalls;
    private final ArrayDeque<LongConsumer> arrivals = new ArrayDeque<>();
    /** How many values without keys were submitted, and how many of them up to the last decided one. */
    private long withoutKey;
    private long decidedThrough;
    private ServedEnd servedEnd = ServedEnd.NONE;

    /** @param afterCalls runs when the machine has taken the calls of a round */
    Calls(ClientHost host, WatchedProducer producer, SubmissionMachine machine, LearnerRequests learners,
            SeededRandom random, Supplier<LogId> presentLog, Runnable afterCalls) {
        this.presentLog = presentLog;
        this.afterCalls = afterCalls;
        this.random = random;
        this.host = host;
        this.producer = producer;
        this.machine = machine;
        this.learners = learners;
    }

    /** As {@link Submissions#submit(List, List, Submissions.Outcomes)}. */
    public void submit(List<Bytes> values, @Nullable List<Bytes> keys, Submissions.Outcomes outcomes) {
        submit(values, keys, List.of(), outcomes);
    }

    /** As {@link Submissions#submit(List, List, List, Submissions.Outcomes)}. */
    public void submit(List<Bytes> values, @Nullable List<Bytes> keys, List<LogId> logs,
            Submissions.Outcomes outcomes) {
        List<ValueKey> valueKeys = keys == null ? null
                : IntStream.range(0, keys.size()).mapToObj(i -> ValueKey.of(keys.get(i), values.get(i))).toList();
        Submissions.Outcomes caller = keys == null ? inOrder(values.size(), outcomes) : outcomes;
        queue(nowNanos -> machine.submit(caller, values, valueKeys, logs, nowNanos));
    }

    /**
     * Checks that values without keys are told as decided in the order of the calls. {@link WatchedProducer} checks
     * that this is also their order in the session.
     */
    private Submissions.Outcomes inOrder(int values, Submissions.Outcomes outcomes) {
        long before = withoutKey;
        withoutKey += values;
        return (first, count, outcome) -> {
            if (outcome instanceof ValueOutcome.Decided) {
                if (before + first < decidedThrough) {
                    throw RunFailure.safety("S8", "%s tells %s of a value after that of a later one", host.host(),
                            outcome);
                }
                decidedThrough = before + first + count;
            }
            outcomes.accept(first, count, outcome);
        };
    }

    /** As {@link Submissions#submit(AtomicAppend, Bytes, LogId, Consumer)}. */
    public void append(AtomicAppend append, @Nullable Bytes key, LogId log, Consumer<AppendOutcome> outcome) {
        EncodedAppend encoded = EncodedAppend.of(append, key, log);
        validate(encoded, valid -> afterRoom(
                () -> queue(nowNanos -> machine.append(new Appending(outcome), encoded.in(valid), nowNanos))),
                outcome::accept);
    }

    /** A caller may have to wait for {@linkplain Submissions.Room room} between its validation and its append. */
    private void afterRoom(Runnable append) {
        if (random.chance(ROOM_WAIT_SHARE)) {
            host.after(random.between(1, ROOM_WAIT_NANOS_MAX), append);
        } else {
            append.run();
        }
    }

    /** As {@link Submissions#onRead}. */
    public void onRead(LogId log, long nextInstance) {
        servedEnd = servedEnd.then(new ServedEnd(log, nextInstance));
    }

    /** As {@link Submissions#check}. */
    public void check(LogId log, AtomicAppend append, Consumer<LearnerAnswer.Conclusive> answer) {
        queue(nowNanos -> machine.check(new Asking(_ -> {}, answer), log, append, nowNanos));
    }

    private void validate(EncodedAppend append, Consumer<LogId> validated,
            Consumer<AppendOutcome.Impossible> failed) {
        LogId covered = machine.checkCache().logFor(append, presentLog.get(), servedEnd, host.nowNanos());
        if (covered != null) {
            validated.accept(covered);
        } else {
            Asking caller = new Asking(validated, answer -> failed.accept(((LearnerAnswer.Denied) answer).outcome()));
            queue(nowNanos -> machine.validate(caller, append, nowNanos));
        }
    }

    private void queue(LongConsumer input) {
        arrivals.add(input);
        if (arrivals.size() == 1) {
            host.after(0, this::takeAll);
        }
    }

    private void takeAll() {
        long nowNanos = host.nowNanos();
        while (!arrivals.isEmpty()) {
            arrivals.remove().accept(nowNanos);
        }
        machine.flush(nowNanos);
        runEffects();
        afterCalls.run();
    }

    void outcome(RemoteProducer.Outcome told) {
        producer.outcome(told);
        machine.onOutcome(told.firstSerial(), told.count(), told.outcome(), host.nowNanos());
        runEffects();
    }

    void output(ClientOutput output) {
        producer.output(output);
        machine.onOutput(output, host.nowNanos());
        runEffects();
    }

    void fetch(EnvelopesNeeded request) {
        machine.onEnvelopesNeeded(request, host.nowNanos());
        runEffects();
    }

    private void runEffects() {
        for (SubmissionEffect effect = machine.nextEffect(); effect != null; effect = machine.nextEffect()) {
            switch (effect) {
                case SubmissionEffect.ValuesEnded ended ->
                        ((Submissions.Outcomes) ended.caller()).accept(ended.first(), ended.count(), ended.outcome());
                case SubmissionEffect.AppendEnded ended -> ((Appending) ended.caller()).outcome.accept(ended.outcome());
                case SubmissionEffect.Validated valid -> ((Asking) valid.caller()).validated.accept(valid.log());
                case SubmissionEffect.Answered ended -> ((Asking) ended.caller()).answered.accept(ended.answer());
                case SubmissionEffect.Ask question -> learners.ask(host.host(), question,
                        answer -> queue(nowNanos -> machine.onAnswer(question.number(), answer, nowNanos)));
                case SubmissionEffect.Remind remind -> host.after(remind.afterNanos(),
                        () -> queue(nowNanos -> machine.onReminder(remind.number(), nowNanos)));
            }
        }
    }
}
