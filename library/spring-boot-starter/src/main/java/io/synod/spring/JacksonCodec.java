package io.synod.spring;

import io.synod.Codec;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;

/**
 * Stores values as JSON, using the application's Jackson 3 mapper. {@link #events} gives one codec for all events of an
 * application. Thread-safe.
 *
 * <pre>{@code
 * Log<Order> orders = synod.log(JacksonCodec.of(mapper, Order.class));
 * }</pre>
 */
public final class JacksonCodec<T> implements Codec<T> {

    private final ObjectReader reader;
    private final ObjectWriter writer;
    private final JavaType type;

    private JacksonCodec(ObjectMapper mapper, JavaType type) {
        this.reader = mapper.readerFor(type);
        // Containers and generic types need a writer for the declared type. Other values are written by their runtime
        // class, because a writer for a base class would leave out the properties of its subclasses.
        this.writer = type.isContainerType() || type.hasGenericTypes() ? mapper.writerFor(type) : mapper.writer();
        this.type = type;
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
        return new EventCodec<>(mapper, base, List.of(furtherSubtypes));
    }

    /**
     * Returns a value as JSON in UTF-8.
     *
     * @throws IllegalArgumentException if the mapper cannot write the value
     */
    @Override
    public byte[] encode(T value) {
        try {
            return writer.writeValueAsBytes(value);
        } catch (JacksonException e) {
            throw new IllegalArgumentException(
                    "a " + type.toCanonical() + " cannot be written as JSON: " + e.getOriginalMessage(), e);
        }
    }

    /**
     * Decodes a value from JSON.
     *
     * @throws IllegalArgumentException if the bytes are not JSON of this codec's type, or are the JSON literal
     *     {@code null}
     */
    @Override
    public T decode(byte[] bytes) {
        T value;
        try {
            value = reader.readValue(bytes);
        } catch (JacksonException e) {
            throw new IllegalArgumentException(
                    "the value is no " + type.toCanonical() + " in JSON: " + e.getOriginalMessage(), e);
        }
        if (value == null) {
            throw new IllegalArgumentException("the value is no " + type.toCanonical() + " in JSON: it is null");
        }
        return value;
    }
}
