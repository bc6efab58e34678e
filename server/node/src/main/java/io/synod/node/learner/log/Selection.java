package io.synod.node.learner.log;

import io.synod.node.learner.record.ValuePlaces;
import io.synod.protocol.Bytes;
import io.synod.protocol.stream.LabeledValue;
import org.jspecify.annotations.Nullable;

/** Says which values one reader wants, and which instances it need not look at. One thread uses it. */
public interface Selection {

    /** Selects every value. */
    Selection ALL = value -> true;

    /** @param value null for a plain value */
    boolean matches(@Nullable LabeledValue value);

    /** Says the same of a plain value in a forward read, for a reader that tells such values apart by their bytes. */
    default boolean matchesPlain(Bytes value) {
        return matches(null);
    }

    /** Returns the stream whose values that are not erased are exactly the wanted values; null if there is none. */
    default @Nullable Bytes onlyStream() {
        return null;
    }

    /** Returns whether {@link #matches} has refused a value only because the value is erased. */
    default boolean hasOmittedErased() {
        return false;
    }

    /**
     * Returns whether the next instance of a forward read may have wanted values.
     *
     * @param millis the instance's time, in milliseconds since 1970; 0 if it has none
     */
    default boolean admits(long millis) {
        return true;
    }

    /** Returns the first instance from this one on that may have a wanted value. It may lie beyond the log's end. */
    default long firstFrom(long instance) {
        return instance;
    }

    /** Returns the last instance up to this one that may have a wanted value. It may lie before the log's beginning. */
    default long lastUpTo(long instance) {
        return instance;
    }

    /**
     * Returns where all wanted values lie in the instance that {@link #firstFrom} or {@link #lastUpTo} has returned.
     */
    default ValuePlaces placesIn(long instance) {
        return ValuePlaces.ANYWHERE;
    }
}
