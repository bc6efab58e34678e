package io.synod.submission;

import io.synod.client.Client;
import io.synod.client.ValueKey;
import io.synod.client.output.ClientOutput;
import io.synod.client.output.EnvelopesNeeded;
import io.synod.client.output.RefusalReason;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.stream.AppendFindings;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.role.Output;
import io.synod.runtime.OutputSink;
import io.synod.runtime.loop.EventLoop;
import io.synod.submission.StreamCalls.ImpossibleException;
import io.synod.submission.outcome.AppendOutcome;
import io.synod.submission.outcome.LearnerAnswer;
import io.synod.submission.outcome.ValueOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The one object through which all threads submit values and appends to a client node. It carries their calls to the
 * {@link SubmissionMachine}, which runs on the event loop's thread, and carries out the machine's effects.
 *
 * <p>The values and appends of one thread stay in their order. If too many calls wait, or the client's queue is full, a
 * value is refused and its caller is told at once. Outcomes are told on the loop's thread, or on a submitting thread if
 * the call cannot be queued. The code that receives an outcome must not block. Thread-safe.
 */
public final class Submissions implements OutputSink {

    /** The maximum number of calls that may wait for the event loop to take them. */
    private static final int WAITING_MAX = 1 << 17;
    private static final ValueOutcome.Refused QUEUE_FULL = new ValueOutcome.Refused(RefusalReason.QUEUE_FULL);

    /** Receives the outcomes of the values that one call submitted. It must not block. */
    @FunctionalInterface
    public interface Outcomes {

        /**
         * Receives the common outcome of consecutive values.
         *
         * @param first the index of the first of these values in the submitted list, from 0
         * @param count the number of these values, 1 or more
         * @param outcome the outcome of the first value; {@link ValueOutcome#further} gives the outcomes of the others
         */
        void accept(int first, int count, ValueOutcome outcome);
    }

    /** An input for the machine that waits for the event loop. Exactly one of the two methods is called. */
    private interface Arrival {
        void handTo(SubmissionMachine machine, long nowNanos);

        void refuse(ValueOutcome.Refused why);
    }

    private record ValuesCall(List<Bytes> values, @Nullable List<ValueKey> keys, List<LogId> logs, Outcomes outcomes)
            implements Arrival {
        @Override
        public void handTo(SubmissionMachine machine, long nowNanos) {
            machine.submit(outcomes, values, keys, logs, nowNanos);
        }

        @Override
        public void refuse(ValueOutcome.Refused why) {
            outcomes.accept(0, values.size(), why);
        }
    }

    private record AppendCall(EncodedAppend append, Consumer<AppendOutcome> outcome) implements Arrival {
        @Override
        public void handTo(SubmissionMachine machine, long nowNanos) {
            machine.append(this, append, nowNanos);
        }

        @Override
        public void refuse(ValueOutcome.Refused why) {
            outcome.accept(new AppendOutcome.Submitted(why));
        }
    }

    /** A call whose thread waits for the effect that ends the call. */
    private record WaitingCall(ObjLongConsumer<WaitingCall> input, BlockingQueue<SubmissionEffect> end)
            implements Arrival {
        @Override
        public void handTo(SubmissionMachine machine, long nowNanos) {
            input.accept(this, nowNanos);
        }

        @Override
        public void refuse(ValueOutcome.Refused why) {
            end.add(new SubmissionEffect.Answered(this, new LearnerAnswer.Denied(AppendOutcome.Obstacle.UNAVAILABLE,
                    why.reason() == RefusalReason.NOT_RUNNING ? SubmissionMachine.notRunning(why.detail())
                            : "too many calls wait at this client")));
        }
    }

    /** A learner's answer, or a reminder. A call depends on it, so it is offered until the loop takes it. */
    private record Reply(LongConsumer input, Consumer<Arrival> queue) implements Arrival {

        @Override
        public void handTo(SubmissionMachine machine, long nowNanos) {
            input.accept(nowNanos);
        }

        @Override
        public void refuse(ValueOutcome.Refused why) {
            if (why.reason() != RefusalReason.NOT_RUNNING) {
                CompletableFuture.delayedExecutor(1, TimeUnit.MILLISECONDS, Runnable::run)
                        .execute(() -> queue.accept(this));
            }
        }
    }

    /** Only the loop's thread uses the machine. */
    private final SubmissionMachine machine;
    private final SubmissionLoop loop;
    private final Supplier<LogId> presentLog;
    private final Function<StreamCalls, Executor> asking;
    private final RequestBatcher batcher = new RequestBatcher(this::submit);
    private final ConcurrentLinkedQueue<Arrival> arrivals = new ConcurrentLinkedQueue<>();
    /** How many calls wait for the event loop. The thread that raises this count from 0 wakes the loop. */
    private final AtomicInteger waiting = new AtomicInteger();
    private final AtomicReference<ServedEnd> servedEnd = new AtomicReference<>(ServedEnd.NONE);
    private volatile StreamCheckCache checkCache;
    private volatile LongConsumer latencyNanos = nanos -> {};

    /**
     * Creates the object for a service, which asks each question to a learner on a virtual thread. The values of one
     * request or WebSocket all have keys or all have none, so values without keys do not wait for any lookup of keys.
     */
    public Submissions(Client client, EventLoop loop, long deadlineNanos, Supplier<LogId> presentLog,
            Supplier<? extends List<? extends StreamCalls>> learners) {
        this(Producer.of(client, 0), SubmissionLoop.of(loop), deadlineNanos, presentLog, learners,
                learner -> question -> Thread.ofVirtual().name("synod-question").start(question));
        machine.letCallsWithoutKeysOvertake();
    }

    /**
     * Creates the object for a client whose loop has not started yet. The node must pass its outputs to the object.
     *
     * @param deadlineNanos for how long a key waits for its lookup, and the conditions of a refused append are brought
     *     up to date
     * @param presentLog gives the log that the client's node is in, on any thread
     * @param learners gives the learners that are asked about streams and keys. It runs on the loop's thread, and must
     *     not block
     * @param asking gives what runs the calls to a learner, which wait for their answers. The calls to one learner must
     *     not wait for those to another
     */
    public Submissions(Producer producer, SubmissionLoop loop, long deadlineNanos, Supplier<LogId> presentLog,
            Supplier<? extends List<? extends StreamCalls>> learners, Function<StreamCalls, Executor> asking) {
        this.machine = new SubmissionMachine(producer, deadlineNanos, presentLog, learners, new SplittableRandom());
        this.loop = loop;
        this.presentLog = presentLog;
        this.asking = asking;
        this.checkCache = machine.checkCache();
        loop.whenEnded(this::end);
    }

    /**
     * Sets the listener for the latency of each decided value, in nanoseconds. The listener runs on the loop's thread.
     */
    public void setLatencyListener(LongConsumer listener) {
        latencyNanos = listener;
    }

    /**
     * Submits the only value of a request. While many such values are under way, the value waits a few milliseconds at
     * most for others, so that they share an instance. These values have no order among each other.
     *
     * @param value the value, whose bytes must not be changed afterwards
     * @param key the value's idempotency key, null if it has none
     */
    public CompletableFuture<ValueOutcome> submitInBatch(Bytes value, @Nullable Bytes key) {
        return batcher.submit(value, key);
    }

    /**
     * Submits values in their order, as {@link SubmissionMachine#submit} describes.
     *
     * @param values one or more values; neither the list nor the values may be changed afterwards
     * @param keys the idempotency key of each value, null if none has one
     * @param outcomes receives each value's outcome once
     */
    public void submit(List<Bytes> values, @Nullable List<Bytes> keys, Outcomes outcomes) {
        submit(values, keys, List.of(), outcomes);
    }

    /** Submits values that are refused unless the client's log is each of the named logs (rule O4). */
    public void submit(List<Bytes> values, @Nullable List<Bytes> keys, List<LogId> logs, Outcomes outcomes) {
        queue(new ValuesCall(values, keys == null ? null : keysOf(keys, values), logs, outcomes));
    }

    private static List<ValueKey> keysOf(List<Bytes> keys, List<Bytes> values) {
        List<ValueKey> all = new ArrayList<>(keys.size());
        for (int i = 0; i < keys.size(); i++) {
            all.add(ValueKey.of(keys.get(i), values.get(i)));
        }
        return all;
    }

    /** Submits an append for a caller that limits its memory by other means than a {@link Room}. */
    public void submit(AtomicAppend append, @Nullable Bytes key, LogId log, Consumer<AppendOutcome> outcome)
            throws InterruptedException {
        submit(append, key, log, bytes -> outcome, outcome);
    }

    /** A caller's limit on the memory that its appends take up. */
    @FunctionalInterface
    public interface Room {

        /**
         * Waits until there is room for an append of so many bytes, and takes the room.
         *
         * @return the code that receives the append's final outcome once, and gives the room back
         */
        Consumer<AppendOutcome> take(int bytes) throws InterruptedException;
    }

    /**
     * Submits an append. The call may block while it waits for answers from learners, or for room.
     *
     * <p>If the caller names a {@code log}, a learner is asked whether that is still the cluster's log. This question
     * is skipped if the client writes to that log and one of its appends was decided in the last two seconds.
     * A learner is always asked about a position that neither the client nor {@linkplain #onRead a read} has reached.
     *
     * @param key the idempotency key; null if and only if {@link AtomicAppend#hasKey} is false
     * @param log the log that the append's positions belong to; {@link LogId#UNKNOWN} means the present log
     * @param impossible receives the outcome, on the calling thread, if the append fails before it takes room
     */
    public void submit(AtomicAppend append, @Nullable Bytes key, LogId log, Room room,
            Consumer<AppendOutcome> impossible) throws InterruptedException {
        EncodedAppend encoded = EncodedAppend.of(append, key, log);
        try {
            encoded = encoded.in(validate(encoded));
        } catch (ImpossibleException e) {
            impossible.accept(e.outcome());
            return;
        }
        queue(new AppendCall(encoded, room.take(encoded.bytes().length())));
    }

    /**
     * Notes that a learner has served a log before an instance, so that no learner is asked whether the positions up to
     * there exist (rule T13). The learner may lag, or belong to a former log. The call does not block.
     */
    public void onRead(LogId log, long nextInstance) {
        servedEnd.accumulateAndGet(new ServedEnd(log, nextInstance), ServedEnd::then);
    }

    /** Returns the log in which the append's positions are valid. */
    private LogId validate(EncodedAppend append) throws ImpossibleException, InterruptedException {
        LogId covered = checkCache.logFor(append, presentLog.get(), servedEnd.get(), System.nanoTime());
        if (covered != null) {
            return covered;
        }
        SubmissionEffect end = await((call, nowNanos) -> machine.validate(call, append, nowNanos));
        // A node that has ended refuses whatever the caller submits next, and that refusal names the true reason.
        if (end instanceof SubmissionEffect.Answered failed && !hasEnded()) {
            var unused = findingsOrThrow(failed.answer());
        }
        return end instanceof SubmissionEffect.Validated validated ? validated.log() : LogId.UNKNOWN;
    }

    /**
     * Has a learner check an append's conditions, and the positions of the consumers that the append moves. The call
     * waits for the answer, and submits nothing.
     *
     * @param log the log that the positions belong to; {@link LogId#UNKNOWN} means the present log
     * @throws ImpossibleException if a position belongs to another log or lies beyond the end of the log, no
     *     learner answers, or the node has ended
     */
    public AppendFindings check(LogId log, AtomicAppend append) throws ImpossibleException, InterruptedException {
        SubmissionEffect end = await((call, nowNanos) -> machine.check(call, log, append, nowNanos));
        return findingsOrThrow(((SubmissionEffect.Answered) end).answer());
    }

    private SubmissionEffect await(ObjLongConsumer<WaitingCall> input) throws InterruptedException {
        WaitingCall call = new WaitingCall(input, new ArrayBlockingQueue<>(1));
        queue(call);
        loop.beforeWaiting();
        return call.end.take();
    }

    private static AppendFindings findingsOrThrow(LearnerAnswer.Conclusive answer) throws ImpossibleException {
        return switch (answer) {
            case LearnerAnswer.Found found -> found.findings();
            case LearnerAnswer.Denied denied ->
                    throw new ImpossibleException(denied.outcome().obstacle(), denied.outcome().message());
            case LearnerAnswer.Thrown thrown -> throw thrown.exception();
        };
    }

    private void queue(Arrival arrival) {
        int before = waiting.getAndIncrement();
        if (before >= WAITING_MAX) {
            waiting.decrementAndGet();
            arrival.refuse(refusal());
            return;
        }
        arrivals.add(arrival);
        if (before == 0 && !loop.execute(this::takeAll) || hasEnded()) {
            refuseAll();
        }
    }

    private void takeAll(long nowNanos) {
        int taken;
        do {
            taken = 0;
            for (Arrival next = arrivals.poll(); next != null; next = arrivals.poll()) {
                taken++;
                next.handTo(machine, nowNanos);
            }
            machine.flush(nowNanos);
            runEffects();
            // Repeat if more calls arrived meanwhile. They saw a count above 0 and did not wake the event loop, so
            // nobody else would take them.
        } while (waiting.addAndGet(-taken) > 0);
    }

    private void refuseAll() {
        ValueOutcome.Refused why = refusal();
        int taken;
        do {
            taken = 0;
            for (Arrival next = arrivals.poll(); next != null; next = arrivals.poll()) {
                taken++;
                next.refuse(why);
            }
            // Repeat if more calls arrived meanwhile. They saw a count above 0 and did not wake the event loop, so
            // nobody else would answer them. Once the event loop has ended, queue() refuses new calls itself.
        } while (waiting.addAndGet(-taken) > 0 && !hasEnded());
    }

    private ValueOutcome.Refused refusal() {
        return hasEnded() ? new ValueOutcome.Refused(RefusalReason.NOT_RUNNING, whyEnded()) : QUEUE_FULL;
    }

    private boolean hasEnded() {
        return loop.whyEnded() != null;
    }

    private String whyEnded() {
        return String.valueOf(loop.whyEnded());
    }

    private void end() {
        machine.onNodeEnded(whyEnded());
        runEffects();
        refuseAll();
    }

    @Override
    public void accept(Output output) {
        if (output instanceof ClientOutput own) {
            if (own instanceof ClientOutput.Decided decided) {
                for (int i = 0; i < decided.count(); i++) {
                    latencyNanos.accept(decided.latencyNanos());
                }
            }
            machine.onOutput(own, System.nanoTime());
            runEffects();
        } else if (output instanceof EnvelopesNeeded request) {
            machine.onEnvelopesNeeded(request, System.nanoTime());
            runEffects();
        }
    }

    /** See {@link SubmissionMachine#onOutcome}. Only the loop calls it. */
    public void onOutcome(long firstSerial, int count, ValueOutcome outcome, long nowNanos) {
        machine.onOutcome(firstSerial, count, outcome, nowNanos);
        runEffects();
    }

    private void runEffects() {
        // The cache is published first, so that a caller who gets an outcome sees the cache that goes with it.
        checkCache = machine.checkCache();
        for (SubmissionEffect effect = machine.nextEffect(); effect != null; effect = machine.nextEffect()) {
            switch (effect) {
                case SubmissionEffect.ValuesEnded ended ->
                        ((Outcomes) ended.caller()).accept(ended.first(), ended.count(), ended.outcome());
                case SubmissionEffect.AppendEnded ended ->
                        ((AppendCall) ended.caller()).outcome.accept(ended.outcome());
                case SubmissionEffect.Validated validated -> ((WaitingCall) validated.caller()).end.add(validated);
                case SubmissionEffect.Answered answered -> ((WaitingCall) answered.caller()).end.add(answered);
                case SubmissionEffect.Ask question -> ask(question);
                case SubmissionEffect.Remind remind -> remind(remind);
            }
        }
    }

    private void remind(SubmissionEffect.Remind remind) {
        CompletableFuture.delayedExecutor(remind.afterNanos(), TimeUnit.NANOSECONDS, Runnable::run).execute(
                () -> queue(new Reply(nowNanos -> machine.onReminder(remind.number(), nowNanos), this::queue)));
    }

    private void ask(SubmissionEffect.Ask question) {
        asking.apply(question.learner()).execute(() -> {
            LearnerAnswer answer = new LearnerAnswer.Silent("the thread that asked has failed");
            try {
                answer = StreamCalls.ask(question);
            } finally {
                LearnerAnswer given = answer;
                queue(new Reply(nowNanos -> machine.onAnswer(question.number(), given, nowNanos), this::queue));
            }
        });
    }
}
