package io.synod.protocol;

import java.util.Collection;

/**
 * The ids of the nodes that play a role, 0 to {@link #MAX}; there may be gaps.
 *
 * @param low the ids below 64, as bits
 * @param high the others
 */
public record Ids(long low, long high) {

    /** The highest id of a node. */
    public static final int MAX = 99;

    /** Returns the ids from 0 to before {@code count}. */
    public static Ids below(int count) {
        if (count < 0 || count > MAX + 1) {
            throw new IllegalArgumentException("there are at most " + (MAX + 1) + " ids, not " + count);
        }
        return count < Long.SIZE
                ? new Ids((1L << count) - 1, 0)
                : new Ids(-1, (1L << (count - Long.SIZE)) - 1);
    }

    /** Returns these ids, each 0 to {@link #MAX}. */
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

    /** Returns these and the others. */
    public Ids and(Ids others) {
        return new Ids(low | others.low, high | others.high);
    }

    public boolean contains(int id) {
        return id >= 0 && id <= MAX && ((id < Long.SIZE ? low : high) >>> id & 1) != 0;
    }

    /** How many there are. */
    public int count() {
        return Long.bitCount(low) + Long.bitCount(high);
    }

    /** One more than the highest id; 0 for none. */
    public int end() {
        return high == 0 ? Long.SIZE - Long.numberOfLeadingZeros(low) : 2 * Long.SIZE - Long.numberOfLeadingZeros(high);
    }
}
