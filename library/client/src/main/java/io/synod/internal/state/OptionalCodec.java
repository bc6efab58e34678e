package io.synod.internal.state;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Writes and reads an {@code Optional}. */
final class OptionalCodec extends StateCodec {

    private final StateCodec codec;

    OptionalCodec(StateCodec codec) {
        this.codec = codec;
    }

    @Override
    public void write(@Nullable Object value, StateWriter out) {
        if (out.writePresence(value) && value instanceof Optional<?> optional) {
            codec.write(optional.orElse(null), out);
        }
    }

    @Override
    public @Nullable Object read(StateReader in, @Nullable Object existing) {
        return in.readPresence() ? Optional.ofNullable(codec.read(in, null)) : null;
    }

    @Override
    public boolean isImmutable() {
        return codec.isImmutable();
    }

    @Override
    public String description() {
        return "Optional<" + codec + ">";
    }
}
