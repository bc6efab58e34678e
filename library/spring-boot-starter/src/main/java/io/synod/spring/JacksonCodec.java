package io.synod.spring;

import io.synod.Codec;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;

/**
 * Stores values as JSON, using the application's Jackson 3 mapper. If the type is a sealed interface with
 * {@code @JsonTypeInfo}, each value is decoded as its own subtype, so one codec can serve all events of an application.
 * Thread-safe.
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
