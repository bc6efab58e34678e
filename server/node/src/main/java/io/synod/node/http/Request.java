package io.synod.node.http;

import io.synod.node.access.Caller;
import io.synod.node.access.Rights;
import io.synod.node.problem.ProblemException;
import io.synod.node.reading.ReaderBudget;
import io.synod.node.schema.JsonErrors;
import io.synod.node.schema.RecordJson;
import io.synod.node.sharing.Holds;
import io.synod.node.sharing.Resource;
import io.synod.node.sharing.Share;
import io.synod.node.sharing.Sharing;
import io.synod.response.ProblemType;
import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * What a handler sees of a request, and how it answers. A handler can read only the parameters that its entry
 * declares. Methods that read a parameter throw {@link ProblemException} if the value is wrong. One thread uses it.
 */
public final class Request {

    /** The header in which a caller may name the log that its positions are of. */
    public static final String LOG_HEADER = "Synod-Log";

    private static final String ACTUATOR_JSON = "application/vnd.spring-boot.actuator.";
    private static final int SHOWN_CHARS_MAX = 120;

    /** A member of a body in JSON. For an object or an array, it holds only the first token. */
    private record BodyMember(JsonToken token, String text) {}

    private final Exchange exchange;
    private final @Nullable Call call;
    private final KnownNames names;
    private final Sharing sharing;
    private @Nullable Holds holds;
    private @Nullable Caller caller;
    private @Nullable Map<String, String[]> query;
    private @Nullable InputStream body;
    private @Nullable Map<String, BodyMember> members;
    private boolean bodyBrokeOff;
    private @Nullable String audited;

    Request(Exchange exchange, @Nullable Call call, KnownNames names, Sharing sharing) {
        this.sharing = sharing;
        this.exchange = exchange;
        this.call = call;
        this.names = names;
    }

    public Exchange exchange() {
        return exchange;
    }

    /** Returns the request's entry; null if the table has none. */
    public @Nullable Call call() {
        return call;
    }

    /** Returns whose token or ticket the request shows; null if it shows none, or no tokens are in force. */
    public @Nullable Caller caller() {
        return caller;
    }

    /** Returns whose part of the {@link ReaderBudget} the response takes. */
    public Object application() {
        return ReaderBudget.applicationOf(caller, exchange.origin());
    }

    /** Returns the hold for the response to this request. */
    public ReaderBudget.Hold openHold(ReaderBudget budget) {
        return budget.open(application(), exchange.bufferBytes());
    }

    /** Returns what the caller may read and write. */
    public Rights rights() {
        return Rights.of(caller);
    }

    /** Returns the caller's way to what all callers share. */
    public Share share() {
        return sharing.shareOf(caller);
    }

    /** Returns what the request holds. The server gives it back when the handler has returned. */
    public Holds holds() {
        if (holds == null) {
            holds = new Holds(share());
        }
        return holds;
    }

    /** Takes some of a resource until the request or its WebSocket ends, or refuses the request. */
    public void take(Resource resource, long amount) {
        try {
            holds().take(resource, amount);
        } catch (ProblemException e) {
            // Clients know the status 503 from a handshake that finds no place, and then try another node.
            throw !isWebSocket() ? e
                    : ProblemException.unavailable(e.type(), String.valueOf(e.getMessage()));
        }
    }

    boolean isWebSocket() {
        return call != null && call.frames() != null;
    }

    void madeBy(@Nullable Caller known) {
        caller = known == null ? null : exchange.adopt(known);
    }

    /** Says in the audit log what is asked for, such as {@code instance=100}. */
    public void audit(String what) {
        audited = what;
    }

    @Nullable
    String audited() {
        return audited;
    }

    /** Returns the path as it was sent. */
    public String rawPath() {
        String target = exchange.target();
        int mark = target.indexOf('?');
        return mark < 0 ? target : target.substring(0, mark);
    }

    /** Returns the query as it was sent; null if there is none. */
    public @Nullable String rawQuery() {
        String target = exchange.target();
        int mark = target.indexOf('?');
        return mark < 0 ? null : target.substring(mark + 1);
    }

    /**
     * Returns the decoded values of each name in the query, for a handler that judges the whole query. The values of a
     * name that the entry does not declare are empty.
     */
    public Map<String, String[]> query() {
        if (query == null) {
            query = parse(Objects.requireNonNullElse(rawQuery(), ""));
            String log = declared("log") == null || query.containsKey("log") ? null : logInHeader();
            if (log != null) {
                query.put("log", new String[] {log});
            }
        }
        return query;
    }

    /**
     * Returns the id of the log that the header {@link #LOG_HEADER} names; null if there is no such header. Checkpoints
     * take that header, so a caller may well expect it to guard other positions too.
     */
    public @Nullable String logInHeader() {
        String log = inHeaders(LOG_HEADER);
        if (log != null && !log.matches("[0-9a-f]{16}")) {
            throw wrong(LOG_HEADER, log, "the id of a log: 16 hexadecimal digits");
        }
        return log;
    }

    /** Refuses a query that has a name which is not harmless, and which the call does not take. */
    void requireKnownQuery() {
        String raw = rawQuery();
        if (raw != null && call != null && call.isPublished()) {
            // Only the names are decoded, because the value of a harmless name may be anything.
            names.requireUnderstood(call,
                    Stream.of(raw.split("&", -1)).map(pair -> decodeName(pair.split("=", 2)[0])).toList());
        }
    }

    /** A name that cannot be decoded is no parameter's, and so is judged as it was sent. */
    private static String decodeName(String name) {
        try {
            return decode(name);
        } catch (ProblemException e) {
            return name;
        }
    }

    private Map<String, String[]> parse(String raw) {
        Map<String, List<String>> given = new LinkedHashMap<>();
        for (String pair : raw.split("&", -1)) {
            String[] parts = pair.split("=", 2);
            if (!pair.isEmpty()) {
                String name = decodeName(parts[0]);
                given.computeIfAbsent(name, first -> new ArrayList<>())
                        .add(parts.length == 1 || declared(name) == null ? "" : decode(parts[1]));
            }
        }
        Map<String, String[]> parsed = new LinkedHashMap<>();
        given.forEach((name, values) -> parsed.put(name, values.toArray(String[]::new)));
        return parsed;
    }

    private @Nullable Parameter declared(String name) {
        for (Parameter parameter : call == null ? List.<Parameter>of() : call.parameters()) {
            if (parameter.name().equals(name)) {
                return parameter;
            }
        }
        return null;
    }

    private static boolean isPlain(String text) {
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            if (next == '%' || next == '+' || next > '~') {
                return false;
            }
        }
        return true;
    }

    private static String decode(String text) {
        if (isPlain(text)) {
            return text;
        }
        try {
            // URLDecoder would replace bytes that are no UTF-8, and so make one name of two.
            byte[] bytes = URLDecoder.decode(text, StandardCharsets.ISO_8859_1).getBytes(StandardCharsets.ISO_8859_1);
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (IllegalArgumentException | CharacterCodingException e) {
            throw ProblemException.badRequest("the request cannot be read; path and query must be encoded as in"
                    + " RFC 3986, such as from=42%3A7, and their text must be UTF-8");
        }
    }

    /**
     * Returns the value of a parameter; null if an optional parameter is not given.
     *
     * @throws IllegalStateException if the entry does not declare the parameter
     */
    public @Nullable String find(String name) throws IOException {
        Call entry = Objects.requireNonNull(call);
        Parameter parameter = declared(name);
        if (parameter == null) {
            throw new IllegalStateException(entry + " declares no parameter " + name);
        }
        String value = switch (parameter.in()) {
            case PATH -> exchange.path().substring(entry.prefix().length());
            case QUERY -> inQuery(name);
            case HEADER -> inHeaders(name);
            case BODY -> inBody(name);
        };
        if (value == null && parameter.isRequired()) {
            throw ProblemException.badRequest("the parameter " + name + " is missing");
        }
        return value;
    }

    /**
     * Returns the value of an optional parameter that limits what a call destroys; null only if the request does not
     * name the parameter. A null or empty value is refused, because a script's unset variable must not lift a limit.
     */
    public @Nullable String findBound(String name) throws IOException {
        String value = find(name);
        if (value == null ? members().containsKey(name) : value.isEmpty()) {
            throw ProblemException.badRequest(name + " is " + (value == null ? "null" : "empty")
                    + "; give it a value, or leave it out if the call is to have no bound");
        }
        return value;
    }

    /** Returns the value of a parameter; an empty text if an optional parameter is not given. */
    public String text(String name) throws IOException {
        return Objects.requireNonNullElse(find(name), "");
    }

    /** Returns a whole number of 64 bits; 0 if an optional parameter is not given or empty. */
    public long number(String name) throws IOException {
        String text = text(name);
        try {
            return text.isEmpty() ? 0 : Long.parseLong(text.strip());
        } catch (NumberFormatException e) {
            throw wrong(name, text, "a whole number");
        }
    }

    /** Returns a whole number of 32 bits; null if an optional parameter is not given or empty. */
    public @Nullable Integer integer(String name) throws IOException {
        String text = text(name);
        try {
            return text.isEmpty() ? null : Integer.valueOf(text.strip());
        } catch (NumberFormatException e) {
            throw wrong(name, text, "a whole number");
        }
    }

    /** Returns a yes or no. A name that stands in the query without a value means yes. */
    public boolean flag(String name) throws IOException {
        String text = Objects.requireNonNullElse(find(name), "false");
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on", "1" -> true;
            case "false", "no", "off", "0" -> false;
            case "" -> query().containsKey(name);
            default -> throw wrong(name, text, "true or false");
        };
    }

    private static ProblemException wrong(String name, String value, String allowed) {
        return ProblemException.badRequest(name + " is '" + shortened(value) + "'; must be " + allowed);
    }

    /** Bounds what a problem repeats of a request. */
    public static String shortened(String text) {
        return text.length() <= SHOWN_CHARS_MAX ? text : text.substring(0, SHOWN_CHARS_MAX) + "...";
    }

    private @Nullable String inQuery(String name) {
        String[] values = query().get(name);
        if (values != null && values.length > 1) {
            throw ProblemException
                    .badRequest("parameter " + name + " is given " + values.length + " times; must be given once");
        }
        return values == null ? null : values[0];
    }

    private @Nullable String inHeaders(String name) {
        List<String> values = exchange.requestHeaders(name);
        return values.isEmpty() ? null : String.join(",", values);
    }

    private Map<String, BodyMember> members() throws IOException {
        if (members == null) {
            members = readMembers();
            names.requireUnderstood(Objects.requireNonNull(call), members.keySet());
        }
        return members;
    }

    private @Nullable String inBody(String name) throws IOException {
        BodyMember value = members().get(name);
        if (value != null && value.token().isStructStart()) {
            throw ProblemException.badRequest(name + " must be a text or a number");
        }
        return value == null || value.token() == JsonToken.VALUE_NULL ? inQuery(name) : value.text();
    }

    /**
     * Refuses every name in the body or the query that the entry does not declare, even one that other calls take for
     * harmless.
     */
    public void requireOnlyDeclared() throws IOException {
        for (String name : Stream.concat(members().keySet().stream(), query().keySet().stream()).toList()) {
            Parameter parameter = declared(name);
            if (parameter == null || parameter.in() == Parameter.In.HEADER) {
                throw ProblemException.badRequest("there is no parameter '" + shortened(name) + "' in " + call);
            }
        }
    }

    /** A body that is JSON is taken whatever its content type says, because {@code curl -d} calls it a form. */
    private Map<String, BodyMember> readMembers() throws IOException {
        String wrong;
        try (JsonParser parser = RecordJson.parserOf(body().readAllBytes())) {
            Map<String, BodyMember> read = new LinkedHashMap<>();
            JsonToken first = parser.nextToken();
            while (first == JsonToken.START_OBJECT && parser.nextName() != null) {
                String name = parser.currentName();
                BodyMember member = new BodyMember(parser.nextToken(), parser.getString());
                BodyMember earlier = read.put(name, member);
                if (earlier != null && !earlier.equals(member) && declared(name) != null) {
                    throw ProblemException.badRequest(name + " is given twice, with different values");
                }
                parser.skipChildren();
            }
            if (first == null || first == JsonToken.START_OBJECT && parser.nextToken() == null) {
                return read;
            }
            wrong = "the body cannot be read as JSON: it must be a JSON object";
        } catch (JacksonException e) {
            wrong = "the body cannot be read as JSON: " + JsonErrors.causeOf(e);
        }
        String type = exchange.requestHeader("Content-Type");
        throw type == null || type.contains("json") ? ProblemException.badRequest(wrong)
                : new ProblemException(HttpURLConnection.HTTP_UNSUPPORTED_TYPE, ProblemType.UNSUPPORTED_MEDIA_TYPE,
                        "Content-Type is '" + shortened(type) + "'; use " + Call.JSON + ", since " + wrong);
    }

    /** Returns the request's body. */
    public InputStream body() throws IOException {
        if (body == null) {
            body = new FilterInputStream(exchange.requestBody()) {
                @Override
                public int read(byte[] bytes, int from, int length) throws IOException {
                    try {
                        return in.read(bytes, from, length);
                    } catch (IOException e) {
                        bodyBrokeOff = true;
                        throw e;
                    }
                }
            };
        }
        return body;
    }

    /** Reads up to so many bytes of the body into memory, where {@link #body} finds them, and returns their count. */
    int bufferBody(int bytesMax) throws IOException {
        byte[] bytes = body().readNBytes(bytesMax);
        body = new ByteArrayInputStream(bytes);
        return bytes.length;
    }

    /** Returns whether reading the body has failed, which is the caller's fault and not the node's. */
    boolean bodyBrokeOff() {
        return bodyBrokeOff;
    }

    /** Returns whether the caller wants only the head of the response. */
    public boolean isHead() {
        return exchange.method().equals("HEAD");
    }

    /** Answers 200 with the JSON of a record. */
    public void json(Object response) throws IOException {
        json(HttpURLConnection.HTTP_OK, RecordJson.bytes(response));
    }

    /** Answers with JSON that is already written. With its length known, a short answer is one packet. */
    public void json(int status, byte[] json) throws IOException {
        begin(status, jsonType(), json.length).write(json);
    }

    /** Answers 200 with the JSON of a large record, which is written in parts and never lies in memory as a whole. */
    public void largeJson(Object response) throws IOException {
        RecordJson.writeTo(response, begin(HttpURLConnection.HTTP_OK, jsonType(), Exchange.UNKNOWN_LENGTH));
    }

    /**
     * Returns the media type for a response in JSON. Only a read is refused for its {@code Accept}, because any other
     * call has taken effect by now.
     */
    private String jsonType() {
        String accept = Call.reads(exchange.method()) || exchange.path().startsWith("/actuator/")
                ? inHeaders("Accept") : null;
        if (accept == null || accept.isBlank()) {
            return Call.JSON;
        }
        for (String range : accept.toLowerCase(Locale.ROOT).split(",", -1)) {
            String type = range.split(";", -1)[0].strip();
            if (type.startsWith(ACTUATOR_JSON) && type.endsWith("+json")) {
                return type;
            }
            if (type.endsWith("json") || type.equals("*/*") || type.equals("*") || type.equals("application/*")) {
                return Call.JSON;
            }
        }
        if (Call.reads(exchange.method())) {
            throw new ProblemException(HttpURLConnection.HTTP_NOT_ACCEPTABLE, ProblemType.NOT_ACCEPTABLE,
                    "Accept is '" + shortened(accept) + "'; use " + Call.JSON);
        }
        return Call.JSON;
    }

    /** Answers 200 with bytes. */
    public void bytes(byte[] response) throws IOException {
        begin(HttpURLConnection.HTTP_OK, Call.BYTES, response.length).write(response);
    }

    /** Answers without a body. */
    public void empty(int status) throws IOException {
        var unused = exchange.begin(status, 0);
    }

    /**
     * Begins a response, and returns the stream for its body.
     *
     * @param length of the body in bytes, or {@link Exchange#UNKNOWN_LENGTH}
     */
    public OutputStream begin(int status, String mediaType, long length) throws IOException {
        exchange.setHeader("Content-Type", mediaType);
        return exchange.begin(status, length);
    }

    /** Leaves the response to the server itself. */
    public void passOn() throws IOException {
        exchange.passOn(this);
    }
}
