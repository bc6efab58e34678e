package io.synod;

import java.util.List;

/**
 * The values that the selected streams had when they were read, oldest first.
 *
 * @param streams the names of the streams that were read, including any prefixes such as {@code booking-*}
 * @param next the position up to which the log was searched. The entries include all retained values of the streams,
 *     from the start of the read up to this position. A later read can continue from here
 * @param isComplete false if retention may have dropped earlier values of these streams. True is certain, and false is
 *     not: a learner that does not know which streams it has dropped says false
 */
public record History<T>(List<String> streams, List<StreamEntry<T>> entries, Position next, boolean isComplete) {

    /**
     * Returns whether a value of these streams is erased in the part of the log that was read, also by the erasure of
     * another stream that had the value. False is certain. A learner of Synod 0.4.0 makes the answer true as soon as
     * the log has any erasure. A history that you make with the {@code next} or the {@code entries} of one that was
     * read keeps the answer, so you can copy, filter or convert the entries.
     */
    public boolean hasErased() {
        return ErasureMarks.has(this) || entries.stream().anyMatch(StreamEntry::isErased);
    }

    /** Returns the values without their positions, times, streams and headers. Erased values are left out. */
    public List<T> values() {
        return entries.stream().filter(entry -> !entry.isErased()).map(StreamEntry::value).toList();
    }
}
