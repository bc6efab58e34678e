package io.synod.read;

import io.synod.protocol.LogPosition;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Where a read begins. {@code toString} gives the text that {@link #parse} reads. */
public sealed interface ReadStart {

    /** Describes what {@link #parse} reads. */
    String ALLOWED = LogPosition.ALLOWED + ", or a time such as 2026-12-24T18:00:00Z, or a date, or earliest,"
            + " or latest";

    /** An end of the log. */
    enum Edge implements ReadStart {
        /** The first value that the cluster keeps. */
        EARLIEST,
        /** The first value that the asked learner holds. No text names it. */
        HELD,
        LATEST;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    record At(LogPosition position) implements ReadStart {

        @Override
        public String toString() {
            return position.toString();
        }
    }

    /** @param millis the log's time, in milliseconds since 1970 */
    record Since(long millis) implements ReadStart {

        @Override
        public String toString() {
            return Instant.ofEpochMilli(millis).toString();
        }
    }

    /** Returns whether a text has the form of a date without a time. */
    static boolean isDate(String text) {
        return text.matches("\\d{4}-\\d\\d-\\d\\d");
    }

    /** Returns the start that a text names; null if it names none. A date begins with that day, in UTC. */
    static @Nullable ReadStart parse(String text) {
        if (text.equals("earliest") || text.equals("latest")) {
            return text.equals("earliest") ? Edge.EARLIEST : Edge.LATEST;
        }
        LogPosition position = LogPosition.parse(text);
        try {
            // The plus of an offset becomes a blank in a query that is typed by hand.
            return position != null ? new At(position)
                    : new Since(OffsetDateTime.parse(isDate(text) ? text + "T00:00Z" : text.replace(' ', '+'))
                            .toInstant().toEpochMilli());
        } catch (DateTimeException | ArithmeticException e) {
            return null;
        }
    }
}
