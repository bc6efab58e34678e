package io.synod.spring.json;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;

/** Converts between one type and JSON with one mapper, and fails with an IllegalArgumentException. Thread-safe. */
final class JsonBinding<T> {

    private final JavaType type;
    private final ObjectReader reader;
    private final ObjectWriter writer;
    private final ObjectReader trees;
    private final ReadBack readBack;

    JsonBinding(ObjectMapper mapper, JavaType type) {
        this.type = type;
        this.reader = mapper.readerFor(type);
        this.writer = writerOf(mapper, type);
        this.trees = ExactMappers.trees(mapper);
        this.readBack = new ReadBack(writerOf(ExactMappers.withoutDerived(mapper), type), trees);
    }

    private static ObjectWriter writerOf(ObjectMapper mapper, JavaType type) {
        // Containers and generic types need a writer for the declared type. Other values are written by their runtime
        // class, because a writer for a base class would leave out the properties of its subclasses.
        return type.isContainerType() || type.hasGenericTypes() ? mapper.writerFor(type) : mapper.writer();
    }

    byte[] write(T value) {
        try {
            return writer.writeValueAsBytes(value);
        } catch (JacksonException e) {
            throw new IllegalArgumentException(
                    "a " + type.toCanonical() + " cannot be written as JSON: " + e.getOriginalMessage(), e);
        }
    }

    T read(byte[] json) {
        T value;
        try {
            value = reader.readValue(json);
        } catch (JacksonException e) {
            throw refusal(e.getOriginalMessage(), e);
        }
        if (value == null) {
            throw refusal("it is null", null);
        }
        return value;
    }

    /** Says what of a value is not in the one that was read from its JSON, or returns null. */
    @Nullable
    String loss(T given, T read) {
        return readBack.loss(given, read);
    }

    IllegalArgumentException refusal(String why, @Nullable Throwable cause) {
        return new IllegalArgumentException("the value is no " + type.toCanonical() + " in JSON: " + why, cause);
    }

    /** Returns null if the value cannot be written, which is no fault in a class that is only read. */
    @Nullable
    FieldChanges compare(byte[] stored, T read) {
        try {
            return new FieldChanges(trees.readTree(stored), trees.readTree(writer.writeValueAsBytes(read)));
        } catch (RuntimeException e) {
            return null;
        }
    }
}
