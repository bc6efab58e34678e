package io.synod.internal.state.reflect;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Recognizes what Kotlin's compiler has made, without Kotlin's library. */
public final class KotlinClasses {

    private KotlinClasses() {}

    public static boolean isKotlin(Class<?> type) {
        return Arrays.stream(type.getDeclaredAnnotations())
                .anyMatch(annotation -> annotation.annotationType().getName().equals("kotlin.Metadata"));
    }

    /** Returns the one instance of an {@code object} or a {@code companion object}; null for another class. */
    public static @Nullable Object singletonOf(Class<?> type) {
        // The properties that an object declares are static, and nobody else can make an instance.
        boolean mayBeOne = isKotlin(type) && Modifier.isFinal(type.getModifiers())
                && Arrays.stream(type.getDeclaredFields()).allMatch(field -> Modifier.isStatic(field.getModifiers()))
                && Arrays.stream(type.getDeclaredConstructors()).allMatch(one -> one.isSynthetic()
                        || one.getParameterCount() == 0 && Modifier.isPrivate(one.getModifiers()));
        if (!mayBeOne) {
            return null;
        }
        Class<?> outer = type.getDeclaringClass();
        Field holder = holder(type, "INSTANCE", type)
                .or(() -> outer == null ? Optional.empty() : holder(outer, type.getSimpleName(), type)).orElse(null);
        try {
            return holder != null && holder.trySetAccessible() ? holder.get(null) : null;
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the name of a property of an {@code object} that may change; null if there is none, or no object. */
    public static @Nullable String changeablePropertyOf(Class<?> type) {
        if (singletonOf(type) == null) {
            return null;
        }
        // The properties of a companion object are fields of the class around it.
        Class<?> owner = holder(type, "INSTANCE", type).isPresent() ? type : type.getDeclaringClass();
        return Arrays.stream(owner.getDeclaredFields())
                .filter(field -> Modifier.isStatic(field.getModifiers()) && !Modifier.isTransient(field.getModifiers())
                        && !field.isSynthetic() && field.getType() != type)
                .filter(field -> !Modifier.isFinal(field.getModifiers())
                        || !(field.getType().isPrimitive() || field.getType() == String.class))
                .map(Field::getName).findFirst().orElse(null);
    }

    private static Optional<Field> holder(Class<?> owner, String name, Class<?> type) {
        return Arrays.stream(owner.getDeclaredFields()).filter(field -> field.getName().equals(name)
                && field.getType() == type && Modifier.isStatic(field.getModifiers())).findAny();
    }
}
