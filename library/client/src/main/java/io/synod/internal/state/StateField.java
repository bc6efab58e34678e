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
    private final List<String> formerNames;
    private final boolean isConstant;

    private StateField(Field field, StateCodec codec, List<String> formerNames) {
        this.field = field;
        this.codec = codec;
        this.formerNames = formerNames;
        this.isConstant = isFinal() && codec.stored().isImmutableSoFar();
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
                            type.getName()
                                    + " refers to the enclosing object of an inner class; make the class static"
                                    + " or a record");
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
        return new StateField(field, codec, known.declared().formerNames().apply(field));
    }

    private static String nameOf(Field field) {
        return field.getDeclaringClass().getSimpleName() + "." + field.getName();
    }

    /** Returns whether the field never changes once its object is made. */
    boolean isConstant() {
        return isConstant;
    }

    String name() {
        return field.getName();
    }

    Field field() {
        return field;
    }

    List<String> formerNames() {
        return formerNames;
    }

    /** Returns the codec of this process's version. */
    StateCodec codec() {
        return codec;
    }

    boolean isFinal() {
        return Modifier.isFinal(field.getModifiers());
    }

    /** Returns whether the owner's constructor without arguments puts a new value of the same kind into the field. */
    @SuppressWarnings("ReferenceEquality") // a value that all owners share is never filled
    boolean isMadeWithOwner(Object value) {
        List<Object> models = Instances.modelsOf(field.getDeclaringClass());
        Object made = models.isEmpty() ? null : get(models.getFirst());
        return made != null && made != get(models.getLast()) && made.getClass() == value.getClass()
                && Sorting.of(made) == Sorting.of(value);
    }

    /**
     * @param version the field's codec in the version that is written
     * @param isOwnerFixed whether only final fields lead from the replicated object to the owner
     */
    void write(Object owner, StateCodec version, StateWriter out, boolean isOwnerFixed) {
        out.beginField(this);
        try {
            if (isOwnerFixed && isFinal() && version instanceof ObjectCodec object) {
                object.writeFixed(get(owner), out);
            } else {
                version.write(get(owner), out);
            }
        } catch (IllegalArgumentException e) {
            // Only the innermost field is named, since a chain may be long.
            throw e instanceof InFieldException || e instanceof NotStoredException ? e
                    : new InFieldException(nameOf(field), e);
        }
    }

    private static final class InFieldException extends IllegalArgumentException {

        private static final long serialVersionUID = 1L;

        InFieldException(String field, IllegalArgumentException cause) {
            super(field + ": " + cause.getMessage(), cause);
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

    @SuppressWarnings("ReferenceEquality") // A refilled collection stays in its field, which may be final.
    void set(Object owner, @Nullable Object value) {
        if (field.getType().isPrimitive() || value != get(owner)) {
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
