package io.synod.consumer;

import io.synod.protocol.LogPosition;
import io.synod.role.Deterministic;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Decides when a position is stored that is not committed together with the handler's work. */
@Deterministic
public abstract class PacedCursor<P> implements ConsumerCursor<P> {

    /** When the position is stored after values were handled. {@link ConsumerPace} decides it for an idle consumer. */
    public enum Timing {
        /** On a beat of one second. */
        EACH_SECOND,
        /** As soon as the last move is a second old. */
        A_SECOND_APART,
        /** At the end of the log at once, and otherwise ten times a second. */
        PROMPTLY
    }

    final Function<P, LogPosition> placeOf;
    private final Timing timing;
    private final LongSupplier clock;
    private final ConsumerPace pace;
    private volatile @Nullable P stored;
    private @Nullable P unstored;
    private long periodBegunNanos;

    protected PacedCursor(@Nullable P stored, Function<P, LogPosition> placeOf, Timing timing, LongSupplier clock) {
        this.stored = stored;
        this.placeOf = placeOf;
        this.timing = timing;
        this.clock = clock;
        this.periodBegunNanos = clock.getAsLong();
        this.pace = new ConsumerPace(periodBegunNanos);
    }

    /** Stores a position, and then calls {@link #onStored}. */
    protected abstract void store(P to);

    protected final void onStored(@Nullable P position) {
        stored = position;
        unstored = null;
    }

    /** Returns the position that is known to be stored; null if there is none. Any thread may call it. */
    public final @Nullable P stored() {
        return stored;
    }

    @Override
    public boolean advance(P next, Runnable handler) {
        handler.run();
        unstored = next;
        return true;
    }

    @Override
    public void keepUp(@Nullable P reached, boolean isAtEnd) {
        long nowNanos = clock.getAsLong();
        boolean isPrompt = timing == Timing.PROMPTLY;
        if (isPrompt && isAtEnd || nowNanos - periodBegunNanos > TimeUnit.SECONDS.toNanos(1) / (isPrompt ? 10 : 1)) {
            periodBegunNanos = timing == Timing.EACH_SECOND ? nowNanos : periodBegunNanos;
            boolean isIdle = unstored == null;
            P to = isPrompt && !isIdle ? unstored : reached;
            if (to != null && (!isIdle || isIdleMoveDue(to, nowNanos))) {
                unstored = to;
                moveTo(to, isIdle);
            }
        }
    }

    private boolean isIdleMoveDue(P to, long nowNanos) {
        return stored == null
                || pace.isIdleMoveDue(placeOf.apply(to).instance() - placeOf.apply(stored).instance(), nowNanos);
    }

    @Override
    public final void flush() {
        if (unstored != null) {
            moveTo(unstored, false);
        }
    }

    /** Stores a position now. The move is idle if no value was handled since the last one. */
    public final void moveTo(P to, boolean isIdle) {
        long begunNanos = clock.getAsLong();
        pace.moved(isIdle, begunNanos);
        store(to);
        periodBegunNanos = timing == Timing.EACH_SECOND ? begunNanos : clock.getAsLong();
    }
}
