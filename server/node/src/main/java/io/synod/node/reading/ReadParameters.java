package io.synod.node.reading;

import io.synod.node.problem.ProblemException;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.SessionId;
import io.synod.protocol.stream.StreamLimits;
import io.synod.read.HeaderFilter;
import io.synod.read.ListRequest;
import io.synod.read.LogEnd;
import io.synod.read.PageRequest;
import io.synod.read.ReadEnd;
import io.synod.read.ReadRequest;
import io.synod.read.ReadStart;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The query parameters of a request that reads the delivered log. A name that is not known is refused, as is one given
 * twice: what is misspelled would otherwise be silently left out.
 */
public final class ReadParameters {

    /** An answer that is no page has this header, with the value false, where a page would not be complete. */
    public static final String COMPLETE_HEADER = "Synod-Complete";

    /** An answer that is no page has this header, with the value true, where a page would have {@code otherTimes}. */
    public static final String OTHER_TIMES_HEADER = "Synod-Other-Times";

    private static final int SHOWN_CHARS_MAX = 60;

    private final Map<String, String[]> given;

    /**
     * @param given the values of each name
     * @param allowed the names that are understood
     * @throws ProblemException for any other
     */
    public ReadParameters(Map<String, String[]> given, String... allowed) {
        List<String> names = Arrays.asList(allowed);
        given.forEach((name, values) -> {
            if (!names.contains(name)) {
                throw ProblemException.badRequest(
                        "there is no parameter '" + name + "'; the parameters are " + String.join(", ",
                                names));
            }
            if (values.length > 1 && !name.equals("stream") && !name.equals("header")) {
                throw ProblemException.badRequest("parameter " + name + " is given " + values.length
                        + " times; must be given once");
            }
        });
        this.given = given;
    }

    static ProblemException wrong(String name, String value, String allowed) {
        String shown = value.length() <= SHOWN_CHARS_MAX ? value : value.substring(0, SHOWN_CHARS_MAX) + "...";
        return ProblemException.badRequest(name + " is '" + shown + "'; must be " + allowed);
    }

    /** Returns the value of a parameter; null if it is not given. */
    public @Nullable String text(String name) {
        String[] values = given.get(name);
        return values == null || values.length == 0 ? null : values[0];
    }

    /** Returns the values that the query asks for. */
    public ReadRequest read(ReadStart otherwise) {
        String from = text("from");
        List<String> streams = new ArrayList<>();
        for (String lines : given.getOrDefault("stream", new String[0])) {
            // Names have no control characters, so one parameter may also have several, each in a line.
            Collections.addAll(streams, lines.split("\n", -1));
        }
        String consumer = text("consumer");
        long epoch = number("epoch", 0, 1, Long.MAX_VALUE);
        if ((consumer == null) != (epoch == 0)) {
            throw ProblemException.badRequest("consumer and epoch must be given together");
        }
        return new ReadRequest(from == null ? otherwise : startOf(from), text("log"), streams, client(), text("object"),
                consumer == null ? "" : checked("", () -> StreamLimits.name("consumer", consumer)).utf8(), epoch);
    }

    /** {@code to}: where the read ends. */
    public ReadEnd end() {
        String to = text("to");
        ReadEnd end = to == null ? ReadEnd.NONE : ReadEnd.parse(to);
        if (end == null) {
            throw wrong("to", String.valueOf(to), ReadEnd.ALLOWED);
        }
        return end;
    }

    /** {@code header}: the headers that a value must have. */
    public HeaderFilter headers() {
        return checked("", () -> HeaderFilter.of(List.of(given.getOrDefault("header", new String[0]))));
    }

    /** Reads a value of the parameter {@code from}. */
    public static ReadStart startOf(String from) {
        ReadStart start = ReadStart.parse(from);
        if (start == null) {
            throw wrong("from", from, ReadStart.ALLOWED);
        }
        return start;
    }

    /** Reads the query of a binary page. Only that of a local page may say what the caller has seen. */
    public static PageRequest page(Map<String, String[]> query, boolean isLocal) {
        ReadParameters given = !isLocal
                ? new ReadParameters(query, "from", "limit", "stream", "order", "log", "consumer", "epoch")
                : new ReadParameters(query, "from", "limit", "stream", "order", "log", "seen", "seenIn", "consumer",
                        "epoch");
        String seenIn = given.text("seenIn");
        StreamErasures.requireLogId("seenIn", seenIn);
        boolean isNewestFirst = given.isNewestFirst();
        return new PageRequest(given.read(isNewestFirst ? ReadStart.Edge.LATEST : ReadStart.Edge.EARLIEST),
                isNewestFirst, (int) given.number("limit", PageRequest.LIMIT_MAX, 1, PageRequest.LIMIT_MAX),
                seenIn == null ? null : new LogEnd(LogId.parse(seenIn), given.number("seen", 1, 1, Long.MAX_VALUE)));
    }

    /** Returns the streams that the query asks for. */
    public ListRequest list() {
        String prefix = Objects.requireNonNullElse(text("prefix"), "");
        String after = Objects.requireNonNullElse(text("after"), "");
        return new ListRequest(checked("prefix is wrong: ", () -> StreamLimits.prefix(prefix)),
                after.isEmpty() ? Bytes.EMPTY : checked("after is wrong: ", () -> StreamLimits.name("stream", after)),
                (int) number("limit", StreamLimits.LISTED_DEFAULT, 1, StreamLimits.LISTED_MAX));
    }

    /** Returns what a parser makes of a parameter. If the parser refuses, its reason follows {@code lead}. */
    public static <T> T checked(String lead, Supplier<T> parser) {
        try {
            return parser.get();
        } catch (IllegalArgumentException e) {
            throw ProblemException.badRequest(lead + e.getMessage());
        }
    }

    /** {@code order}: whether the log is read backwards. */
    public boolean isNewestFirst() {
        String order = Objects.requireNonNullElse(text("order"), "oldest");
        if (!order.equals("oldest") && !order.equals("newest")) {
            throw wrong("order", order, "oldest or newest");
        }
        return order.equals("newest");
    }

    /** {@code client}: the session whose values are wanted, or null for all. */
    private @Nullable SessionId client() {
        String text = text("client");
        if (text == null) {
            return null;
        }
        String[] parts = text.split("/", -1);
        try {
            if (parts.length == 2 && Long.parseLong(parts[0]) >= 1 && Integer.parseInt(parts[1]) >= 0) {
                return new SessionId(Long.parseLong(parts[0]), Integer.parseInt(parts[1]));
            }
        } catch (NumberFormatException e) {
            // Refused below.
        }
        throw wrong("client", text,
                "a session: the instance and the ordinal of its opening, such as 17/0");
    }

    /** A number within bounds. */
    public long number(String name, long otherwise, long min, long max) {
        String text = text(name);
        if (text == null) {
            return otherwise;
        }
        try {
            long number = Long.parseLong(text);
            if (number >= min && number <= max) {
                return number;
            }
        } catch (NumberFormatException e) {
            // Refused below, like a number out of bounds.
        }
        throw wrong(name, text,
                max == Long.MAX_VALUE ? min + " or more" : "between " + min + " and " + max);
    }

    /** A yes or no. */
    public boolean flag(String name, boolean otherwise) {
        String text = text(name);
        return switch (text) {
            case null -> otherwise;
            case "true", "" -> true;
            case "false" -> false;
            default -> throw wrong(name, text, "true or false");
        };
    }
}
