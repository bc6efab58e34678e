package io.synod.read;

import io.synod.protocol.Bytes;
import io.synod.protocol.stream.StreamLimits;
import org.jspecify.annotations.Nullable;

/**
 * Asks for a page of the list of streams.
 *
 * @param after empty to begin with the first stream
 */
public record ListRequest(Bytes prefix, Bytes after, int limit) {

    /** @throws IllegalArgumentException if an argument exceeds a limit, which the message names */
    public static ListRequest of(String prefix, @Nullable String after, int limit) {
        if (limit < 1 || limit > StreamLimits.LISTED_MAX) {
            throw new IllegalArgumentException(
                    "limit is " + limit + "; must be between 1 and " + StreamLimits.LISTED_MAX);
        }
        return new ListRequest(StreamLimits.prefix(prefix),
                after == null ? Bytes.EMPTY : StreamLimits.name("stream", after), limit);
    }
}
