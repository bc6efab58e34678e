package io.synod.internal.state;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Writes and reads values by a codec of the application. */
final class CustomCodec extends SharedCodec {

    private final Declarations.OwnCodec codec;

    CustomCodec(Class<?> type, Declarations.OwnCodec codec) {
        super(new StoredType(StoredType.Kind.CUSTOM, type.getSimpleName()));
        this.codec = codec;
    }

    @Override
    void writeNew(Object value, StateWriter out) {
        out.writeByte(StateWriter.PRESENT);
        out.writeBytes(encode(value));
    }

    private byte[] encode(Object value) {
        try {
            return Objects.requireNonNull(codec.encoder().apply(value));
        } catch (RuntimeException e) {
            throw new IllegalArgumentException("the codec of " + this + " cannot encode a value: " + e, e);
        }
    }

    @Override
    Object readNew(StateReader in, @Nullable Object existing) {
        in.readByte();
        byte[] bytes = in.readBytes();
        try {
            return Objects.requireNonNull(codec.decoder().apply(bytes));
        } catch (RuntimeException e) {
            throw new IllegalArgumentException("the codec of " + this + " cannot decode a value: " + e, e);
        }
    }

    @Override
    long hash(@Nullable Object value, Fingerprint print) {
        return value == null ? 0 : print.of(encode(value));
    }

    @Override
    StateCodec bind(StoredType other, Evolution evolution, String where) {
        return this;
    }

    @Override
    public String description() {
        return stored().name();
    }
}
