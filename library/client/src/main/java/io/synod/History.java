package io.synod;

import java.util.List;

/**
 * The values that the selected streams had when they were read, oldest first.
 *
 * @param streams the names of the streams that were read, including any prefixes such as {@code booking-*}
 * @param next the position up to which the log was searched. The entries include all retained values of the streams,
 *     from the start of the read up to this position. A later read can continue from here
 * @param isComplete false if retention has dropped the beginning of the log, so that earlier values of the streams may
 *     be missing
 */
public record History<T>(List<String> streams, List<StreamEntry<T>> entries, Position next, boolean isComplete) {

    /** Returns the values without their positions, times, streams and headers. Erased values are left out. */
    public List<T> values() {
        return entries.stream().filter(entry -> !entry.isErased()).map(StreamEntry::value).toList();
    }
}
