package io.synod.simulation.call;

import io.synod.client.output.RefusalReason;
import io.synod.consumer.LogCursor;
import io.synod.protocol.LogPosition;
import io.synod.simulation.process.BlockingTask;
import io.synod.submission.outcome.AppendOutcome;
import io.synod.submission.outcome.ValueOutcome;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Appends the moves of a simulated consumer, as the library's {@code ConsumerMoves} does on a thread. */
public abstract class SimulatedCursor extends LogCursor<Position> {

    /** Ends a run whose move has failed. */
    public static final class MoveFailed extends RuntimeException {

        public MoveFailed(AppendOutcome outcome) {
            super(outcome.toString(), null, false, false);
        }
    }

    /** Runs the consumer's loop. */
    public final BlockingTask task = new BlockingTask();
    private final BiConsumer<Long, Runnable> timer;
    private long owedNanos;

    protected SimulatedCursor(@Nullable Position stored, Timing timing, LongSupplier clock,
            BiConsumer<Long, Runnable> timer) {
        super(stored, Position::position, timing, clock);
        this.timer = timer;
    }

    protected abstract AppendOutcome submit(LogPosition from, Position to, boolean withResult);

    /** Lets other events happen, even for no time. */
    public final void sleep(long nanos) {
        long allNanos = owedNanos + nanos;
        owedNanos = 0;
        var _ = task.<Boolean>await(then -> timer.accept(allNanos, () -> then.accept(true)));
    }

    /** Each move and each call of a handler begins with a sleep, which takes the pause in. */
    @Override
    protected final void pause(long nanos) {
        owedNanos = nanos;
    }

    @Override
    protected final void warn(RuntimeException failure) {}

    @Override
    protected final Attempt append(@Nullable Position to, boolean withResult) {
        sleep(0);
        Position from = stored();
        AppendOutcome outcome =
                submit(from == null ? LogPosition.NOWHERE : from.position(), Objects.requireNonNull(to), withResult);
        return switch (outcome) {
            case AppendOutcome.Submitted(ValueOutcome.Decided _) -> new Moved();
            case AppendOutcome.Submitted(ValueOutcome.Refused refused) ->
                    refusal(outcome, refused.reason() == RefusalReason.TOO_LARGE);
            case AppendOutcome.Submitted _ -> new Unavailable(true, new MoveFailed(outcome));
            case AppendOutcome.Conflicting conflicting -> conflicting.conflicts().stream()
                    .filter(AppendOutcome.Conflict::isOfConsumer).findAny()
                    .<Attempt>map(moved -> new Elsewhere(moved.actual(), new MoveFailed(outcome)))
                    .orElseGet(ConditionFailed::new);
            case AppendOutcome.Impossible impossible ->
                    refusal(outcome, impossible.obstacle() != AppendOutcome.Obstacle.UNAVAILABLE);
        };
    }

    private static Attempt refusal(AppendOutcome outcome, boolean isForGood) {
        if (isForGood) {
            throw new MoveFailed(outcome);
        }
        return new Unavailable(false, new MoveFailed(outcome));
    }
}
