package io.synod.consumer;

import io.synod.protocol.LogPosition;
import io.synod.role.Deterministic;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Moves a consumer in the log, together with the handler's result if there is one, and decides what is repeated. */
@Deterministic
public abstract class LogCursor<P> extends PacedCursor<P> {

    private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long PAUSE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(200);

    /** What has come of one attempt at a move. The cursor throws the failure if it gives up. */
    public sealed interface Attempt {}

    public record Moved() implements Attempt {}

    /** The move was possible, but a condition of the result has failed. */
    public record ConditionFailed() implements Attempt {}

    /** The consumer is not where the move begins. That is no failure if an earlier attempt has succeeded. */
    public record Elsewhere(LogPosition actual, RuntimeException failure) implements Attempt {}

    /** The cluster has not taken the move, or has not answered. A repeat is safe, since a move succeeds only once. */
    public record Unavailable(boolean mayBeDone, RuntimeException failure) implements Attempt {}

    private long pauseNanos;

    protected LogCursor(@Nullable P stored, Function<P, LogPosition> placeOf, Timing timing, LongSupplier clock) {
        super(stored, placeOf, timing, clock);
    }

    /** Returns whether the handler has left an append for the present value. */
    protected abstract boolean hasResult();

    /** Appends a move from the stored position. It throws a failure that no {@link Attempt} stands for. */
    protected abstract Attempt append(@Nullable P to, boolean withResult);

    protected abstract boolean isStopping();

    protected abstract void pause(long nanos);

    /** Reports the 1st, 2nd, 4th and so on of a move's repeats. */
    protected abstract void warn(RuntimeException failure);

    @Override
    public final boolean advance(P next, Runnable handler) {
        handler.run();
        boolean isDone = hasResult() ? move(next, true) : super.advance(next, () -> {});
        if (!isDone && !isStopping()) {
            pause(pauseNanos);
        }
        // Each attempt takes space in the log, and the condition may never hold, so the pauses grow.
        pauseNanos = isDone ? 0 : Math.min(PAUSE_NANOS_MAX, 2 * pauseNanos + PAUSE_NANOS_MIN);
        return isDone;
    }

    @Override
    protected final void store(P to) {
        var unused = move(to, false);
    }

    /** Stores that there is no position, so that the next owner begins at the earliest value. */
    public final void clear() {
        var unused = move(null, false);
    }

    private boolean move(@Nullable P to, boolean withResult) {
        boolean mayBeDone = false;
        Attempt last = append(to, withResult);
        for (long repeat = 1; last instanceof Unavailable outage; repeat++) {
            if (isStopping()) {
                throw outage.failure();
            }
            if (Long.bitCount(repeat) == 1) {
                warn(outage.failure());
            }
            mayBeDone |= outage.mayBeDone();
            pause(PAUSE_NANOS_MAX);
            last = append(to, withResult);
        }
        LogPosition target = to == null ? LogPosition.NOWHERE : placeOf.apply(to);
        if (last instanceof Elsewhere other && !(mayBeDone && other.actual().equals(target))) {
            throw other.failure();
        }
        if (last instanceof ConditionFailed) {
            return false;
        }
        onStored(to);
        return true;
    }
}
