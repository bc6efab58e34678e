package io.synod.node.policy.retention;

import io.synod.protocol.entry.LogEntry;
import io.synod.role.Deterministic;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Decides what a learner must do so that a limit of age also holds on a quiet log (rule K14). Such a log gets no
 * snapshot at which it could be cut, and no timestamp that proves its age. Times are in milliseconds since 1970, or
 * {@link LogEntry.Timestamp#NONE}. Not thread-safe.
 */
@Deterministic
public final class Aging {

    /** What the learner is to do now. */
    public enum Step {
        /** Take a snapshot, which gives the log a place to be cut. */
        SNAPSHOT,
        /** Have the leader decide an instance without values, whose timestamp tells the log's time. */
        TIMESTAMP,
        /** Apply the limits. */
        CUT
    }

    /**
     * What a learner knows of times.
     *
     * @param oldest the first timestamp of the retained log
     * @param unmarked the first timestamp after the newest snapshot
     * @param log the log's time, by which alone values are dropped (rule C3)
     * @param present the best estimate of the present, which may rest on a wrong clock (rule C4)
     */
    public record Times(long oldest, long unmarked, long log, long present) {}

    private static final long SPAN_MILLIS_MIN = 1_000;
    private static final long SPAN_MILLIS_MAX = TimeUnit.HOURS.toMillis(1);
    private static final long LOOK_MILLIS_MAX = TimeUnit.MINUTES.toMillis(1);
    private static final int SPANS_AN_AGE = 8;

    private long lookedNanos;
    private long askedNanos;

    public Aging(long nowNanos) {
        lookedNanos = nowNanos - TimeUnit.MILLISECONDS.toNanos(LOOK_MILLIS_MAX);
        askedNanos = nowNanos - TimeUnit.MILLISECONDS.toNanos(SPAN_MILLIS_MAX);
    }

    /** Returns how far apart in time the values between two snapshots may be. Those values are dropped together. */
    static long spanMillis(long ageMillisMax) {
        return Math.clamp(ageMillisMax / SPANS_AN_AGE, SPAN_MILLIS_MIN, SPAN_MILLIS_MAX);
    }

    /** @param times is asked only now and then, since it reads the log */
    public Set<Step> steps(long ageMillisMax, long nowNanos, Supplier<Times> times) {
        long span = spanMillis(ageMillisMax);
        Set<Step> steps = EnumSet.noneOf(Step.class);
        if (ageMillisMax == Long.MAX_VALUE || millisSince(lookedNanos, nowNanos) < Math.min(span, LOOK_MILLIS_MAX)) {
            return steps;
        }
        lookedNanos = nowNanos;
        Times now = times.get();
        if (isOlder(now.unmarked, span, now.present)) {
            steps.add(Step.SNAPSHOT);
        }
        if (isOlder(now.oldest, ageMillisMax, now.log)) {
            steps.add(Step.CUT);
        }
        if (isOlder(now.oldest, ageMillisMax, now.present) && isOlder(now.log, span, now.present)
                && millisSince(askedNanos, nowNanos) >= span) {
            askedNanos = nowNanos;
            steps.add(Step.TIMESTAMP);
        }
        return steps;
    }

    /**
     * Returns what the learner must do so that it drops what an operator has dropped (rule K15).
     *
     * @param first the first instance in the store
     * @param base the instance of the store's newest snapshot; 0 if there is none
     */
    public static Set<Step> stepsToDrop(long droppedThrough, long first, long base) {
        return droppedThrough < first ? EnumSet.noneOf(Step.class)
                : EnumSet.of(droppedThrough > base ? Step.SNAPSHOT : Step.CUT);
    }

    private static long millisSince(long nanos, long nowNanos) {
        return TimeUnit.NANOSECONDS.toMillis(nowNanos - nanos);
    }

    private static boolean isOlder(long millis, long ageMillis, long nowMillis) {
        return millis != LogEntry.Timestamp.NONE && nowMillis - millis > ageMillis;
    }
}
