package io.synod.cli.transfer;

import io.synod.protocol.stream.Labels;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.chrono.IsoChronology;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The time that a value had before it was imported. The log's own time never goes back, so a header carries it. */
final class OriginalTime {

    static final String HEADER = Labels.ORIGINAL_TIME;

    /** The header's text for a value that had no time. Without it, the next export would give the import's time. */
    static final String UNKNOWN = "unknown";

    private static final int DATE_CHARS = "2026-12-24".length();

    /** A lenient offset may have minutes and seconds, with or without colons. */
    private static final DateTimeFormatter WITH_OFFSET = new DateTimeFormatterBuilder().parseCaseInsensitive()
            .append(DateTimeFormatter.ISO_LOCAL_DATE_TIME).optionalStart().appendLiteral(' ').optionalEnd()
            .parseLenient().appendOffset("+HH", "Z").toFormatter(Locale.ROOT)
            .withResolverStyle(ResolverStyle.STRICT).withChronology(IsoChronology.INSTANCE);

    private OriginalTime() {}

    /**
     * Returns the header's text for a time of ISO 8601, which may have a space before the hour, as databases print it.
     * Returns null for any other text, and for a time without an offset.
     */
    static @Nullable String headerFor(String time) {
        String iso = time.length() > DATE_CHARS && time.charAt(DATE_CHARS) == ' '
                ? time.substring(0, DATE_CHARS) + 'T' + time.substring(DATE_CHARS + 1) : time;
        try {
            return WITH_OFFSET.parse(iso, Instant::from).toString();
        } catch (DateTimeException _) {
            return null;
        }
    }

    /** Returns whether an import gives the header this text. An application may have written any other. */
    static boolean isHeader(String text) {
        return text.equals(UNKNOWN) || text.equals(headerFor(text));
    }
}
