package io.synod.cluster.http;

import io.synod.protocol.LogId;
import java.io.IOException;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;

/**
 * A JSON object that a service has answered, for code that has no mapper. A member is a {@link String}, a {@link Long},
 * a {@link Double}, a {@link Boolean}, a {@link List} or another {@code JsonObject}. Immutable.
 *
 * <p>No method takes or returns a type of Jackson, because other modules cannot name its relocated copy.
 */
public final class JsonObject {

    /** In Base64, the largest value of a log is longer than Jackson's usual limit for a string. */
    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder().maxStringLength(Integer.MAX_VALUE).build()).build();

    private final Map<String, @Nullable Object> members = new HashMap<>();

    private JsonObject() {}

    /**
     * Reads the body of a response.
     *
     * @throws IOException unless the body is one whole JSON object. The message does not quote the body
     */
    public static JsonObject parse(byte[] json) throws IOException {
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), json)) {
            if (parser.nextToken() == JsonToken.START_OBJECT) {
                JsonObject object = readObject(parser);
                if (parser.nextToken() == null) {
                    return object;
                }
            }
        } catch (JacksonException e) {
            throw new IOException("its response is cut short, or is not JSON", e);
        }
        throw new IOException("its response is not a JSON object");
    }

    private static JsonObject readObject(JsonParser parser) {
        JsonObject object = new JsonObject();
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            object.members.put(name, readValue(parser, parser.nextToken()));
        }
        return object;
    }

    private static List<@Nullable Object> readArray(JsonParser parser) {
        List<@Nullable Object> elements = new ArrayList<>();
        for (JsonToken token = parser.nextToken(); token != JsonToken.END_ARRAY; token = parser.nextToken()) {
            elements.add(readValue(parser, token));
        }
        return elements;
    }

    private static @Nullable Object readValue(JsonParser parser, JsonToken first) {
        return switch (first) {
            case START_OBJECT -> readObject(parser);
            case START_ARRAY -> readArray(parser);
            case VALUE_STRING -> parser.getString();
            case VALUE_NUMBER_INT -> parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER
                    ? (Object) parser.getDoubleValue() : (Object) parser.getLongValue();
            case VALUE_NUMBER_FLOAT -> parser.getDoubleValue();
            case VALUE_TRUE, VALUE_FALSE -> parser.getBooleanValue();
            default -> null;
        };
    }

    /**
     * Returns the JSON of an object, with its members in the order of their names.
     *
     * @throws IllegalArgumentException if a member is no String, Integer, Long or Boolean
     */
    public static String write(Map<String, ?> members) {
        StringWriter json = new StringWriter();
        try (JsonGenerator generator = JSON.createGenerator(ObjectWriteContext.empty(), json)) {
            generator.writeStartObject();
            new TreeMap<>(members).forEach((name, member) -> {
                switch (member) {
                    case String text -> generator.writeStringProperty(name, text);
                    case Integer number -> generator.writeNumberProperty(name, number.intValue());
                    case Long number -> generator.writeNumberProperty(name, number.longValue());
                    case Boolean flag -> generator.writeBooleanProperty(name, flag);
                    default -> throw new IllegalArgumentException(name + " is no text, whole number or boolean");
                }
            });
            generator.writeEndObject();
        }
        return json.toString();
    }

    /** Returns a member; null if it is missing, is null or has another type. */
    public <T> @Nullable T find(String name, Class<T> type) {
        Object member = members.get(name);
        return type.isInstance(member) ? type.cast(member) : null;
    }

    /** @throws IOException if the member is missing, is null or has another type */
    public <T> T get(String name, Class<T> type) throws IOException {
        T member = find(name, type);
        if (member == null) {
            throw lacks(name);
        }
        return member;
    }

    /** @throws IOException unless the member is an array of texts */
    public List<String> texts(String name) throws IOException {
        List<?> elements = get(name, List.class);
        if (!elements.stream().allMatch(String.class::isInstance)) {
            throw lacks(name);
        }
        return elements.stream().map(String.class::cast).toList();
    }

    /** @throws IOException unless the member is the id of a log; a learner that does not know its log has none */
    public LogId logId(String name) throws IOException {
        String id = get(name, String.class);
        if (!id.matches("[0-9a-f]{16}")) {
            throw lacks(name);
        }
        return LogId.parse(id);
    }

    private static IOException lacks(String name) {
        return new IOException("its response has no valid \"" + name + "\"");
    }
}
