package io.synod.cli.transfer;

import io.synod.cluster.property.NearestName;
import io.synod.protocol.Bytes;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.Labels;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.core.json.JsonFactory;

/** One line of an import's input, which {@link LineWriter} or another program has written. */
final class ValueLine {

    static final JsonFactory JSON = JsonFactory.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .streamReadConstraints(StreamReadConstraints.builder().maxStringLength(Integer.MAX_VALUE).build()).build();

    private static final JsonFactory WITH_DUPLICATES =
            JSON.rebuild().disable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();
    private static final List<String> MEMBERS =
            List.of("value", "type", "encoding", "streams", "headers", "time", "more");
    /** PostgreSQL and the command {@code base64} break their output into lines. */
    private static final Pattern LINE_BREAK = Pattern.compile("[\r\n]");
    private static final int SHOWN_CHARS_MAX = 40;

    private final List<String> streams = new ArrayList<>();
    private final Map<String, String> headers = new LinkedHashMap<>();
    private final List<String> dropped = new ArrayList<>();
    private @Nullable Bytes value;
    private @Nullable String type;
    private boolean isBase64;
    private @Nullable String time;
    private boolean hasMore;
    private boolean isErased;

    private ValueLine() {}

    /**
     * Reads a line of UTF-8 that is not blank.
     *
     * @throws IllegalArgumentException if the line is not one object of the format. The message says why
     */
    static ValueLine parse(Bytes text) {
        try {
            return read(text);
        } catch (IllegalArgumentException e) {
            String cause = ForeignFormat.causeOf(text);
            throw cause == null ? e : new IllegalArgumentException(cause, e);
        }
    }

    /** Returns whether a text has the syntax of one JSON value, even if an object repeats a name. */
    static boolean isJson(String text) {
        try (JsonParser parser = WITH_DUPLICATES.createParser(ObjectReadContext.empty(), text)) {
            return parser.nextToken() != null && parser.skipChildren().nextToken() == null;
        } catch (JacksonException _) {
            return false;
        }
    }

    private static ValueLine read(Bytes text) {
        ValueLine line = new ValueLine();
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), text.toByteArray())) {
            JsonToken first = parser.nextToken();
            require(first != JsonToken.START_ARRAY,
                    "it begins an array; each line must be one JSON object, as jq -c '.[]' prints them");
            require(first == JsonToken.START_OBJECT, "it is not a JSON object");
            for (String name = parser.nextName(); name != null; name = parser.nextName()) {
                parser.nextToken();
                line.readMember(name, parser, text);
            }
            require(parser.nextToken() == null, "more follows its JSON object; each object needs a line of its own");
        } catch (UnexpectedEndOfInputException e) {
            throw new IllegalArgumentException("its JSON is cut off; each object must be whole on one line", e);
        } catch (JacksonException e) {
            throw new IllegalArgumentException("it " + faultOf(text.utf8(), e), e);
        }
        return line;
    }

    /** Returns what is wrong with JSON, without Jackson's message, which names Jackson's classes and settings. */
    static String faultOf(String json, JacksonException refusal) {
        if (refusal instanceof StreamConstraintsException) {
            return "is nested too deeply, or has too long a name or number";
        }
        TokenStreamLocation at = refusal.getLocation();
        return (isJson(json) ? "repeats the name of a member" : "is not valid JSON")
                + (at == null ? "" : " near column " + at.getColumnNr());
    }

    private void readMember(String name, JsonParser parser, Bytes text) {
        boolean isNull = parser.hasToken(JsonToken.VALUE_NULL);
        switch (name) {
            case "value" -> value = isNull ? null : readValue(parser, text);
            case "type" -> {
                require(isNull || (parser.hasToken(JsonToken.VALUE_STRING) && !parser.getString().isBlank()),
                        "\"type\" must be a string that is not blank");
                type = isNull ? null : parser.getString();
            }
            case "encoding" -> {
                isBase64 = !isNull;
                require(isNull || "base64".equals(parser.getString()), "\"encoding\" must be \"base64\", or left out");
            }
            case "streams" -> readStreams(parser);
            case "headers" -> readHeaders(parser);
            case "time" -> time = isNull ? OriginalTime.UNKNOWN : readTime(parser);
            case "more" -> hasMore = readFlag(name, parser);
            case "erased" -> isErased = readFlag(name, parser);
            // These members of 'synod tail --format json' mean nothing in another log.
            case "instance", "index", "session", "number" -> {
                dropped.add(name);
                parser.skipChildren();
            }
            default -> {
                String near = NearestName.among(MEMBERS, name);
                throw new IllegalArgumentException("it has the unknown member " + shown(name) + "; "
                        + (near == null ? "a line may have " + String.join(", ", MEMBERS)
                                : "did you mean \"" + near + "\"?"));
            }
        }
    }

    /** Returns the contents of a string, and any other JSON exactly as the line spells it. */
    private static Bytes readValue(JsonParser parser, Bytes line) {
        if (parser.currentToken().isStructStart()) {
            int from = (int) parser.currentTokenLocation().getByteOffset();
            int last = (int) parser.skipChildren().currentTokenLocation().getByteOffset();
            return line.slice(from, last + 1 - from);
        }
        String text = parser.getString();
        Bytes bytes = Bytes.ofUtf8(text);
        require(bytes.utf8().equals(text), "\"value\" has half of a surrogate pair, which UTF-8 cannot hold");
        return bytes;
    }

    private void readStreams(JsonParser parser) {
        if (parser.hasToken(JsonToken.VALUE_NULL)) {
            return;
        }
        String rule = "\"streams\" must be an array of strings";
        require(parser.hasToken(JsonToken.START_ARRAY), rule);
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            require(parser.hasToken(JsonToken.VALUE_STRING), rule);
            streams.add(parser.getString());
        }
    }

    private void readHeaders(JsonParser parser) {
        if (parser.hasToken(JsonToken.VALUE_NULL)) {
            return;
        }
        require(parser.hasToken(JsonToken.START_OBJECT), "\"headers\" must be an object");
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            JsonToken token = parser.nextToken();
            if (token.isStructStart()) {
                throw new IllegalArgumentException(
                        "the header " + shown(name) + " must be a string, a number, true, false or null");
            }
            if (token != JsonToken.VALUE_NULL) {
                headers.put(name, parser.getString());
            }
        }
    }

    private static String readTime(JsonParser parser) {
        require(!parser.currentToken().isStructStart(), "\"time\" is an object or an array; must be a string."
                + " For a date of mongoexport, run: jq -c '.time |= .[\"$date\"]'");
        String text = parser.getString();
        String header = OriginalTime.headerFor(text);
        if (header == null) {
            throw new IllegalArgumentException("\"time\" is " + shown(text) + "; must be a date, a time and its offset,"
                    + " such as 2026-12-24T18:00:00Z or 2026-12-24 19:00:00+01");
        }
        return header;
    }

    private static boolean readFlag(String name, JsonParser parser) {
        require(parser.currentToken().isBoolean() || parser.hasToken(JsonToken.VALUE_NULL),
                "\"" + name + "\" must be true or false");
        return parser.hasToken(JsonToken.VALUE_TRUE);
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    static String shown(String text) {
        return "\"" + (text.length() > SHOWN_CHARS_MAX ? text.substring(0, SHOWN_CHARS_MAX) + "..." : text) + "\"";
    }

    /** Returns whether members are not stored, although the line lacks the position that {@code tail} writes. */
    boolean dropsMembers() {
        return !dropped.isEmpty() && !(dropped.contains("instance") && dropped.contains("index"));
    }

    /** Returns whether the next line belongs to the same append. */
    boolean hasMore() {
        return hasMore;
    }

    /** Returns whether the line only stands for a value that was erased. */
    boolean isErased() {
        return isErased;
    }

    /**
     * Returns the value as it is appended, with its original time among the headers.
     *
     * @throws IllegalArgumentException if the line has no value that a log takes. The message says why
     */
    AtomicAppend.Value toValue() {
        if (value == null) {
            throw new IllegalArgumentException("its \"value\" is missing or null");
        }
        Bytes bytes = isBase64 ? decoded(value) : value;
        require(!ObjectLayout.isOfObject(bytes.buffer()),
                "its value is a command of a replicated object or a lock, which only a backup can move");
        Map<String, String> all = new LinkedHashMap<>(headers);
        if (time != null) {
            // A line of 'synod tail' has both the header and the time of the former import. The header is older.
            all.putIfAbsent(OriginalTime.HEADER, time);
        }
        Labels labels = new Labels(streams, all);
        try {
            var _ = labels.attachTo(Bytes.EMPTY);
        } catch (IllegalArgumentException e) {
            // This call throws if the line's own labels are to blame.
            var _ = new Labels(streams, headers).attachTo(Bytes.EMPTY);
            throw new IllegalArgumentException("with the header " + OriginalTime.HEADER + ", " + e.getMessage()
                    + ". Shorten its headers, or remove its \"time\"", e);
        }
        return new AtomicAppend.Value(labels, type == null ? bytes : EventType.putInto(bytes, type));
    }

    private static Bytes decoded(Bytes base64) {
        try {
            return Bytes.wrap(Base64.getDecoder().decode(LINE_BREAK.matcher(base64.utf8()).replaceAll("")));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("its \"value\" is not base64: " + e.getMessage(), e);
        }
    }
}
