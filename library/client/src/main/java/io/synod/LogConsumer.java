package io.synod;

import io.synod.submission.ConsumerPace;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A reader whose position is stored in the log under a name, so that any process can continue where another process
 * stopped. {@link Log#consumer} creates a {@code LogConsumer}.
 *
 * <p>A new consumer begins at the earliest value that is retained. If two consumers run under the same name, one of
 * them soon gets a {@link ConflictException}. Only one thread may run a consumer, but any thread may call
 * {@link #close}.
 */
public final class LogConsumer<T> implements AutoCloseable {

    private static final Duration WAIT = Duration.ofMillis(200);
    private static final long MOVE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(1);

    private final Log<T> log;
    private final String name;
    private final List<String> streams;
    private volatile @Nullable LogReader<T> reader;
    private volatile boolean closed;
    private @Nullable Position stored;
    private final ConsumerPace pace = new ConsumerPace(System.nanoTime());

    LogConsumer(Log<T> log, String name, List<String> streams) {
        this.log = log;
        this.name = name;
        this.streams = streams;
    }

    /**
     * Returns a consumer of the same name that reads only the given streams. The names follow the rules of
     * {@link Log#stream}.
     */
    public LogConsumer<T> streams(String... names) {
        return new LogConsumer<>(log, name, Log.checkedNames(names));
    }

    /**
     * Returns the position at which the consumer continues, or null if the consumer does not exist. If any process
     * moved the consumer before this call, the result reflects that move.
     *
     * @throws SynodException if no learner answers
     */
    public @Nullable Position position() {
        return log.positionOf(name);
    }

    /**
     * Passes each value to the handler, until this consumer is closed or the thread is interrupted. The position is
     * stored once a second, and when the consumer is closed. So after a crash, the handler gets the values of the last
     * second again.
     *
     * <p>If the handler throws, this method stores the position and rethrows, so the next run begins with the value
     * that failed. After a {@link SynodException}, however, it does not store the position, and the next run may repeat
     * earlier values too.
     *
     * @throws ConflictException if another reader or an operator has moved the consumer
     * @throws LogGoneException if retention has dropped the values at the consumer's position
     */
    public void forEach(Consumer<? super StreamEntry<T>> handler) {
        process(entry -> {
            handler.accept(entry);
            return null;
        });
    }

    /**
     * Reads as {@link #forEach} does, and writes a result for each value to the log exactly once. The function
     * {@code step} returns the result as an append, and the consumer moves past the value as part of that append. If a
     * condition of the returned append fails, {@code step} is called again with the same value.
     *
     * @param step returns the append for a value, or null if there is nothing to append
     */
    public void process(Function<? super StreamEntry<T>, ? extends @Nullable Append<? extends T>> step) {
        stored = position();
        Position begin = stored;
        LogStream<T> selected = log.stream(streams.toArray(String[]::new));
        try (LogReader<T> open = begin == null ? selected.followAll() : selected.follow(begin)) {
            reader = open;
            run(open, step);
        }
    }

    private void run(LogReader<T> open,
            Function<? super StreamEntry<T>, ? extends @Nullable Append<? extends T>> step) {
        Position handled = null;
        long movedNanos = System.nanoTime();
        try {
            while (!closed) {
                StreamEntry<T> entry = open.pollEntry(WAIT);
                if (entry != null) {
                    Handling handling = handle(entry, step);
                    if (handling == Handling.GIVEN_UP) {
                        break;
                    }
                    handled = handling == Handling.APPENDED ? null : entry.position().next();
                }
                if (System.nanoTime() - movedNanos > MOVE_NANOS) {
                    movedNanos = System.nanoTime();
                    store(handled != null, open.position());
                    handled = null;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        } catch (RuntimeException e) {
            storeDespite(e, handled);
            throw e;
        }
        store(handled != null, handled);
    }

    /**
     * The result of handling a value. {@code PASSED} means that the step returned no append. {@code APPENDED} means
     * that the step's append is in the log, and has already moved the consumer. {@code GIVEN_UP} means that the
     * consumer was closed, or the thread was interrupted, before the append succeeded.
     */
    private enum Handling {
        PASSED, APPENDED, GIVEN_UP
    }

    private Handling handle(StreamEntry<T> entry,
            Function<? super StreamEntry<T>, ? extends @Nullable Append<? extends T>> step) {
        for (long pauseNanos = 0;; pauseNanos = Math.min(WAIT.toNanos(), 2 * pauseNanos + PAUSE_NANOS_MIN)) {
            Append<? extends T> append = step.apply(entry);
            if (append == null) {
                return Handling.PASSED;
            }
            if (move(append, entry.position().next())) {
                return Handling.APPENDED;
            }
            if (closed || Thread.currentThread().isInterrupted()) {
                return Handling.GIVEN_UP;
            }
            // Pause before the retry: each attempt takes space in the log, and the step's condition may never hold.
            LockSupport.parkNanos(pauseNanos);
        }
    }

    private void store(boolean hasHandled, @Nullable Position reached) {
        Position before = stored;
        long nowNanos = System.nanoTime();
        if (reached != null && (hasHandled || before == null
                || pace.isIdleMoveDue(reached.instance() - before.instance(), nowNanos))) {
            pace.moved(!hasHandled, nowNanos);
            var unused = move(Append.empty(), reached);
        }
    }

    private void storeDespite(RuntimeException failure, @Nullable Position handled) {
        try {
            store(!(failure instanceof SynodException), failure instanceof SynodException ? null : handled);
        } catch (SynodException e) {
            failure.addSuppressed(e);
        }
    }

    /**
     * Submits an append together with a move of this consumer to the given position. Returns false if the move was
     * possible but one of the append's conditions failed. Retrying after an unknown outcome is safe, because the move
     * can succeed only once.
     */
    private boolean move(Append<? extends T> append, Position to) {
        boolean mayBeDone = false;
        while (true) {
            try {
                log.append(append.moving(name, stored, to)).join();
                stored = to;
                return true;
            } catch (CompletionException e) {
                if (e.getCause() instanceof ConflictException conflict) {
                    return judge(conflict, to, mayBeDone);
                }
                mayBeDone |= e.getCause() instanceof UnknownOutcomeException;
                boolean isPassing = e.getCause() instanceof UnknownOutcomeException
                        || e.getCause() instanceof RefusedException refused
                                && refused.reason() == RefusedException.Reason.UNAVAILABLE;
                if (!isPassing || closed || Thread.currentThread().isInterrupted()) {
                    throw e.getCause() instanceof SynodException known ? known : e;
                }
                LockSupport.parkNanos(WAIT.toNanos());
            }
        }
    }

    private boolean judge(ConflictException failure, Position to, boolean mayBeDone) {
        for (ConflictException.Conflict conflict : failure.conflicts()) {
            if (conflict.kind() == ConflictException.Kind.CONSUMER && conflict.name().equals(name)) {
                Position actual = conflict.actual();
                if (!mayBeDone || actual == null || actual.instance() != to.instance()
                        || actual.index() != to.index()) {
                    throw failure;
                }
                stored = to;
                return true;
            }
        }
        return false;
    }

    /** Makes {@link #forEach} and {@link #process} return once the current value has been handled. */
    @Override
    public void close() {
        closed = true;
        LogReader<T> open = reader;
        if (open != null) {
            open.close();
        }
    }
}
