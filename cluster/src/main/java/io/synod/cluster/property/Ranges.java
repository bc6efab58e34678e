package io.synod.cluster.property;

import java.time.Duration;

/**
 * Checks the ranges of properties and options. A value out of range is refused with one line that gives the name, the
 * value and the range.
 */
public final class Ranges {

    private Ranges() {}

    /** Returns {@code value} after checking that it lies between {@code min} and {@code max}, inclusive. */
    public static int within(String name, int value, int min, int max) {
        return (int) within(name, (long) value, min, max);
    }

    /** Returns {@code value} after checking that it lies between {@code min} and {@code max}, inclusive. */
    public static long within(String name, long value, long min, long max) {
        if (value < min || value > max) {
            throw new ConfigurationException(name, value, between(min, max));
        }
        return value;
    }

    /** Checks a size in bytes as {@link #within} does, and names the unit in the error message. */
    public static long bytes(String name, long value, long min, long max) {
        if (value < min || value > max) {
            throw new ConfigurationException(name, value + " bytes", between(min, max) + " bytes");
        }
        return value;
    }

    /** Returns {@code value} after checking that it is at least {@code min}. */
    public static long atLeast(String name, long value, long min) {
        if (value < min) {
            throw new ConfigurationException(name, value, "must be " + min + " or more");
        }
        return value;
    }

    /** Returns {@code value} after checking that it is above 0. */
    public static Duration positive(String name, Duration value) {
        if (value.isNegative() || value.isZero()) {
            throw new ConfigurationException(name, value.toMillis() + "ms", "must be a time above 0, such as 50ms");
        }
        return value;
    }

    /** Returns the part of an error message that states the allowed range. */
    public static String between(long min, long max) {
        return min == max ? "must be " + min : "must be between " + min + " and " + max;
    }
}
