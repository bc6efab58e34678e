package io.synod.protocol;

import java.util.function.ToLongFunction;

/**
 * The limits of retention that somebody has chosen. Each limit is {@link #OPEN} if nobody has chosen it, and
 * {@link Long#MAX_VALUE} if it is unlimited. Immutable.
 */
public record ChosenLimits(long ageMillis, long bytes, long instances) {

    /** Stands for a limit that nobody has chosen. */
    public static final long OPEN = 0;

    public static final ChosenLimits NONE = new ChosenLimits(OPEN, OPEN, OPEN);

    /**
     * What versions up to 0.7.0 apply where nobody has chosen a limit: 7 days, 2 GB and 10 million instances. They are
     * no defaults of this version, which only recognizes them in what those versions store and say (rule K2).
     */
    public static final ChosenLimits FORMER_DEFAULTS = new ChosenLimits(7 * 24 * 3_600_000L, 2L << 30, 10_000_000);

    /** Names one of the three limits. */
    public enum Kind {
        AGE, BYTES, INSTANCES
    }

    public ChosenLimits {
        if (ageMillis < 0 || bytes < 0 || instances < 0) {
            throw new IllegalArgumentException(
                    "a limit of retention is negative: " + ageMillis + ", " + bytes + ", " + instances);
        }
    }

    /** Returns the limits that a function gives for each kind. */
    public static ChosenLimits of(ToLongFunction<Kind> limit) {
        return new ChosenLimits(limit.applyAsLong(Kind.AGE), limit.applyAsLong(Kind.BYTES),
                limit.applyAsLong(Kind.INSTANCES));
    }

    public long get(Kind kind) {
        return switch (kind) {
            case AGE -> ageMillis;
            case BYTES -> bytes;
            case INSTANCES -> instances;
        };
    }

    public boolean has(Kind kind) {
        return get(kind) != OPEN;
    }

    /** Returns these limits, and the other's where these are open. */
    public ChosenLimits or(ChosenLimits other) {
        return of(kind -> has(kind) ? get(kind) : other.get(kind));
    }
}
