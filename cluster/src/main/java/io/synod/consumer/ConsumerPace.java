package io.synod.consumer;

import io.synod.protocol.stream.StreamLimits;
import java.util.concurrent.TimeUnit;

/**
 * Decides when an idle consumer should store its position. A consumer is idle while it searches the log and finds no
 * values of its streams. It must still store its position now and then. Otherwise the consumer would seem to lag, and
 * its stored position would eventually point to a part of the log that is no longer retained. But storing a position (a
 * move) adds an instance to the log, and that instance makes the other idle consumers lag again. So this class spaces
 * the moves out, to keep idle consumers from triggering each other's moves in a rapid cycle. Not thread-safe.
 */
public final class ConsumerPace {

    /**
     * A lag of up to this many instances counts as small. An idle consumer with a small lag waits for
     * {@link #QUIET_NANOS} before it stores a new position.
     */
    private static final long FEW_INSTANCES = 64;
    /**
     * A lag of more than this many instances counts as large. An idle consumer with a large lag waits only for
     * {@link #WAIT_NANOS_MIN} before it stores a new position. Each stored position adds an instance to the log, but
     * the threshold is so high that these instances alone cannot make a lag large.
     */
    private static final long MANY_INSTANCES = 2L * StreamLimits.CONSUMERS_MAX;
    private static final long QUIET_NANOS = TimeUnit.HOURS.toNanos(1);
    private static final long WAIT_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);
    private static final long WAIT_NANOS_MAX = TimeUnit.MINUTES.toNanos(1);

    private long movedNanos;
    private long waitNanos = WAIT_NANOS_MIN;

    /** @param nowNanos the current time; all calls on this object must use the same monotonic clock */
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
     * Records that the consumer has stored its position. While the consumer is idle, each call doubles the wait before
     * the position is stored again. That wait grows to at most a minute, and applies while the consumer's lag is
     * neither small nor large.
     *
     * @param isIdle whether the consumer has found no value since it last stored its position
     */
    public void moved(boolean isIdle, long nowNanos) {
        movedNanos = nowNanos;
        waitNanos = isIdle ? Math.min(WAIT_NANOS_MAX, 2 * waitNanos) : WAIT_NANOS_MIN;
    }
}
