package io.synod.internal.replicate;

import io.synod.client.RefusalReason;
import io.synod.internal.Failure;
import io.synod.internal.append.Appender;
import io.synod.internal.append.ValueGroup;
import io.synod.internal.read.Learners;
import io.synod.internal.read.LocalLog;
import io.synod.submission.CallBatcher;
import io.synod.submission.ValueOutcome;
import java.lang.reflect.Method;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends the calls of a replicated object on their way: commands go through the log, and queries run at this process's copy. Thread-safe. A
 * command must not call it.
 */
public final class ReplicatedObject<T> implements AutoCloseable {

    /** Says when a command is sent. */
    public enum Sending {
        /** The caller waits for the command, which goes out with those of all other callers that wait. */
        AWAITED,
        /** The command waits a moment for the next command, to share an instance with it. */
        WITH_NEXT,
        /** The command goes out at once. */
        AT_ONCE
    }

    private static final long CLOSE_MILLIS_MAX = 1_000;

    private final ObjectCopy<T> copy;
    private final MachineEntry entries;
    private final Appender appender;
    private final long caller = new SecureRandom().nextLong();
    private final AtomicLong numbers = new AtomicLong();
    private final ConcurrentHashMap<Long, Call> calls = new ConcurrentHashMap<>();
    private final CopyLoop loop;
    private final CallBatcher<Long> turns;
    /** Collects the commands of a turn. Only the thread that begins the turn uses it. */
    private ValueGroup turn = new ValueGroup();
    private volatile @Nullable Call lastWithNext;

    /** Starts the thread that brings the copy up to date. The local log must be that of the appender's node. */
    public ReplicatedObject(String name, ObjectCopy<T> copy, Appender appender, LocalLog local, Learners learners) {
        this.copy = copy;
        this.entries = new MachineEntry(name);
        this.appender = appender;
        this.loop = new CopyLoop(name, copy, learners, local, caller, calls);
        this.turns =
                new CallBatcher<>(new ReadBarrier(local.readPoints()::ask, loop.progress(), ReadBarrier.PATIENCE)::pass,
                        this::submitTurn);
        loop.start();
    }

    /**
     * Runs a command through the log, or a linearizable query, and waits for the result.
     *
     * @throws Failure if there is no result
     */
    public CallResult call(Method method, @Nullable Object[] arguments) {
        return copy.operation(method).isCommand()
                ? await(submit(copy.encode(method, arguments), Sending.AWAITED))
                : query(method, arguments, true);
    }

    /**
     * Submits the one command that the code calls, without waiting for its result.
     *
     * @return the result or a {@link Failure}, completed on a thread that must not wait
     * @throws Failure if the copy has stopped
     */
    public CompletableFuture<CallResult> async(Consumer<? super T> code, Sending sending) {
        List<byte[]> recorded = copy.record(code);
        if (recorded.size() != 1 || !copy.isCommand(recorded.getFirst())) {
            throw new IllegalArgumentException("async() takes one call of a command, not "
                    + recorded.stream().map(copy::describe).toList());
        }
        return submit(recorded.getFirst(), sending);
    }

    /** Returns once there is room for the command, which is submitted at once or in its turn. */
    private Call submit(byte[] command, Sending sending) {
        requireUsable();
        long number = numbers.getAndIncrement();
        byte[] entry = entries.write(caller, number, command);
        Call waiting = new Call();
        try {
            if (sending == Sending.AWAITED) {
                appender.submitAll();
                appender.takeRoom(entry);
                turns.call(ended -> submitInTurn(number, entry, waiting, ended));
            } else if (sending == Sending.WITH_NEXT) {
                calls.put(number, waiting);
                appender.hold(entry, outcome -> decided(number, waiting, outcome));
                lastWithNext = waiting;
                // The command goes with the next turn at the latest, and counts as one of that turn's calls.
                turns.callSoon(ended -> {
                    var unused = waiting.whenComplete((result, thrown) -> ended.run());
                });
                requireOutcome(number, waiting);
            } else {
                calls.put(number, waiting);
                appender.submit(entry, null, outcome -> decided(number, waiting, outcome));
                requireOutcome(number, waiting);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            calls.remove(number);
            waiting.completeExceptionally(new Failure.Refused(RefusalReason.NOT_SENT,
                    "interrupted while waiting for room; the command never runs"));
        }
        return waiting;
    }

    private void submitInTurn(long number, byte[] entry, Call waiting, Runnable ended) {
        if (!waiting.take()) {
            // The caller was interrupted.
            appender.giveRoom(entry);
            ended.run();
            return;
        }
        waiting.whenEnded(ended);
        calls.put(number, waiting);
        turn.add(entry, null, outcome -> decided(number, waiting, outcome));
        requireOutcome(number, waiting);
    }

    private void submitTurn() {
        ValueGroup group = turn;
        turn = new ValueGroup();
        appender.submit(group);
    }

    private void decided(long number, Call waiting, ValueOutcome outcome) {
        Failure failure = Failure.of(outcome);
        if (failure != null) {
            fail(number, failure);
        } else if (outcome instanceof ValueOutcome.Decided decided) {
            waiting.decided(decided.instance());
            if (waiting.isWithin(loop.restored())) {
                fail(number, CopyLoop.missed());
            }
        }
    }

    /** Fails a call that came while the copy stopped, because that call would otherwise wait for ever. */
    private void requireOutcome(long number, Call waiting) {
        String stopped = loop.whyStopped();
        if (stopped != null && !waiting.isDone()) {
            fail(number, new Failure.OutcomeUnknown(stopped + "; the command may still run elsewhere"));
        }
    }

    private void fail(long number, Failure failure) {
        Call failed = calls.remove(number);
        if (failed != null) {
            failed.completeExceptionally(failure);
        }
    }

    private void requireUsable() {
        loop.requireRunning();
        if (loop.isThisThread()) {
            throw new IllegalStateException("a command must not call the replicated object: it would wait for itself");
        }
    }

    /**
     * Runs a query at this copy.
     *
     * @param linearizable whether the query first waits until the copy has every command that returned before
     * @throws Failure if there is no result
     */
    public CallResult query(Method method, @Nullable Object[] arguments, boolean linearizable) {
        if (copy.operation(method).isCommand()) {
            throw new UnsupportedOperationException(method.getName() + " is a command; call() runs it");
        }
        requireUsable();
        if (linearizable) {
            appender.submitAll();
            await(turns.ask());
        }
        loop.lock().readLock().lock();
        try {
            return copy.query(method, arguments);
        } finally {
            loop.lock().readLock().unlock();
        }
    }

    private static <V> V await(CompletableFuture<V> future) {
        try {
            return future.get();
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            if (cause instanceof Failure known) {
                throw known;
            }
            throw new Failure(String.valueOf(cause), cause);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            if (future instanceof Call call && call.take()) {
                throw new Failure.Refused(RefusalReason.NOT_SENT,
                        "interrupted before the command was sent; it never runs");
            }
            throw new Failure.OutcomeUnknown("interrupted while waiting; a command may still run");
        }
    }

    /** Returns the last instance of the log whose commands have all run at this copy; 0 for none. */
    public long applied() {
        return loop.progress().applied();
    }

    /** Returns why this copy has stopped, in one line; null while it runs, and once it is closed. */
    public @Nullable String whyFailed() {
        return loop.isClosed() ? null : loop.whyStopped();
    }

    /** Stops this copy, and no other. It first waits up to a second for commands of {@link Sending#WITH_NEXT}. */
    @Override
    public void close() {
        Call last = lastWithNext;
        if (last != null && !last.isDone()) {
            appender.submitAll();
            last.handle((result, thrown) -> true).completeOnTimeout(false, CLOSE_MILLIS_MAX, TimeUnit.MILLISECONDS)
                    .join();
        }
        loop.close();
    }
}
