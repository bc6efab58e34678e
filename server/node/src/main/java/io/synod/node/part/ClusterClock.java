package io.synod.node.part;

import io.synod.protocol.entry.LogEntry;
import io.synod.runtime.thread.Scheduler;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * What a node knows of the log's time (rules C3, C4). A learner knows the timestamps that it has delivered. A node with
 * a proposer also knows the present time, while that proposer hears a majority of the acceptors. All times are in
 * milliseconds since 1970. Thread-safe, and no method waits.
 */
public final class ClusterClock {

    /** The proposer is asked once a second, so its time goes stale only if it hangs or hears no majority. */
    private static final long AGREED_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The delay of the readings makes the log's time a little late, so a wall clock that is this close is better. */
    private static final long TOLERANCE_MILLIS = 1_000;

    private record Reading(long millis, long nanos) {

        long millisAt(long nowNanos) {
            return millis + TimeUnit.NANOSECONDS.toMillis(nowNanos - nanos);
        }
    }

    private final Scheduler scheduler;
    private volatile long timestampMillis = LogEntry.Timestamp.NONE;
    private volatile @Nullable Reading agreed;
    /** The last time that this process was told. It may have been long over by then, so it is only a lower bound. */
    private volatile @Nullable Reading told;

    public ClusterClock(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /**
     * Sets the newest timestamp of a stored log, or {@link LogEntry.Timestamp#NONE}. It does not bear on
     * {@link #presentMillis}: after a majority of the clocks was ahead, a restart must let callers with JWTs write.
     */
    public void onStored(long millis) {
        timestampMillis = millis;
    }

    /** Takes the timestamp of the instance that the learner has just delivered, or {@link LogEntry.Timestamp#NONE}. */
    public void onDelivered(long millis) {
        if (millis != LogEntry.Timestamp.NONE) {
            timestampMillis = millis;
            told = new Reading(millis, scheduler.nanoTime());
        }
    }

    /** Takes the time that the node's proposer has had at a moment, or {@link LogEntry.Timestamp#NONE}. */
    public void onAgreed(long millis, long nanos) {
        if (millis != LogEntry.Timestamp.NONE) {
            Reading reading = new Reading(millis, nanos);
            agreed = reading;
            told = reading;
        }
    }

    /**
     * Returns a time that the log is known to have reached, or {@link LogEntry.Timestamp#NONE}. It owes nothing to this
     * node's wall clock. Whatever drops data for its age goes by this time.
     */
    public long logMillis() {
        long millis = agreedMillis();
        return millis == LogEntry.Timestamp.NONE ? timestampMillis : millis;
    }

    /**
     * Returns the best estimate of the present: the wall clock, unless the log's time proves that clock wrong. It is
     * for what needs a time even if the log has none, such as the expiry of a token.
     */
    public long presentMillis() {
        long wall = scheduler.currentTimeMillis();
        long millis = agreedMillis();
        if (millis != LogEntry.Timestamp.NONE) {
            return Math.abs(wall - millis) <= TOLERANCE_MILLIS ? wall : millis;
        }
        Reading last = told;
        return last == null ? wall : Math.max(wall, last.millisAt(scheduler.nanoTime()));
    }

    private long agreedMillis() {
        Reading last = agreed;
        long nowNanos = scheduler.nanoTime();
        return last != null && nowNanos - last.nanos < AGREED_NANOS ? last.millisAt(nowNanos) : LogEntry.Timestamp.NONE;
    }
}
