package io.synod.submission;

import io.synod.protocol.stream.StreamLimits;
import java.util.concurrent.TimeUnit;

/**
 * Says when a consumer that has found nothing for itself should store how far it has searched. It must do so now and then, or retention
 * would pass it, and it would seem behind. Each move is an instance itself, though, so idle consumers must not keep each other moving.
 * One thread uses it.
 */
public final class ConsumerPace {

    /** A consumer that is no further behind than this many instances moves only after {@link #QUIET_NANOS}. */
    private static final long FEW_INSTANCES = 64;
    /** The moves of all other consumers cannot explain so many instances. */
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

    /** Returns whether a consumer should move past so many instances in which it has found nothing. */
    public boolean isIdleMoveDue(long instances, long nowNanos) {
        long neededNanos =
                instances > MANY_INSTANCES ? WAIT_NANOS_MIN : instances > FEW_INSTANCES ? waitNanos : QUIET_NANOS;
        return instances > 0 && nowNanos - movedNanos >= neededNanos;
    }

    /**
     * Notes a move. The wait doubles with each idle move in a row, up to a minute.
     *
     * @param isIdle whether the consumer has found nothing since its last move
     */
    public void moved(boolean isIdle, long nowNanos) {
        movedNanos = nowNanos;
        waitNanos = isIdle ? Math.min(WAIT_NANOS_MAX, 2 * waitNanos) : WAIT_NANOS_MIN;
    }
}
