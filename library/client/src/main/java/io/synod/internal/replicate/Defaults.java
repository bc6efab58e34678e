package io.synod.internal.replicate;

import java.lang.reflect.Array;
import org.jspecify.annotations.Nullable;

/** What a method returns that does nothing. */
final class Defaults {

    private Defaults() {}

    static @Nullable Object of(Class<?> type) {
        return type.isPrimitive() && type != void.class ? Array.get(Array.newInstance(type, 1), 0) : null;
    }
}
