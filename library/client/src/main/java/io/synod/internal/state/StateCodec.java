package io.synod.internal.state;

import org.jspecify.annotations.Nullable;

/** Writes and reads values of one type. Thread-safe. */
public abstract class StateCodec {

    StateCodec() {}

    /**
     * Writes a value.
     *
     * @throws IllegalArgumentException if it holds something that cannot be stored
     */
    public abstract void write(@Nullable Object value, StateWriter out);

    /**
     * Reads a value.
     *
     * @param existing where a changeable value may be filled in instead of making another; null for none
     */
    public abstract @Nullable Object read(StateReader in, @Nullable Object existing);

    /** Returns whether values of this type are immutable, so that they may be handed on without a copy. */
    public abstract boolean isImmutable();

    /** Returns the type as one would write it, with the parts of the application's own types. The text changes whenever those parts change. */
    public abstract String description();

    /** Returns the value, or a copy of one that somebody could change. */
    public final @Nullable Object copy(@Nullable Object value) {
        if (value == null || isImmutable()) {
            return value;
        }
        StateWriter out = new StateWriter();
        var comparators = out.keepSorting();
        write(value, out);
        StateReader in = new StateReader(out.toByteArray());
        in.useComparators(comparators);
        return read(in, null);
    }

    @Override
    public final String toString() {
        return description();
    }
}
