package io.synod.internal.state;

import java.lang.reflect.Array;
import org.jspecify.annotations.Nullable;

/** Writes and reads arrays of anything but bytes. */
final class ArrayCodec extends StateCodec {

    private final Class<?> element;
    private final StateCodec codec;

    ArrayCodec(Class<?> element, StateCodec codec) {
        this.element = element;
        this.codec = codec;
    }

    @Override
    public void write(@Nullable Object value, StateWriter out) {
        if (!out.writePresence(value) || value == null) {
            return;
        }
        int length = Array.getLength(value);
        out.writeNumber(length);
        out.enter();
        for (int i = 0; i < length; i++) {
            codec.write(Array.get(value, i), out);
        }
        out.leave();
    }

    @Override
    public @Nullable Object read(StateReader in, @Nullable Object existing) {
        if (!in.readPresence()) {
            return null;
        }
        int length = in.readCount();
        Object array = existing != null && Array.getLength(existing) == length
                ? existing
                : Array.newInstance(element, length);
        for (int i = 0; i < length; i++) {
            Array.set(array, i, codec.read(in, null));
        }
        return array;
    }

    @Override
    public boolean isImmutable() {
        return false;
    }

    @Override
    public String description() {
        return codec + "[]";
    }
}
