package io.synod.internal.state;

import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Optional;

/** Makes objects that are to take what was stored. */
final class Instances {

    /** Of the classes whose objects can be made without a constructor of their own, as serialization does it. */
    private static final ClassValue<Optional<Constructor<?>>> BARE = new ClassValue<>() {
        @Override
        protected Optional<Constructor<?>> computeValue(Class<?> type) {
            boolean hasOwn =
                    Arrays.stream(type.getDeclaredConstructors()).anyMatch(one -> one.getParameterCount() == 0);
            return hasOwn || hasTransientField(type) ? Optional.empty() : bareConstructor(type);
        }
    };

    private Instances() {}

    private static boolean hasTransientField(Class<?> type) {
        return Arrays.stream(type.getDeclaredFields()).anyMatch(field -> Modifier.isTransient(field.getModifiers()))
                || (type.getSuperclass() != null && hasTransientField(type.getSuperclass()));
    }

    /** By name, since a runtime may lack the module jdk.unsupported. */
    private static Optional<Constructor<?>> bareConstructor(Class<?> type) {
        try {
            Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
            return Optional.of((Constructor<?>) factory
                    .getMethod("newConstructorForSerialization", Class.class, Constructor.class)
                    .invoke(factory.getMethod("getReflectionFactory").invoke(null), type,
                            Object.class.getConstructor()));
        } catch (ReflectiveOperationException _) {
            return Optional.empty();
        }
    }

    /** As {@link #make}, for one who sets all fields that are not transient: then only transient ones need a constructor. */
    static Object makeToBeFilled(Class<?> type) {
        Optional<Constructor<?>> bare = BARE.get(type);
        try {
            return bare.isPresent() ? bare.get().newInstance() : make(type);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** By the constructor without arguments. */
    static Object make(Class<?> type) {
        try {
            Constructor<?> constructor = type.getDeclaredConstructor();
            if (!type.getName().startsWith("java.")) {
                constructor.setAccessible(true);
            }
            return constructor.newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(
                    "a " + type.getName() + " cannot be made: it needs a constructor without arguments", e);
        }
    }
}
