package io.synod.internal.state;

import io.synod.internal.state.format.StateCodec;
import io.synod.internal.state.reflect.Declarations;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Copies events and the fields of exceptions, whose types no interface declares, so that they hold nothing of the live
 * state. Thread-safe.
 */
public final class DeepCopier {

    private static final int CAUSES_MAX = 16;

    private final Declarations declared;
    private final Map<Type, Optional<StateCodec>> known = new ConcurrentHashMap<>();

    public DeepCopier(Declarations declared) {
        this.declared = declared;
    }

    private @Nullable StateCodec codecOf(Type type) {
        return known.computeIfAbsent(type, wanted -> {
            try {
                return Optional.of(resolve(wanted));
            } catch (IllegalArgumentException e) {
                return Optional.empty();
            }
        }).orElse(null);
    }

    /** Each type is resolved afresh, because a failure leaves incomplete codecs behind. */
    private StateCodec resolve(Type type) {
        return new StateCodecs(declared).of(type, "an event");
    }

    /**
     * Returns a copy of a value by its class.
     *
     * @throws IllegalArgumentException if that class cannot be stored
     */
    public Object copy(Object value) {
        Class<?> type = classOf(value);
        StateCodec codec = codecOf(type);
        return Objects.requireNonNull((codec == null ? resolve(type) : codec).copy(value));
    }

    /** Returns whether a value is its own copy. */
    public boolean isImmutable(Object value) {
        StateCodec codec = codecOf(classOf(value));
        return codec != null && codec.stored().isImmutable();
    }

    private static Class<?> classOf(Object value) {
        return value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
    }

    /**
     * Replaces what the fields of an exception and of its causes hold by copies, as far as it could be part of a state.
     */
    public void detach(Throwable thrown) {
        detach(thrown, CAUSES_MAX);
    }

    private void detach(Throwable thrown, int levels) {
        for (Class<?> type = thrown.getClass(); !type.getName().startsWith("java."); type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers()) && !field.getType().isPrimitive()
                        && field.trySetAccessible()) {
                    detach(thrown, field);
                }
            }
        }
        if (levels > 0) {
            Stream.concat(Stream.ofNullable(thrown.getCause()), Arrays.stream(thrown.getSuppressed()))
                    .forEach(other -> detach(other, levels - 1));
        }
    }

    @SuppressWarnings("ReferenceEquality") // an immutable value is its own copy, and its field may be final
    private void detach(Throwable thrown, Field field) {
        try {
            Object value = field.get(thrown);
            StateCodec codec = codecOf(field.getGenericType());
            Object copy = value == null ? null : codec == null ? copyOfAnyType(value) : codec.copy(value);
            if (copy != value && field.getType().isInstance(copy)) {
                field.set(thrown, copy);
            }
        } catch (RuntimeException | IllegalAccessException ignored) {
            // What cannot be stored, or not even read, is no part of the state either.
        }
    }

    private @Nullable Object copyOfAnyType(@Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            Map<@Nullable Object, @Nullable Object> copy = new LinkedHashMap<>();
            map.forEach((key, held) -> copy.put(copyOfAnyType(key), copyOfAnyType(held)));
            return copy;
        }
        if (value instanceof Collection<?> collection) {
            Collection<@Nullable Object> copy = value instanceof Set ? new LinkedHashSet<>() : new ArrayList<>();
            collection.forEach(element -> copy.add(copyOfAnyType(element)));
            return copy;
        }
        StateCodec codec = value == null ? null : codecOf(classOf(value));
        return codec == null ? value : codec.copy(value);
    }
}
