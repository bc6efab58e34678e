package io.synod.spring.json;

import io.synod.Codec;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.UnrecognizedPropertyException;

/**
 * The codec of one type, which notices where the type and the JSON do not fit each other. For a plain value it only
 * warns. For an event it also refuses what is certainly wrong, and fills in added primitives. Thread-safe.
 */
public final class CheckedCodec<T> implements Codec<T> {

    private final JavaType type;
    private final boolean isEvent;
    private final JsonBinding<T> exact;
    private final SingletonSupplier<JsonBinding<T>> lenient;
    private final Shapes written = new Shapes();
    private final Shapes read = new Shapes();
    private final Shapes lackingPrimitives = new Shapes();
    private final CodecWarnings warnings = new CodecWarnings();
    private volatile boolean isWriteOnly;
    private volatile @Nullable String misreading;
    /** Ends the sampling of shapes, so that a refused value does not pass at its next attempt. */
    private volatile boolean hasRefused;

    /** Makes the codec of plain values. */
    public CheckedCodec(ObjectMapper mapper, JavaType type) {
        this(mapper, LenientModule.lazyCopyOf(mapper), type, false);
    }

    CheckedCodec(ObjectMapper mapper, Supplier<ObjectMapper> lenientMapper, JavaType type, boolean isEvent) {
        this.type = type;
        this.isEvent = isEvent;
        this.exact = new JsonBinding<>(mapper, type);
        this.lenient = SingletonSupplier.of(() -> new JsonBinding<T>(lenientMapper.get(), type));
    }

    @Override
    public byte[] encode(T value) {
        return encode(value, false);
    }

    /** @param hasReader whether this program also reads with the codec, and so would be stuck at an unreadable value */
    byte[] encode(T value, boolean hasReader) {
        byte[] json = exact.write(value);
        if (isEvent && !isWriteOnly || written.isDue(json)) {
            readBack(json, hasReader);
        }
        return json;
    }

    private void readBack(byte[] json, boolean hasReader) {
        try {
            T value = decode(json);
            FieldChanges changes = written.isDue(json) ? exact.compare(json, value) : null;
            if (changes != null && !changes.emptied.isEmpty()) {
                onMisread("the fields " + changes.emptied + " are written, but are empty when they are read back."
                        + " Give each a setter, or a parameter in the constructor");
            }
        } catch (RuntimeException e) {
            isWriteOnly = isWriteOnly || mayServeOtherReaders(e.getCause());
            if (hasReader && !isWriteOnly) {
                throw new IllegalArgumentException("the event is not written, because its codec could not read it (a"
                        + " field of an abstract type needs @JsonTypeInfo): " + e.getMessage(), e);
            }
            warnings.tell("unreadable", () -> "a " + type.toCanonical() + " is written that its own codec cannot read,"
                    + " so a read or an update of its stream with this codec will fail (a field of an abstract type"
                    + " needs @JsonTypeInfo): " + e.getMessage());
        }
        written.add(json);
    }

    /** The JSON is whole if the class only lacks a constructor or a setter. */
    private static boolean mayServeOtherReaders(@Nullable Throwable failure) {
        return failure instanceof UnrecognizedPropertyException || failure instanceof InvalidDefinitionException bad
                && (bad.getType() == null || !bad.getType().isAbstract())
                || failure instanceof MismatchedInputException mismatch
                        && mismatch.getOriginalMessage().contains("property-based Creator");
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
        if (changes != null && !changes.truncated.isEmpty()) {
            onMisread("the fields " + changes.truncated + " are stored with fractions, and are read as whole numbers");
        }
        if (changes == null || changes.holdsForShape) {
            read.add(json);
        }
    }
}
