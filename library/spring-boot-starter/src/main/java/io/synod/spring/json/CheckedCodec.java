package io.synod.spring.json;

import io.synod.Codec;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;

/**
 * The codec of one type, which refuses a value that would not come back as it was given, and warns of a field that may
 * have been renamed. For an event it also fills in added primitives. Thread-safe.
 */
public final class CheckedCodec<T> implements Codec<T> {

    private final JavaType type;
    private final boolean isEvent;
    private final JsonBinding<T> exact;
    private final SingletonSupplier<JsonBinding<T>> lenient;
    private final Shapes read = new Shapes();
    private final Shapes lackingPrimitives = new Shapes();
    private final CodecWarnings warnings = new CodecWarnings();
    private volatile @Nullable String misreading;
    /** Ends the sampling of shapes, so that a refused value does not pass at its next attempt. */
    private volatile boolean hasRefused;

    /** Makes the codec of plain values. */
    public CheckedCodec(ObjectMapper mapper, JavaType type) {
        this(ExactMappers.of(mapper), LenientModule.lazyCopyOf(ExactMappers.of(mapper)), type, false);
    }

    CheckedCodec(ObjectMapper mapper, Supplier<ObjectMapper> lenientMapper, JavaType type, boolean isEvent) {
        this.type = type;
        this.isEvent = isEvent;
        this.exact = new JsonBinding<>(mapper, type);
        this.lenient = SingletonSupplier.of(() -> new JsonBinding<T>(lenientMapper.get(), type));
    }

    @Override
    public byte[] encode(T value) {
        byte[] json = exact.write(value);
        String loss;
        try {
            loss = exact.loss(value, decode(json));
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(notWritten("its codec could not read it (a class needs a constructor"
                    + " that Jackson can call, and a field of an abstract type needs @JsonTypeInfo): "
                    + e.getMessage()), e);
        }
        if (loss != null) {
            throw new IllegalArgumentException(notWritten(loss));
        }
        return json;
    }

    private String notWritten(String why) {
        return "a " + type.toCanonical() + " is not written, because " + why;
    }

    @Override
    public T decode(byte[] json) {
        if (lackingPrimitives.has(json)) {
            return lenient.obtain().read(json);
        }
        T value;
        try {
            value = exact.read(json);
        } catch (IllegalArgumentException e) {
            if (!isEvent) {
                throw e;
            }
            return withAddedPrimitives(json, e);
        }
        if (hasRefused ? !read.has(json) : read.isDue(json)) {
            checkFields(json, value);
        }
        return value;
    }

    private T withAddedPrimitives(byte[] json, IllegalArgumentException failure) {
        T value = lenient.obtain().read(json);
        FieldChanges changes = lenient.obtain().compare(json, value);
        if (changes == null) {
            throw failure;
        }
        // The primitive may be a stored field under a new name, and then zero would be wrong.
        if (!changes.dropped.isEmpty()) {
            throw exact.refusal(changes.describe(), failure.getCause());
        }
        if (changes.holdsForShape) {
            warnings.tell("a stored " + type.toCanonical() + " lacks the fields " + changes.unfilled
                    + ", so they are read as zero, false or null. An upcaster can give them their values");
            lackingPrimitives.add(json);
        }
        return value;
    }

    private void onMisread(String how) {
        String text = "a " + type.toCanonical() + " may be misread: " + how;
        misreading = text;
        warnings.tell(text);
    }

    Optional<String> misreading() {
        return Optional.ofNullable(misreading);
    }

    private void checkFields(byte[] json, T value) {
        FieldChanges changes = exact.compare(json, value);
        if (changes != null && !changes.dropped.isEmpty()) {
            // The application's mapper may leave out the very fields that have stayed empty.
            changes = lenient.obtain().compare(json, value);
        }
        if (changes != null && changes.looksRenamed()) {
            if (isEvent && changes.isRespelled) {
                hasRefused = true;
                throw exact.refusal(changes.describe(), null);
            }
            onMisread(changes.describe());
        }
        if (changes == null || changes.holdsForShape) {
            read.add(json);
        }
    }
}
