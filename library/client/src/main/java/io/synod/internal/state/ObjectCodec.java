package io.synod.internal.state;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes and reads objects of the application's own classes by their fields. Two references to one object become two objects. */
final class ObjectCodec extends StateCodec {

    /** This word stands before each constant in a description. */
    static final String FINAL = "final ";

    private final Class<?> type;
    private final List<StateField> fields = new ArrayList<>();
    /** Constants are the final fields of immutable types. Format 1 leaves them out. */
    private final List<StateField> constants = new ArrayList<>();
    private int layout;
    private boolean asked;

    /** The fields are added by {@link #resolve}, since an object may hold others of its own type. */
    ObjectCodec(Class<?> type) {
        this.type = type;
    }

    void resolve(Shape shape, StateCodecs known) {
        if (StateField.hasLogger(type) && !Instances.hasPlainConstructor(type)) {
            throw new IllegalArgumentException("a " + type.getName()
                    + " has a logger, so it needs a constructor without arguments; or make the logger static");
        }
        for (Field field : StateField.all(type)) {
            StateField stored = StateField.of(field, shape.variables(), known);
            if (!stored.isConstant()) {
                fields.add(stored);
            } else if (!known.isOfFormat1()) {
                constants.add(stored);
            }
            layout = Shape.of(field.getGenericType(), shape.variables()).addTo(layout, field.getName());
        }
    }

    @Override
    public void write(@Nullable Object value, StateWriter out) {
        write(value, out, false);
    }

    /** @param isFixed whether each process makes the object itself and never replaces it. Its constants are no part of the state then */
    void write(@Nullable Object value, StateWriter out, boolean isFixed) {
        if (value == null) {
            out.writeByte(0);
            return;
        }
        out.writeHead(layout, !isFixed);
        if (value.getClass() != type) {
            throw new IllegalArgumentException("a " + value.getClass().getName() + " stands where a " + type.getName()
                    + " is declared; a sealed type or a record can be stored");
        }
        out.enter();
        if (!isFixed) {
            constants.forEach(field -> field.write(value, out, false));
        }
        fields.forEach(field -> field.write(value, out, isFixed));
        out.leave();
    }

    @Override
    public @Nullable Object read(StateReader in, @Nullable Object existing) {
        int head = in.readHead(layout);
        if (head == 0) {
            return null;
        }
        Object value = (head & StateWriter.WITH_FINALS) != 0 ? readConstants(in, existing)
                : Objects.requireNonNullElseGet(existing, () -> Instances.make(type));
        fields.forEach(field -> field.read(value, in));
        return value;
    }

    /** Returns an object with the stored constants. The constants of an existing object are not changed, because that object may be shared. */
    private Object readConstants(StateReader in, @Nullable Object existing) {
        @Nullable Object[] read = new Object[constants.size()];
        boolean same = true;
        for (int i = 0; i < read.length; i++) {
            read[i] = constants.get(i).read(in);
            same &= existing != null && Objects.equals(read[i], constants.get(i).get(existing));
        }
        if (same && existing != null) {
            return existing;
        }
        Object made = Instances.makeToBeFilled(type);
        for (int i = 0; i < read.length; i++) {
            constants.get(i).set(made, read[i]);
        }
        return made;
    }

    @Override
    public boolean isImmutable() {
        return false;
    }

    @Override
    public synchronized String description() {
        if (asked) {
            return type.getSimpleName();
        }
        asked = true;
        try {
            return type.getSimpleName()
                    + Stream.concat(constants.stream().map(field -> FINAL + field), fields.stream()).toList();
        } finally {
            asked = false;
        }
    }
}
