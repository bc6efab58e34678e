package io.synod.cli.transfer;

import io.synod.protocol.Bytes;
import io.synod.protocol.stream.AtomicAppend;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Collects the signs that valid lines are not what their author meant. Each of them may also be meant, so it leads to
 * a warning, and never changes or refuses a value.
 */
final class Doubts {

    private static final Pattern BYTEA = Pattern.compile("\\\\{1,2}x[0-9a-f]{2,}+");
    /** PostgreSQL numbers the objects of users from 16,384, in 32 bits. */
    private static final Pattern OID = Pattern.compile("[1-9][0-9]{4,9}");
    private static final int OID_BYTES_MAX = 10;
    private static final String ESCAPED = "bfnrtu/\\";

    private enum Kind {
        COPY, HEX, LARGE_OBJECT, DROPPED_MEMBER, TYPE_IN_HEADER
    }

    private record Seen(long firstLine, long lines) {}

    private final Map<Kind, Seen> seen = new EnumMap<>(Kind.class);
    /** One backslash that is not doubled shows that COPY has not written the input. */
    private boolean mayBeCopy = true;
    private boolean mayBeOids = true;

    void inspect(long line, Bytes text, ValueLine parsed, AtomicAppend.Value value) {
        Bytes bytes = value.bytes();
        int first = bytes.length() == 0 ? 0 : bytes.at(0);
        mayBeOids = mayBeOids && bytes.length() <= OID_BYTES_MAX && OID.matcher(bytes.utf8()).matches();
        note(Kind.COPY, line, hasDoubledEscape(text));
        note(Kind.HEX, line, first == '\\' && BYTEA.matcher(bytes.utf8()).matches());
        note(Kind.LARGE_OBJECT, line, mayBeOids && !value.labels().streams().isEmpty());
        note(Kind.DROPPED_MEMBER, line, parsed.dropsMembers());
        note(Kind.TYPE_IN_HEADER, line,
                first == '{' && value.labels().headers().containsKey("type") && !bytes.utf8().contains("\"type\""));
    }

    private boolean hasDoubledEscape(Bytes json) {
        boolean found = false;
        int at = 0;
        while (mayBeCopy && at < json.length() - 2) {
            if (json.at(at++) == '\\') {
                mayBeCopy = json.at(at++) == '\\';
                found |= ESCAPED.indexOf(json.at(at)) >= 0;
            }
        }
        return found;
    }

    private void note(Kind kind, long line, boolean applies) {
        if (applies) {
            seen.merge(kind, new Seen(line, 1), (before, _) -> new Seen(before.firstLine, before.lines + 1));
        }
    }

    /** Returns one warning for each kind of doubt that the lines so far have left. */
    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        seen.forEach((kind, where) -> {
            if ((kind != Kind.COPY || mayBeCopy) && (kind != Kind.LARGE_OBJECT || mayBeOids)) {
                warnings.add("warning: line " + where.firstLine
                        + (where.lines == 1 ? "" : String.format(Locale.ROOT, " and %,d more", where.lines - 1))
                        + ": " + textOf(kind));
            }
        });
        return warnings;
    }

    private static String textOf(Kind kind) {
        return switch (kind) {
            case COPY -> "every backslash is doubled. If COPY wrote the input, a line break is stored as \\n"
                    + ForeignFormat.REMEDY;
            case HEX -> "the value looks like a bytea in hexadecimal, and is stored as those digits. For its bytes,"
                    + " select 'value', encode(payload, 'base64'), 'encoding', 'base64'";
            case LARGE_OBJECT -> "the value is only a number. If it names a large object, as in Axon's table,"
                    + " select convert_from(lo_get(payload), 'UTF8')";
            case DROPPED_MEMBER -> "the members instance, index, session and number are not stored. To keep one,"
                    + " put it into \"headers\"";
            case TYPE_IN_HEADER -> "the type is only a header, where the codec of typed events does not look."
                    + " The member \"type\" puts it into the value";
        };
    }
}
