package io.synod.cli.remote;

import io.synod.protocol.LogId;
import io.synod.protocol.SessionId;
import io.synod.protocol.StorageId;
import io.synod.response.ProblemType;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Reads the JSON of a response into the record from which the node wrote it. The node may run any version, so no answer
 * is refused. Thread-safe.
 *
 * <ul>
 * <li>A member that the record lacks is ignored.
 * <li>A component whose member is absent or has another form is null if it is {@code @Nullable}. Otherwise it is zero,
 *     false, empty, an unknown id, or a record of such values.
 * <li>An enum is null unless this version knows its constant, and a record is null if it refuses its values.
 * <li>A component of the type {@code Object} gets its {@link JsonNode}.
 * </ul>
 *
 * <p>Jackson's mapper would need an annotation or a class for each of these rules, in a module that has no Jackson.
 */
public final class ResponseReader {

    private static final int HEX = 16;

    private ResponseReader() {}

    /** Returns the record of a response. The type must be one that refuses no values. */
    public static <T extends Record> T read(JsonNode json, Class<T> type) {
        return type.cast(Objects.requireNonNull(record(json, type)));
    }

    /** Returns the record for the value of a component of the type {@code Object}; null if it is no JSON object. */
    public static <T extends Record> @Nullable T readPart(@Nullable Object part, Class<T> type) {
        return part instanceof JsonNode json && json.isObject() ? read(json, type) : null;
    }

    private static @Nullable Object record(JsonNode json, Class<?> type) {
        RecordComponent[] components = type.getRecordComponents();
        Class<?>[] types = new Class<?>[components.length];
        @Nullable Object[] values = new Object[components.length];
        for (int i = 0; i < components.length; i++) {
            types[i] = components[i].getType();
            Object value = value(json.path(components[i].getName()), components[i].getGenericType());
            values[i] = value == null ? absent(components[i]) : value;
        }
        try {
            return type.getDeclaredConstructor(types).newInstance(values);
        } catch (InvocationTargetException _) {
            return null;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(type + " must be a public record", e);
        }
    }

    /** Returns null if the JSON is absent, or is no value of the type. */
    private static @Nullable Object value(JsonNode json, Type type) {
        if (json.isMissingNode() || json.isNull()) {
            return null;
        }
        if (type instanceof ParameterizedType container) {
            Type[] arguments = container.getActualTypeArguments();
            return container.getRawType() == Map.class ? map(json, arguments[1]) : list(json, arguments[0]);
        }
        Class<?> plain = (Class<?>) type;
        if (plain == Object.class) {
            return json;
        }
        if (json.isString()) {
            return ofText(json.stringValue(), plain);
        }
        if (json.isNumber()) {
            return ofNumber(json.numberValue(), plain);
        }
        if (json.isBoolean()) {
            return plain == boolean.class || plain == Boolean.class ? json.booleanValue() : null;
        }
        return json.isObject() && plain.isRecord() ? record(json, plain) : null;
    }

    private static @Nullable List<Object> list(JsonNode json, Type elements) {
        return json.isArray()
                ? json.valueStream().flatMap(element -> Stream.ofNullable(value(element, elements))).toList()
                : null;
    }

    private static @Nullable Map<String, Object> map(JsonNode json, Type values) {
        Map<String, Object> map = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> member : json.properties()) {
            Object value = value(member.getValue(), values);
            if (value != null) {
                map.put(member.getKey(), value);
            }
        }
        return json.isObject() ? map : null;
    }

    private static @Nullable Object ofNumber(Number number, Class<?> type) {
        if (type == long.class || type == Long.class) {
            return number.longValue();
        }
        if (type == int.class || type == Integer.class) {
            return number.intValue();
        }
        return type == double.class || type == Double.class ? number.doubleValue() : null;
    }

    private static @Nullable Object ofText(String text, Class<?> type) {
        if (type.isEnum()) {
            for (Object constant : type.getEnumConstants()) {
                if (text.equals((constant instanceof ProblemType problem ? problem.uri() : constant).toString())) {
                    return constant;
                }
            }
            return null;
        }
        try {
            return type == String.class ? text : id(text, type);
        } catch (IllegalArgumentException _) {
            return null;
        }
    }

    /** Ids of 64 bits travel as text. The only such id without a type of its own is the incarnation of a ballot. */
    private static @Nullable Object id(String text, Class<?> type) {
        if (type == long.class) {
            return Long.parseUnsignedLong(text, HEX);
        }
        if (type == LogId.class) {
            return LogId.parse(text);
        }
        String[] parts = text.split(type == StorageId.class ? ":" : "/", -1);
        if (type == StorageId.class && parts.length == 2) {
            return new StorageId(Long.parseLong(parts[0]), Long.parseUnsignedLong(parts[1], HEX));
        }
        return type == SessionId.class && parts.length == 2
                ? new SessionId(Long.parseLong(parts[0]), Integer.parseInt(parts[1])) : null;
    }

    private static @Nullable Object absent(RecordComponent component) {
        Class<?> type = component.getType();
        if (type == boolean.class) {
            return false;
        }
        if (type.isPrimitive()) {
            return ofNumber(0, type);
        }
        if (component.getAnnotatedType().isAnnotationPresent(Nullable.class)) {
            return null;
        }
        if (type.isRecord()) {
            return record(MissingNode.getInstance(), type);
        }
        return type == String.class ? "" : type == List.class ? List.of() : type == Map.class ? Map.of() : null;
    }
}
