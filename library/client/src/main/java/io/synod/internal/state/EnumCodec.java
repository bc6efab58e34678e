package io.synod.internal.state;

import org.jspecify.annotations.Nullable;

/** Writes and reads the constants of an enum by their names. */
final class EnumCodec extends StateCodec {

    private final Class<?> type;

    EnumCodec(Class<?> type) {
        this.type = type;
    }

    @Override
    public void write(@Nullable Object value, StateWriter out) {
        if (out.writePresence(value) && value instanceof Enum<?> constant) {
            out.writeText(constant.name());
        }
    }

    @Override
    public @Nullable Object read(StateReader in, @Nullable Object existing) {
        if (!in.readPresence()) {
            return null;
        }
        String name = in.readText();
        for (Object constant : type.getEnumConstants()) {
            if (((Enum<?>) constant).name().equals(name)) {
                return constant;
            }
        }
        throw new IllegalArgumentException("there is no " + type.getSimpleName() + "." + name + " here");
    }

    @Override
    public boolean isImmutable() {
        return true;
    }

    @Override
    public String description() {
        return type.getSimpleName();
    }
}
