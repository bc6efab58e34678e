package io.synod.cli.log;

import java.util.Locale;

/** How {@code tail} prints a value. */
enum ValueFormat {
    /** A line with its place, and with control characters made visible. */
    TEXT,
    /** As {@link #TEXT}, with the time, the streams and the headers before the value. */
    LONG,

    /** A line with all that the learner says of it. */
    JSON,
    /** Its bytes as they are, and a line feed. */
    RAW;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
