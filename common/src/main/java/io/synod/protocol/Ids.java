package io.synod.protocol;

import java.util.Collection;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The set of ids of the nodes that play one role. Ids range from 0 to {@link #MAX}, and the set may have gaps.
 *
 * @param low the ids below 64, one bit each
 * @param high the ids from 64 on, one bit each
 */
public record Ids(long low, long high) {

    /** The highest id of a node. */
    public static final int MAX = 99;

    /** Returns the ids from 0 to {@code count - 1}. */
    public static Ids below(int count) {
        if (count < 0 || count > MAX + 1) {
            throw new IllegalArgumentException("there are at most " + (MAX + 1) + " ids, not " + count);
        }
        return count < Long.SIZE
                ? new Ids((1L << count) - 1, 0)
                : new Ids(-1, (1L << (count - Long.SIZE)) - 1);
    }

    /** Returns the set of the given ids, each of which must be between 0 and {@link #MAX}. */
    public static Ids of(Collection<Integer> ids) {
        Ids all = new Ids(0, 0);
        for (int id : ids) {
            all = all.with(id);
        }
        return all;
    }

    public Ids with(int id) {
        if (id < 0 || id > MAX) {
            throw new IllegalArgumentException("an id is between 0 and " + MAX + ", not " + id);
        }
        return id < Long.SIZE ? new Ids(low | 1L << id, high) : new Ids(low, high | 1L << id);
    }

    /** Returns the union of the two sets. */
    public Ids union(Ids others) {
        return new Ids(low | others.low, high | others.high);
    }

    public boolean contains(int id) {
        return id >= 0 && id <= MAX && ((id < Long.SIZE ? low : high) >>> id & 1) != 0;
    }

    /** Returns the number of ids in the set. */
    public int count() {
        return Long.bitCount(low) + Long.bitCount(high);
    }

    /** Returns the highest id plus one, or 0 if the set is empty. */
    public int end() {
        return high == 0 ? Long.SIZE - Long.numberOfLeadingZeros(low) : 2 * Long.SIZE - Long.numberOfLeadingZeros(high);
    }

    /** Returns the ids in ascending order. */
    public IntStream stream() {
        return IntStream.range(0, end()).filter(this::contains);
    }

    /**
     * Compares all fields. A record's generated {@code equals} and {@code hashCode} are linked on first use, which
     * slows a node's startup, so both are written explicitly.
     */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Ids that && low == that.low && high == that.high;
    }

    @Override
    public int hashCode() {
        return 31 * Long.hashCode(low) + Long.hashCode(high);
    }
}
