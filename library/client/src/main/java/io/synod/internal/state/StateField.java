package io.synod.internal.state;

import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Modifier;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A field that belongs to the state. */
final class StateField {

    private static final Set<String> LOGGERS = Set.of("java.lang.System$Logger", "java.util.logging.Logger",
            "org.slf4j.Logger", "org.apache.logging.log4j.Logger", "org.apache.commons.logging.Log");

    private final Field field;
    private final StateCodec codec;

    private StateField(Field field, StateCodec codec) {
        this.field = field;
        this.codec = codec;
    }

    /** Returns the fields of a class and its superclasses that may belong to the state, sorted by name. */
    static List<Field> all(Class<?> type) {
        List<Field> all = new ArrayList<>();
        for (Class<?> part = type; part != null && part != Object.class; part = part.getSuperclass()) {
            Field[] own = part.getDeclaredFields();
            Arrays.sort(own, Comparator.comparing(Field::getName));
            for (Field field : own) {
                if (field.isSynthetic() && !Modifier.isStatic(field.getModifiers())) {
                    throw new IllegalArgumentException(
                            type.getName() + " holds the object around it; make the class static or a record");
                }
                if (!Modifier.isStatic(field.getModifiers()) && !isLeftOut(field)) {
                    all.add(field);
                }
            }
        }
        return all;
    }

    /** Returns whether a field of an object is no part of the state, so that only a constructor gives it a value. */
    static boolean isLeftOut(Field field) {
        return Modifier.isTransient(field.getModifiers()) || isLogger(field);
    }

    static boolean hasLogger(Class<?> type) {
        return Arrays.stream(type.getDeclaredFields()).anyMatch(StateField::isLogger)
                || type.getSuperclass() != null && hasLogger(type.getSuperclass());
    }

    private static boolean isLogger(Field field) {
        return (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
                && LOGGERS.contains(field.getType().getName());
    }

    static StateField of(Field field, Map<TypeVariable<?>, Shape> variables, StateCodecs known) {
        StateCodec codec = known.of(Shape.of(field.getGenericType(), variables), nameOf(field));
        try {
            field.setAccessible(true);
        } catch (InaccessibleObjectException e) {
            throw new IllegalArgumentException(nameOf(field) + " cannot be read: its module does not open its package",
                    e);
        }
        return new StateField(field, codec);
    }

    private static String nameOf(Field field) {
        return field.getDeclaringClass().getSimpleName() + "." + field.getName();
    }

    /** Returns whether the field never changes once its object is made. */
    boolean isConstant() {
        return Modifier.isFinal(field.getModifiers()) && codec.isImmutable();
    }

    String name() {
        return field.getName();
    }

    /** @param isOwnerFixed whether only final fields lead from the replicated object to the owner */
    void write(Object owner, StateWriter out, boolean isOwnerFixed) {
        try {
            if (isOwnerFixed && Modifier.isFinal(field.getModifiers()) && codec instanceof ObjectCodec object) {
                object.write(get(owner), out, true);
            } else {
                codec.write(get(owner), out);
            }
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(nameOf(field) + ": " + e.getMessage(), e);
        }
    }

    @Nullable
    Object get(Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    void read(Object owner, StateReader in) {
        set(owner, codec.read(in, get(owner)));
    }

    @Nullable
    Object read(StateReader in) {
        return codec.read(in, null);
    }

    @SuppressWarnings("ReferenceEquality") // a collection that was filled again stays where it is, also in a final field
    void set(Object owner, @Nullable Object value) {
        if (value != get(owner)) {
            try {
                field.set(owner, value);
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    /** Returns the field as one would declare it. */
    @Override
    public String toString() {
        return codec + " " + field.getName();
    }
}
