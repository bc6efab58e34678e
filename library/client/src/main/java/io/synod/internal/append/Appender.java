package io.synod.internal.append;

import io.synod.cluster.BufferSizes;
import io.synod.internal.Failure;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.stream.AppendFindings;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.submission.StreamCalls;
import io.synod.submission.Submissions;
import io.synod.submission.concurrent.ByteBudget;
import io.synod.submission.concurrent.Workers;
import io.synod.submission.outcome.AppendOutcome;
import io.synod.submission.outcome.ValueOutcome;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link Submitter} for the library or the command line, and passes values and appends to its
 * {@link Submissions}. This class adds what an application needs: a limit on memory, statistics, and the thread of the
 * callbacks. A thread that submits while 16 MB are under way, or less in a small heap, waits until there is room. The
 * values of one thread keep their order in the log. Thread-safe.
 */
public final class Appender implements AutoCloseable {

    private static final long UNDER_WAY_BYTES = BufferSizes.ofThisHeap().of(16L << 20);
    private static final long PUT_OFF_BYTES_MAX = 1L << 20;
    private static final int QUESTIONS_AT_A_TIME_MAX = 128;

    private final Submitter submitter;
    private final Submissions submissions;
    private final Callbacks callbacks;
    /** Each learner has its own threads, by its name, so that one which hangs cannot occupy them all. */
    private final Map<String, Workers> questions = new ConcurrentHashMap<>();
    /** Runs the code that is told the outcomes. */
    private final Executor outcomes;
    /** Holds the values that a callback has submitted. Only the thread of the callbacks uses it. */
    private ValueGroup putOff = new ValueGroup();
    /** Has one count for all of {@link #putOff}; null while that group is empty. */
    private Outstanding.@Nullable Generation putOffIn;
    private ValueGroup held = new ValueGroup();
    /** Is true until the held commands have been sent, so that no value overtakes them. */
    private volatile boolean holds;
    private volatile boolean closed;
    private final ByteBudget budget = new ByteBudget(UNDER_WAY_BYTES);
    private final Outstanding outstanding = new Outstanding();
    private final LongAdder decided = new LongAdder();
    private final LongAdder refused = new LongAdder();
    private final LongAdder unknown = new LongAdder();

    /**
     * Makes an appender, and starts its submitter.
     *
     * @param learners gives the learners that are asked about streams; it must not block
     * @param forApplication whether outcomes are told on the thread of the callbacks. Otherwise they are told on the
     *     loop's thread, or on the submitting thread
     * @throws Failure if the submitter cannot start
     */
    public Appender(Submitter submitter, Supplier<List<StreamCalls>> learners, Callbacks callbacks,
            boolean forApplication) {
        this.submitter = submitter;
        this.callbacks = callbacks;
        this.outcomes = forApplication ? this::callBack : Runnable::run;
        this.submissions = submitter.start(learners, learner -> questions.computeIfAbsent(learner.toString(),
                name -> new Workers("synod-question", QUESTIONS_AT_A_TIME_MAX)));
    }

    /**
     * Submits a value as soon as there is room. The values that one run of callbacks submits go out together.
     *
     * @param outcome is told the outcome once; it must neither wait nor throw
     */
    public void submit(Bytes value, @Nullable String key, Consumer<ValueOutcome> outcome) throws InterruptedException {
        submit(value, key, LogId.UNKNOWN, outcome);
    }

    /** Does the same for a command of a replicated object, which may reach only the given log (rule O4). */
    public void submitCommand(byte[] value, LogId log, Consumer<ValueOutcome> outcome) throws InterruptedException {
        submit(Bytes.wrap(value), null, log, outcome);
    }

    private void submit(Bytes value, @Nullable String key, LogId log, Consumer<ValueOutcome> outcome)
            throws InterruptedException {
        takeRoom(value.length());
        if (callbacks.isThisThread()) {
            putOff(value, key, log, outcome);
        } else {
            submit(new ValueGroup().add(value, key, outcome).onlyIn(log));
        }
    }

    /**
     * Submits values together as soon as there is room. This costs less than one call for each value. The thread of
     * the callbacks must not call this method.
     *
     * @param values at least one, and no more than the client's queue holds; not to be changed afterwards
     * @param told is told the outcome of each value once; it must not throw
     */
    public void submit(List<Bytes> values, Submissions.Outcomes told) throws InterruptedException {
        budget.take(ValueGroup.roomOf(values));
        send(values, null, List.of(), told);
    }

    /**
     * Submits a small value of the library itself. It takes no room, and counts in no statistics.
     *
     * @param log the only log that the value may reach; unknown for any log
     * @param outcome is told the outcome once, on the loop's thread or this one; it must neither wait nor throw
     */
    public void submitAside(byte[] value, LogId log, Consumer<ValueOutcome> outcome) {
        ValueGroup group = new ValueGroup().add(Bytes.wrap(value), null, outcome).onlyIn(log);
        submissions.submit(group.values(), group.keys(), group.logs(), group::tell);
    }

    /** See {@link Submitter#presentLog}. */
    public LogId presentLog() {
        return submitter.presentLog();
    }

    /** Returns after how many nanoseconds a value without an outcome counts as unknown. */
    public long deadlineNanos() {
        return submitter.deadlineNanos();
    }

    /**
     * Submits an append as soon as there is room, as {@link Submissions} describes.
     *
     * @param outcome is told the outcome once; it must neither wait nor throw
     */
    public void append(AtomicAppend append, @Nullable Bytes key, LogId log, Consumer<AppendOutcome> outcome)
            throws InterruptedException {
        append(append, key, log, outcomes, outcome);
    }

    /** Does the same, and has the outcome told by an executor. Code of the library needs no thread for that. */
    public void append(AtomicAppend append, @Nullable Bytes key, LogId log, Executor telling,
            Consumer<AppendOutcome> outcome) throws InterruptedException {
        submissions.submit(append, key, log, bytes -> {
            if (budget.isUsedUp()) {
                submitAll();
            }
            budget.take(ValueGroup.roomOf(bytes));
            if (callbacks.isThisThread()) {
                submitPutOff();
            }
            Outstanding.Generation generation = outstanding.begin(1);
            return known -> {
                budget.give(ValueGroup.roomOf(bytes));
                (known instanceof AppendOutcome.Submitted submitted ? counterOf(submitted.outcome()) : refused)
                        .increment();
                telling.execute(() -> outcome.accept(known));
                generation.end(1);
            };
        }, outcome);
    }

    /** See {@link Submissions#onRead}. */
    public void onRead(LogId log, long nextInstance) {
        submissions.onRead(log, nextInstance);
    }

    /** See {@link Submissions#check}. */
    public AppendFindings check(LogId log, AtomicAppend append)
            throws StreamCalls.ImpossibleException, InterruptedException {
        return submissions.check(log, append);
    }

    /** Waits until there is room for a value, and takes it for a value of a {@link ValueGroup}. */
    public void takeRoom(int valueBytes) throws InterruptedException {
        if (budget.isUsedUp()) {
            submitter.beforeWaiting();
        }
        budget.take(ValueGroup.roomOf(valueBytes));
    }

    /** Gives back the room of a value that is not submitted. */
    public void giveRoom(byte[] value) {
        budget.give(ValueGroup.roomOf(value.length));
    }

    /**
     * Waits for room, and holds a command back until any thread submits the next value. The command is sent ahead of
     * that value. An appender of values with keys must not use this method.
     *
     * @param log the only log that the command may reach
     */
    public void hold(byte[] value, LogId log, Consumer<ValueOutcome> outcome) throws InterruptedException {
        takeRoom(value.length);
        if (callbacks.isThisThread()) {
            submitPutOff();
        }
        synchronized (this) {
            held.add(Bytes.wrap(value), null, outcome).onlyIn(log);
            holds = true;
        }
        if (closed) {
            // No next value will come, and the command needs its refusal.
            submit(new ValueGroup());
        }
    }

    /** Submits the held commands and a group whose room was taken, at once and without waiting. */
    public void submit(ValueGroup group) {
        if (!holds) {
            send(group);
            return;
        }
        synchronized (this) {
            ValueGroup all = held.addAll(group);
            held = new ValueGroup();
            send(all);
            holds = !held.isEmpty();
        }
    }

    private void send(ValueGroup group) {
        if (!group.isEmpty()) {
            send(group.values(), group.keys(), group.logs(), group::tell);
        }
    }

    private void send(List<Bytes> values, @Nullable List<Bytes> keys, List<LogId> logs, Submissions.Outcomes told) {
        Outstanding.Generation generation = outstanding.begin(values.size());
        submissions.submit(values, keys, logs, (first, count, outcome) -> {
            budget.give(ValueGroup.roomOf(values.subList(first, first + count)));
            counterOf(outcome).add(count);
            outcomes.execute(() -> told.accept(first, count, outcome));
            generation.end(count);
        });
    }

    private void putOff(Bytes value, @Nullable String key, LogId log, Consumer<ValueOutcome> outcome) {
        if (!putOff.takes(key)) {
            submitPutOff();
        }
        if (putOff.isEmpty()) {
            putOffIn = outstanding.begin(1);
            callbacks.putOff(this::submitPutOff);
        }
        putOff.add(value, key, outcome).onlyIn(log);
        // The next value may wait for room, so the values that are put off must not use up the budget.
        if (putOff.room() >= PUT_OFF_BYTES_MAX) {
            submitPutOff();
        }
    }

    private void submitPutOff() {
        ValueGroup group = putOff;
        Outstanding.Generation generation = putOffIn;
        if (generation != null) {
            putOff = new ValueGroup();
            putOffIn = null;
            submit(group);
            generation.end(1);
        }
    }

    /**
     * Sends what this thread has submitted. A thread calls this method before it waits, or its own values would not be
     * sent during the wait.
     */
    public void submitAll() {
        if (callbacks.isThisThread()) {
            submitPutOff();
        }
        submitter.beforeWaiting();
    }

    /**
     * Waits until all that was submitted before this call has its outcome. The wait needs no callback to run.
     *
     * @return false if the time is up
     */
    public boolean awaitOutcomes(long nanos) throws InterruptedException {
        long begunNanos = System.nanoTime();
        submitAll();
        // Values that a callback has put off are sent during the first wait, and end during the second.
        return outstanding.await(nanos) && outstanding.await(nanos - (System.nanoTime() - begunNanos));
    }

    /**
     * Waits as {@link #awaitOutcomes} does, and then until the callbacks have told those outcomes.
     *
     * @throws IllegalStateException in a callback, which would wait for itself
     */
    public boolean flush(long nanos) throws InterruptedException {
        if (callbacks.isThisThread()) {
            throw new IllegalStateException("a callback cannot flush, since no future completes until it returns");
        }
        long begunNanos = System.nanoTime();
        if (!awaitOutcomes(nanos)) {
            return false;
        }
        CountDownLatch told = new CountDownLatch(1);
        callbacks.execute(told::countDown);
        return told.await(nanos - (System.nanoTime() - begunNanos), TimeUnit.NANOSECONDS);
    }

    /** Runs a callback of the application. */
    public void callBack(Runnable task) {
        callbacks.execute(task, submitter::runOrWake);
    }

    private LongAdder counterOf(ValueOutcome outcome) {
        return switch (outcome) {
            case ValueOutcome.Decided unused -> decided;
            case ValueOutcome.Unknown unused -> unknown;
            case ValueOutcome.NodeFailed unused -> unknown;
            case ValueOutcome.Refused unused -> refused;
        };
    }

    public Submitter submitter() {
        return submitter;
    }

    /** Returns whether the cluster has ever opened a session for this appender, and so was reached. */
    public boolean hasOpenedSession() {
        return submitter.hasOpenedSession();
    }

    /** Returns how many values are in the log. */
    public long decided() {
        return decided.sum();
    }

    /** Returns how many values are certainly not in the log. */
    public long refused() {
        return refused.sum();
    }

    /** Returns how many values have an unknown outcome. */
    public long unknown() {
        return unknown.sum();
    }

    /** Returns how many bytes the values without an outcome count. */
    public long bytesUnderWay() {
        return budget.taken();
    }

    @Override
    public void close() {
        closed = true;
        submit(new ValueGroup());
        submitter.close();
        budget.close();
        questions.values().forEach(Workers::endThreads);
    }
}
