package io.synod.spring.container;

import io.synod.Log;
import io.synod.LogStream;
import java.util.stream.Stream;

/** Turns the streams that a listener or an adapter is configured with into a view of the log. */
public final class StreamPatterns {

    private StreamPatterns() {}

    /**
     * @param patterns names of streams, and prefixes that end in an asterisk; none for the whole log
     * @throws IllegalArgumentException if the patterns exceed a limit, which the message names
     */
    public static <T> LogStream<T> viewOf(Log<T> log, String... patterns) {
        return Stream.of(patterns)
                .map(one -> one.endsWith("*") ? log.streamsWithPrefix(one.substring(0, one.length() - 1))
                        : log.stream(one))
                .reduce(LogStream::and).orElseGet(log::stream);
    }
}
