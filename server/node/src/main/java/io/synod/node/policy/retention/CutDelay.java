package io.synod.node.policy.retention;

import io.synod.role.Deterministic;
import java.util.concurrent.TimeUnit;

/**
 * Lets each cut wait for a second. A small limit cuts the log right at its newest snapshot, and would otherwise
 * overtake readers and indexes that are only a moment behind. Not thread-safe.
 */
@Deterministic
public final class CutDelay {

    private static final long DELAY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private long allowed;
    private long waiting;
    private long sinceNanos;

    /** Returns the instance up to which the log may be dropped now, if retention would drop it up to another. */
    public long allowCut(long wanted, long nowNanos) {
        if (nowNanos - sinceNanos >= DELAY_NANOS || waiting == allowed) {
            allowed = waiting;
            waiting = wanted;
            sinceNanos = nowNanos;
        }
        return Math.min(wanted, allowed);
    }
}
