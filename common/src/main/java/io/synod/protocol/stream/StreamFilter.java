package io.synod.protocol.stream;

import io.synod.protocol.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Selects the values that belong to at least one of the given streams.
 *
 * @param patterns the names and prefixes of the streams; at least one
 */
public record StreamFilter(List<StreamFilter.Pattern> patterns) {

    /** The maximum number of streams and prefixes that a reader may name. */
    public static final int PATTERNS_MAX = 16;

    /** The name of one stream, or a prefix of the names of several streams. */
    public record Pattern(Bytes name, boolean isPrefix) {

        boolean matches(Bytes stream) {
            return isPrefix ? stream.length() >= name.length() && stream.slice(0, name.length()).equals(name)
                    : stream.equals(name);
        }
    }

    /**
     * Creates a filter from names of streams. A name that ends in an asterisk is a prefix.
     *
     * @throws IllegalArgumentException if there are too many names or a name is invalid. The exception's message names
     *     the limit
     */
    public static StreamFilter of(List<String> texts) {
        StreamLimits.requireAtMost(texts.size(), PATTERNS_MAX, "a read", "streams and prefixes");
        return new StreamFilter(texts.stream().map(StreamFilter::pattern).toList());
    }

    private static Pattern pattern(String text) {
        return !text.endsWith("*") ? new Pattern(StreamLimits.stream(text), false)
                : new Pattern(StreamLimits.prefix(text), true);
    }

    /**
     * Returns whether a value belongs to a selected stream.
     *
     * @param value null for a plain value, which never matches
     */
    public boolean matches(@Nullable LabeledValue value) {
        if (value != null) {
            for (int i = 0; i < patterns.size(); i++) {
                if (value.hasStream(patterns.get(i))) {
                    return true;
                }
            }
        }
        return false;
    }
}
