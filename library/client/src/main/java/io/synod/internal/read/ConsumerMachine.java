package io.synod.internal.read;

import io.synod.protocol.LogPosition;
import io.synod.role.Deterministic;
import io.synod.submission.ConsumerPace;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decides the steps of one run of a consumer: when it reads, when it stores its position, and what it tries again. The
 * reader begins at the stored position. Each method takes the result of the last step and returns the next step. All
 * times are of one monotonic clock.
 *
 * @param <P> the type of positions
 */
@Deterministic
public final class ConsumerMachine<P> {

    private static final long WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long MOVE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(1);

    /** What the consumer does next. */
    public sealed interface Step<P> {

        /**
         * Waits for the next value, for {@link #onPolled}. A consumer that was closed calls {@link #finish} instead.
         */
        record Poll<P>(long waitNanos) implements Step<P> {}

        /** After a pause, gives the application the value that was polled last, for {@link #onHandled}. */
        record Handle<P>(long pauseNanos) implements Step<P> {}

        /** Asks the reader where it continues, for {@link #onReached}. */
        record AskReached<P>() implements Step<P> {}

        /**
         * After a pause, appends a move of the consumer. The outcome goes to {@link #onMoved},
         * {@link #onConditionFailed}, {@link #onMovedElsewhere} or {@link #onUnavailable}.
         *
         * @param from null for a new consumer
         * @param withResult whether the application's append for the present value goes with the move
         */
        record Move<P>(@Nullable P from, P to, boolean withResult, long pauseNanos) implements Step<P> {}

        /** Ends the run with the failure of the last move. */
        record Fail<P>() implements Step<P> {}

        /** Ends the run. */
        record End<P>() implements Step<P> {}
    }

    private final Function<P, LogPosition> placeOf;
    private final ConsumerPace pace;
    private final ConsumerRules rules;
    private @Nullable P stored;

    /** The position after the value that was polled last. */
    private @Nullable P polled;

    /** The position after the last value that was handled without an append; null if that position is stored. */
    private @Nullable P handled;

    private long movedNanos;
    private long pauseNanos;
    private Step.@Nullable Move<P> move;
    private boolean mayBeDone;
    /** How often the present move has been repeated. */
    private long repeats;
    private boolean isFinishing;

    /** @param stored the consumer's position in the log; null for a new consumer */
    public ConsumerMachine(@Nullable P stored, Function<P, LogPosition> placeOf, ConsumerPace pace, long nowNanos) {
        this(stored, placeOf, pace, nowNanos, new ConsumerRules());
    }

    ConsumerMachine(@Nullable P stored, Function<P, LogPosition> placeOf, ConsumerPace pace, long nowNanos,
            ConsumerRules rules) {
        this.rules = rules;
        this.stored = stored;
        this.placeOf = placeOf;
        this.pace = pace;
        this.movedNanos = nowNanos;
    }

    /** Returns the position that is known to be stored; null if there is none. */
    public @Nullable P stored() {
        return stored;
    }

    /** Returns the first step. */
    public Step<P> start() {
        return poll();
    }

    private Step<P> poll() {
        return isFinishing ? new Step.End<>() : new Step.Poll<>(WAIT_NANOS);
    }

    /** Takes the position that follows the next value; null if no value has come. */
    public Step<P> onPolled(@Nullable P after, long nowNanos) {
        polled = after;
        pauseNanos = 0;
        return after == null ? afterValue(nowNanos) : new Step.Handle<>(0);
    }

    /** Takes whether the application has returned an append for the value. */
    public Step<P> onHandled(boolean hasResult, long nowNanos) {
        if (hasResult) {
            return begin(Objects.requireNonNull(polled), true);
        }
        handled = polled;
        return afterValue(nowNanos);
    }

    /** Takes how far an application has got that reads by itself. Returns a move if one is due, and else a poll. */
    public Step<P> onPassed(P next, boolean hasHandled, long nowNanos) {
        handled = hasHandled ? next : handled;
        return afterValue(nowNanos) instanceof Step.AskReached<P> ? onReached(next, nowNanos) : poll();
    }

    /** Returns a move that the application has asked for. */
    public Step<P> moveTo(P to, long nowNanos) {
        movedNanos = nowNanos;
        pace.moved(false, nowNanos);
        return begin(to, false);
    }

    private Step<P> afterValue(long nowNanos) {
        return nowNanos - movedNanos > MOVE_NANOS ? new Step.AskReached<>() : poll();
    }

    /** Takes the reader's position, which also passes the values of other streams; null if no learner has answered. */
    public Step<P> onReached(@Nullable P reached, long nowNanos) {
        movedNanos = nowNanos;
        P before = stored;
        boolean isIdle = handled == null;
        if (reached == null || isIdle && before != null && !pace
                .isIdleMoveDue(placeOf.apply(reached).instance() - placeOf.apply(before).instance(), nowNanos)) {
            return poll();
        }
        pace.moved(isIdle, nowNanos);
        return begin(reached, false);
    }

    /**
     * Ends the run, because the consumer was closed or the application has thrown. What was handled is stored first.
     */
    public Step<P> finish(long nowNanos) {
        P last = isFinishing ? null : handled;
        isFinishing = true;
        if (last == null) {
            return new Step.End<>();
        }
        pace.moved(false, nowNanos);
        return begin(last, false);
    }

    private Step<P> begin(P to, boolean withResult) {
        Step.Move<P> begun = new Step.Move<>(stored, to, withResult, 0);
        move = begun;
        mayBeDone = false;
        repeats = 0;
        return begun;
    }

    /** Says that the move is in the log. */
    public Step<P> onMoved(long nowNanos) {
        Step.Move<P> done = Objects.requireNonNull(move);
        stored = done.to();
        handled = null;
        return done.withResult() ? afterValue(nowNanos) : poll();
    }

    /**
     * Says that the move was possible, but that a condition of the application's append has failed.
     *
     * @param isStopping whether the consumer was closed or interrupted
     */
    public Step<P> onConditionFailed(boolean isStopping, long nowNanos) {
        if (!rules.handlesAgain(Objects.requireNonNull(move))) {
            return poll();
        }
        if (isStopping) {
            return finish(nowNanos);
        }
        // Each attempt takes space in the log, and the condition may never hold, so the pauses grow.
        Step<P> again = new Step.Handle<>(pauseNanos);
        pauseNanos = Math.min(WAIT_NANOS, 2 * pauseNanos + PAUSE_NANOS_MIN);
        return again;
    }

    /**
     * Says that the consumer is not where the move begins. That is no failure if an earlier attempt has succeeded.
     *
     * @param actual where the consumer is; null if that is not known, or if the consumer does not exist
     */
    public Step<P> onMovedElsewhere(@Nullable P actual, long nowNanos) {
        LogPosition to = placeOf.apply(Objects.requireNonNull(move).to());
        return mayBeDone && actual != null && placeOf.apply(actual).equals(to) ? onMoved(nowNanos) : new Step.Fail<>();
    }

    /**
     * Says that the cluster has not taken the move, or has not answered. Trying again is safe even then, because a move
     * can succeed only once.
     *
     * @param isUnknown whether the move may be in the log
     * @param isStopping whether the consumer was closed or interrupted
     */
    public Step<P> onUnavailable(boolean isUnknown, boolean isStopping) {
        Step.Move<P> last = Objects.requireNonNull(move);
        mayBeDone |= isUnknown;
        repeats = isStopping ? 0 : repeats + 1;
        return isStopping ? new Step.Fail<>() : new Step.Move<>(last.from(), last.to(), last.withResult(), WAIT_NANOS);
    }

    /** Returns whether to report the repeat that {@link #onUnavailable} has returned: the 1st, 2nd, 4th and so on. */
    public boolean isWarningDue() {
        return Long.bitCount(repeats) == 1;
    }
}
