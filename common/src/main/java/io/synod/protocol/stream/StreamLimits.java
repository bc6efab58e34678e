package io.synod.protocol.stream;

import io.synod.protocol.Bytes;

/**
 * The limits on names, headers and appends. A failed check throws an {@link IllegalArgumentException} that names the
 * limit.
 */
public final class StreamLimits {

    /** The longest name of a stream, a consumer or a header, in bytes of UTF-8. */
    public static final int NAME_BYTES_MAX = 255;

    public static final int STREAMS_A_VALUE_MAX = 8;

    /** The maximum total size of a value's headers, counting their names and texts, in bytes of UTF-8. */
    public static final int HEADER_BYTES_MAX = 4_096;

    public static final int VALUES_AN_APPEND_MAX = 1_000;
    public static final int CONDITIONS_MAX = 100;
    public static final int MOVES_MAX = 16;

    /** How many streams one page of a list has at most, and how many it has unless the caller says otherwise. */
    public static final int LISTED_MAX = 1_000;
    public static final int LISTED_DEFAULT = 100;

    /** How many consumers a log may have (rule T8). */
    public static final int CONSUMERS_MAX = 4_096;

    /** How many values one consumer may have parked, and all consumers of a log together. */
    public static final int PARKED_A_CONSUMER_MAX = 1_000;
    public static final int PARKED_MAX = 16_000;

    /** The bounds and the default of a consumer's lease, in milliseconds. */
    public static final int LEASE_MILLIS_MIN = 1_000;
    public static final int LEASE_MILLIS_MAX = 3_600_000;
    public static final int LEASE_MILLIS_DEFAULT = 10_000;

    /**
     * How many streams a learner remembers at most, each with the position of its last value. If the log's limit on
     * idempotency keys is lower, that limit applies instead (rule T5).
     */
    public static final int REMEMBERED_STREAMS = 262_144;

    private static final int SHOWN_CHARS_MAX = 40;

    private StreamLimits() {}

    /**
     * Returns the bytes of a stream's name. A name must not end in an asterisk, because readers use a final asterisk to
     * select all streams whose names begin with a given prefix.
     */
    public static Bytes stream(String name) {
        if (name.endsWith("*")) {
            throw new IllegalArgumentException(
                    "the stream " + shown(name) + " ends in *, which stands for a prefix; a name must not");
        }
        return name("stream", name);
    }

    /** Returns the bytes of a prefix of streams, which may be empty. One asterisk at its end is not part of it. */
    public static Bytes prefix(String text) {
        String prefix = text.endsWith("*") ? text.substring(0, text.length() - 1) : text;
        return prefix.isEmpty() ? Bytes.EMPTY : name("stream", prefix);
    }

    /**
     * Validates a name and returns its bytes.
     *
     * @param kind the kind of thing that is named, for the error message
     */
    public static Bytes name(String kind, String name) {
        Bytes bytes = Bytes.ofUtf8(name);
        if (bytes.isEmpty() || bytes.length() > NAME_BYTES_MAX) {
            throw new IllegalArgumentException("the name of the " + kind + " " + shown(name) + " has " + bytes.length()
                    + " bytes; must have 1 to " + NAME_BYTES_MAX);
        }
        if (!isText(name, false)) {
            throw new IllegalArgumentException(
                    "the name of the " + kind + " " + shown(name) + " must be Unicode text without control characters");
        }
        return bytes;
    }

    /**
     * Returns whether a text is valid. It must be encodable in UTF-8, and may contain control characters only if
     * {@code allowsControls} is set.
     */
    static boolean isText(String text, boolean allowsControls) {
        for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
            int point = text.codePointAt(i);
            if (!allowsControls && Character.isISOControl(point)
                    || point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE) {
                return false;
            }
        }
        return true;
    }

    static void requireAtMost(int count, int max, String whole, String parts) {
        if (count > max) {
            throw new IllegalArgumentException(whole + " has " + count + " " + parts + "; must have at most " + max);
        }
    }

    static String shown(String text) {
        String start = text.length() > SHOWN_CHARS_MAX ? text.substring(0, SHOWN_CHARS_MAX) + "..." : text;
        return "'" + start.replaceAll("[\\p{Cc}\\p{Cs}]", "?") + "'";
    }
}
