package io.synod;

import java.util.List;

/**
 * The values of a stream, the oldest first, as they were when it was read.
 *
 * @param streams the names and prefixes that were read
 * @param next up to where the log was searched: the stream had no other value before this position
 * @param isComplete false if retention has dropped the log's beginning, which may have had earlier values of the stream
 */
public record History<T>(List<String> streams, List<StreamEntry<T>> entries, Position next, boolean isComplete) {

    /** Returns the values alone. */
    public List<T> values() {
        return entries.stream().map(StreamEntry::value).toList();
    }
}
