package io.synod.internal.state;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Writes and reads an {@code Optional}. */
final class OptionalCodec extends StateCodec {

    private final StateCodec codec;

    OptionalCodec(StateCodec codec) {
        super(StoredType.holding(StoredType.Kind.OPTIONAL, "Optional", List.of(codec)));
        this.codec = codec;
    }

    @Override
    public void write(@Nullable Object value, StateWriter out) {
        if (out.writePresence(value) && value instanceof Optional<?> optional) {
            out.deeper(() -> codec.write(optional.orElse(null), out));
        }
    }

    @Override
    public @Nullable Object read(StateReader in, @Nullable Object existing) {
        return in.readPresence() ? Optional.ofNullable(codec.read(in, null)) : null;
    }

    @Override
    long hash(@Nullable Object value, Fingerprint print) {
        return value instanceof Optional<?> optional ? Fingerprint.next(1, codec.hash(optional.orElse(null), print))
                : 0;
    }

    @Override
    StateCodec bind(StoredType other, Evolution evolution, String where) {
        return new OptionalCodec(evolution.bind(codec, other.part(0), where));
    }

    @Override
    Object empty() {
        return Optional.empty();
    }

    @Override
    public String description() {
        return "Optional<" + codec + ">";
    }
}
