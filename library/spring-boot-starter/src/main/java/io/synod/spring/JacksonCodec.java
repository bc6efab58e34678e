package io.synod.spring;

import io.synod.Codec;
import io.synod.spring.json.CheckedCodec;
import io.synod.spring.json.EventCodec;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Stores values as JSON, using the application's Jackson 3 mapper. {@link #events} gives one codec for all events of an
 * application. Thread-safe.
 *
 * <p>Each of these codecs gives back what it was given, or throws an {@link IllegalArgumentException}. It reads each
 * value back before the value is written, and refuses a stored number that its field cannot hold.
 *
 * <pre>{@code
 * Log<Order> orders = synod.log(JacksonCodec.of(mapper, Order.class));
 * }</pre>
 */
public final class JacksonCodec<T> implements Codec<T> {

    private final Codec<T> checked;

    private JacksonCodec(ObjectMapper mapper, JavaType type) {
        this.checked = new CheckedCodec<>(mapper, type);
    }

    /** Returns the codec of a class. */
    public static <T> JacksonCodec<T> of(ObjectMapper mapper, Class<T> type) {
        return new JacksonCodec<>(mapper, mapper.constructType(type));
    }

    /** Returns the codec of a generic type, such as a list of orders. */
    public static <T> JacksonCodec<T> of(ObjectMapper mapper, TypeReference<T> type) {
        return new JacksonCodec<>(mapper, mapper.constructType(type));
    }

    /**
     * Returns the codec of several types of events. An event is a JSON object whose property {@code type} has the
     * simple name of its class: <code>{"type":"Booked","seat":7}</code>. A name selects only among the declared types,
     * and never loads a class. The codec throws an {@link IllegalArgumentException} for any other name or type.
     * It warns of a stored field that may have been renamed.
     *
     * <p>No annotation is needed. {@code @JsonTypeName} gives a type another name, {@code @JsonSubTypes} gives it
     * several, and {@code @JsonTypeInfo} chooses another property, or a type for unknown names.
     *
     * @param base declares itself, and at any depth the types that it permits or lists in {@code @JsonSubTypes}
     * @param furtherSubtypes declare more types in the same way, for a base that is not sealed
     * @throws IllegalArgumentException if no type is declared, two have the same name, one is an enum or no subtype of
     *     the base, or {@code @JsonTypeInfo} asks for anything but a name in a property
     */
    public static <T> Codec<T> events(ObjectMapper mapper, Class<T> base, Class<?>... furtherSubtypes) {
        return events(mapper, base, Map.of(), furtherSubtypes);
    }

    /**
     * Returns the codec of {@link #events(ObjectMapper, Class, Class...)} with upcasters, which bring the JSON of old
     * events into the present form before it is read. The log stays as it is.
     *
     * @param upcasters the functions by the stored name of the type, which needs no class any more. A function gets
     *     each event of its name, on any thread, and must leave one of the present form as it is. It may change and
     *     return its argument. If it changes the name, the function of the new name runs next
     */
    public static <T> Codec<T> events(ObjectMapper mapper, Class<T> base,
            Map<String, UnaryOperator<ObjectNode>> upcasters, Class<?>... furtherSubtypes) {
        return new EventCodec<>(mapper, base, List.of(furtherSubtypes), upcasters);
    }

    /**
     * Returns a value as JSON in UTF-8.
     *
     * @throws IllegalArgumentException if the mapper cannot write the value, or would not read it back as it is
     */
    @Override
    public byte[] encode(T value) {
        return checked.encode(value);
    }

    /**
     * Decodes a value from JSON.
     *
     * @throws IllegalArgumentException if the bytes are not JSON of this codec's type, are the JSON literal
     *     {@code null}, or have a number that its field cannot hold
     */
    @Override
    public T decode(byte[] bytes) {
        return checked.decode(bytes);
    }
}
