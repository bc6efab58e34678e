package io.synod.internal.state;

import java.lang.reflect.Constructor;
import java.util.Arrays;
import java.util.Optional;

/** Makes the objects into which stored fields are read. */
final class Instances {

    /** Holds, for each class that allows it, a way to make an object without running its constructor, as serialization does. */
    private static final ClassValue<Optional<Constructor<?>>> BARE = new ClassValue<>() {
        @Override
        protected Optional<Constructor<?>> computeValue(Class<?> type) {
            return hasPlainConstructor(type) || hasTransientField(type) ? Optional.empty() : bareConstructor(type);
        }
    };

    private Instances() {}

    static boolean hasPlainConstructor(Class<?> type) {
        return Arrays.stream(type.getDeclaredConstructors()).anyMatch(one -> one.getParameterCount() == 0);
    }

    private static boolean hasTransientField(Class<?> type) {
        return Arrays.stream(type.getDeclaredFields()).anyMatch(StateField::isLeftOut)
                || (type.getSuperclass() != null && hasTransientField(type.getSuperclass()));
    }

    /** Looks the factory up by its name, because a runtime may lack the module jdk.unsupported. */
    private static Optional<Constructor<?>> bareConstructor(Class<?> type) {
        try {
            Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
            return Optional.of((Constructor<?>) factory
                    .getMethod("newConstructorForSerialization", Class.class, Constructor.class)
                    .invoke(factory.getMethod("getReflectionFactory").invoke(null), type,
                            Object.class.getConstructor()));
        } catch (ReflectiveOperationException ignored) {
            return Optional.empty();
        }
    }

    /** Makes an object for a caller that sets all fields but the transient ones. So only a class with transient fields needs a constructor. */
    static Object makeToBeFilled(Class<?> type) {
        Optional<Constructor<?>> bare = BARE.get(type);
        try {
            return bare.isPresent() ? bare.get().newInstance() : make(type);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Makes an object by its constructor without arguments. */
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
