package io.synod.model;

/**
 * A position in a log.
 *
 * @param instance from 1 on
 * @param index within the instance, from 0 on; in an acknowledgement also {@link #INDEX_UNKNOWN}
 */
public record Place(long instance, int index) implements Comparable<Place> {

    /** An acknowledgement may name only the instance. */
    public static final int INDEX_UNKNOWN = -1;

    /** No value lies before this place. */
    public static final Place FIRST = new Place(1, 0);

    static final Place END = new Place(Long.MAX_VALUE, 0);

    /** Returns the place that lies a number of values further in the same instance. */
    public Place plus(int values) {
        return new Place(instance, index + values);
    }

    boolean isBefore(Place other) {
        return compareTo(other) < 0;
    }

    @Override
    public int compareTo(Place other) {
        int byInstance = Long.compare(instance, other.instance);
        return byInstance != 0 ? byInstance : Integer.compare(index, other.index);
    }

    @Override
    public String toString() {
        return instance + ":" + (index < 0 ? "?" : index);
    }
}
