package io.synod;

import io.synod.submission.Turns;
import io.synod.submission.ValueOutcome;
import java.lang.reflect.Method;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An object of the application of which every process that replicates it has the same copy. Commands go through the log and run at every copy,
 * in one order; queries run at this one. {@link Synod#replicate} makes it. Thread-safe; a command must not call it.
 */
public final class Replicated<T> implements AutoCloseable {

    private enum Sending {
        AWAITED, WITH_NEXT, AT_ONCE
    }

    private static final long CLOSE_MILLIS_MAX = 1_000;

    private final LocalCopy<T> copy;
    private final MachineEntry entries;
    private final Appender appender;
    private final Executor callbacks;
    private final long caller = new SecureRandom().nextLong();
    private final AtomicLong numbers = new AtomicLong();
    private final ConcurrentHashMap<Long, Call> calls = new ConcurrentHashMap<>();
    private final CopyLoop loop;
    private final Turns<Long> turns;
    private final T call;
    private final T read;
    private final T local;
    /** Of the thread that begins a turn. */
    private ValueGroup turn = new ValueGroup();
    private volatile @Nullable Call lastWithNext;

    Replicated(String name, Class<T> type, T object, Appender appender, Learners learners) {
        this.copy = new LocalCopy<>(type, object);
        this.entries = new MachineEntry(name);
        this.appender = appender;
        this.callbacks = appender::callBack;
        this.loop = new CopyLoop(name, copy, learners, appender.localLog(), caller, calls);
        this.turns = new Turns<>(
                new ReadBarrier(() -> appender.readPoints().ask(), loop.progress(), ReadBarrier.PATIENCE)::pass,
                this::submitTurn);
        this.call = copy.proxy((method, arguments) -> copy.operation(method).isCommand()
                ? await(submit(copy.encode(method, arguments), Sending.AWAITED)).get()
                : query(method, arguments, true));
        this.read = copy.proxy((method, arguments) -> query(method, arguments, true));
        this.local = copy.proxy((method, arguments) -> query(method, arguments, false));
        loop.start();
    }

    /**
     * The object for commands. A call returns when the command has run here, with what it returned, or throws what it threw; a
     * {@link RefusedException} says that it certainly never runs, an {@link UnknownOutcomeException} that it may have. Queries are answered as by
     * {@link #read}.
     */
    public T call() {
        return call;
    }

    /**
     * The object for linearizable queries: each sees every command whose call returned before, at any copy. Nothing is left in the log, and all
     * queries that wait at a time take one question to the acceptors.
     */
    public T read() {
        return read;
    }

    /** The object for queries of this copy as it is: at once, and maybe behind others. */
    public T local() {
        return local;
    }

    /**
     * Calls one command without waiting: {@code accounts.async(a -> a.deposit("ann", 500))}. Commands that one thread calls so run in that order.
     *
     * @param command calls one command of the object that it is given, and returns what it returned
     * @return what the command returned, or what it threw. What follows on it runs on a thread of this library and should not wait there
     */
    public <R> CompletableFuture<R> async(Function<T, R> command) {
        return async(command, Sending.AT_ONCE);
    }

    /**
     * As {@link #async(Function)}, for a command after which this thread often calls again at once, such as the release of a lock. It waits a moment
     * (10 to 20 ms at most) to share an instance with the next command. The order of commands is kept.
     */
    public <R> CompletableFuture<R> asyncWithNext(Function<T, R> command) {
        return async(command, Sending.WITH_NEXT);
    }

    private <R> CompletableFuture<R> async(Function<T, R> command, Sending sending) {
        List<byte[]> recorded = copy.record(object -> {
            var _ = command.apply(object);
        });
        if (recorded.size() != 1 || !copy.isCommand(recorded.getFirst())) {
            throw new IllegalArgumentException("async() takes one call of a command, not "
                    + recorded.stream().map(copy::describe).toList());
        }
        CompletableFuture<R> result = new CompletableFuture<>();
        var _ = submit(recorded.getFirst(), sending).whenCompleteAsync((outcome, failure) -> {
            Throwable thrown = failure == null ? outcome.failure() : failure;
            if (thrown == null) {
                result.complete(cast(outcome.value()));
            } else {
                result.completeExceptionally(thrown);
            }
        }, callbacks);
        return result;
    }

    @SuppressWarnings({"unchecked", "NullAway"}) // the command's result is of the type that the function returned
    private static <R> R cast(@Nullable Object value) {
        return (R) value;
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
                // It goes with the next turn at the latest, and counts as one of its calls.
                turns.callSoon(ended -> {
                    var _ = waiting.whenComplete((_, _) -> ended.run());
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
            waiting.completeExceptionally(new RefusedException(RefusedException.Reason.UNAVAILABLE,
                    "interrupted while waiting for room; the command never runs"));
        }
        return waiting;
    }

    private void submitInTurn(long number, byte[] entry, Call waiting, Runnable ended) {
        if (!waiting.take()) {
            // Its caller was interrupted.
            appender.giveRoom(entry);
            ended.run();
            return;
        }
        waiting.whenEnded(ended);
        calls.put(number, waiting);
        appender.add(turn, entry, null, outcome -> decided(number, waiting, outcome));
        requireOutcome(number, waiting);
    }

    private void submitTurn() {
        ValueGroup group = turn;
        turn = new ValueGroup();
        appender.submit(group);
    }

    private void decided(long number, Call waiting, ValueOutcome outcome) {
        SynodException failure = Appender.failure(outcome);
        if (failure != null) {
            fail(number, failure);
        } else if (outcome instanceof ValueOutcome.Decided decided) {
            waiting.decided(decided.instance());
            if (waiting.isWithin(loop.restored())) {
                fail(number, CopyLoop.missed());
            }
        }
    }

    /** One that came while the copy stopped would wait for ever. */
    private void requireOutcome(long number, Call waiting) {
        String stopped = loop.whyStopped();
        if (stopped != null && !waiting.isDone()) {
            fail(number, new UnknownOutcomeException(stopped + "; the command may still run elsewhere"));
        }
    }

    private void fail(long number, SynodException failure) {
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

    private @Nullable Object query(Method method, @Nullable Object[] arguments, boolean linearizable) throws Exception {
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
            return copy.query(method, arguments).get();
        } finally {
            loop.lock().readLock().unlock();
        }
    }

    private static <V> V await(CompletableFuture<V> future) throws Exception {
        try {
            return future.get();
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            if (cause instanceof SynodException known) {
                throw known;
            }
            throw new SynodException(String.valueOf(cause), cause);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            if (future instanceof Call call && call.take()) {
                throw new RefusedException(RefusedException.Reason.UNAVAILABLE,
                        "interrupted before the command was sent; it never runs");
            }
            throw new UnknownOutcomeException("interrupted while waiting; a command may still run");
        }
    }

    /** The last instance of the log whose commands have all run at this copy; 0 for none. */
    public long applied() {
        return loop.progress().applied();
    }

    /** Lets this copy go; the others live on. Waits up to a second for commands of {@link #asyncWithNext}. */
    @Override
    public void close() {
        Call last = lastWithNext;
        if (last != null && !last.isDone()) {
            appender.submitAll();
            last.handle((_, _) -> true).completeOnTimeout(false, CLOSE_MILLIS_MAX, TimeUnit.MILLISECONDS).join();
        }
        loop.close();
    }
}
