package io.synod.protocol;

import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a log for as long as the log exists. The id is a hash of the log's first membership.
 *
 * @param value the hash; 0 only in {@link #UNKNOWN}
 */
public record LogId(long value) {

    /** The placeholder for a log that is not known or not yet formed. */
    public static final LogId UNKNOWN = new LogId(0);

    private static final int HEX = 16;
    private static final String UNKNOWN_TEXT = "unknown";

    /**
     * Parses a log id in the format of {@link #toString}.
     *
     * @throws IllegalArgumentException if the text is not a log id
     */
    public static LogId parse(String text) {
        return text.equals(UNKNOWN_TEXT) ? UNKNOWN : new LogId(Long.parseUnsignedLong(text, HEX));
    }

    public boolean isKnown() {
        return value != 0;
    }

    @Override
    public String toString() {
        return isKnown() ? HexFormat.of().toHexDigits(value) : UNKNOWN_TEXT;
    }

    /**
     * Compares all fields. A record's generated {@code equals} and {@code hashCode} are linked on first use, which
     * slows a node's startup, so both are written explicitly.
     */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof LogId that && value == that.value;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(value);
    }
}
