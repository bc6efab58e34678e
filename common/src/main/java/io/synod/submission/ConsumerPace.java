package io.synod.submission;

import io.synod.protocol.stream.StreamLimits;
import java.util.concurrent.TimeUnit;

/**
 * Decides when an idle consumer, which finds no values of its streams, should store the position up to which it has
 * searched the log. The consumer must store its position now and then, or else retention would drop that position, and
 * the consumer would seem to lag. But storing a position (a move) takes an instance itself, so idle consumers must not
 * keep causing each other to move. Not thread-safe.
 */
public final class ConsumerPace {

    /**
     * An idle consumer whose stored position lags by at most this many instances stores a new position only after
     * {@link #QUIET_NANOS}.
     */
    private static final long FEW_INSTANCES = 64;
    /**
     * An idle consumer whose stored position lags by more than this many instances stores a new position after the
     * shortest wait. Other consumers cannot cause so many instances just by storing their positions.
     */
    private static final long MANY_INSTANCES = 2L * StreamLimits.CONSUMERS_MAX;
    private static final long QUIET_NANOS = TimeUnit.HOURS.toNanos(1);
    private static final long WAIT_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);
    private static final long WAIT_NANOS_MAX = TimeUnit.MINUTES.toNanos(1);

    private long movedNanos;
    private long waitNanos = WAIT_NANOS_MIN;

    /** @param nowNanos the time of a monotonic clock, as in all other calls */
    public ConsumerPace(long nowNanos) {
        this.movedNanos = nowNanos;
    }

    /**
     * Returns whether a consumer should store its position now, after it has searched the given number of instances
     * without finding a value.
     */
    public boolean isIdleMoveDue(long instances, long nowNanos) {
        long neededNanos =
                instances > MANY_INSTANCES ? WAIT_NANOS_MIN : instances > FEW_INSTANCES ? waitNanos : QUIET_NANOS;
        return instances > 0 && nowNanos - movedNanos >= neededNanos;
    }

    /**
     * Records that the consumer has stored its position. Each time that it does so while idle, the wait until the next
     * time doubles, up to a minute.
     *
     * @param isIdle whether the consumer has found no value since it last stored its position
     */
    public void moved(boolean isIdle, long nowNanos) {
        movedNanos = nowNanos;
        waitNanos = isIdle ? Math.min(WAIT_NANOS_MAX, 2 * waitNanos) : WAIT_NANOS_MIN;
    }
}
