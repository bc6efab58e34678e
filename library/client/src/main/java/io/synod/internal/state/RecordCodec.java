package io.synod.internal.state;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes and reads records by their components. */
final class RecordCodec extends StateCodec {

    private final Class<?> type;
    private final List<Method> accessors = new ArrayList<>();
    private final List<StateCodec> codecs = new ArrayList<>();
    private final Constructor<?> constructor;
    private int layout;
    private boolean asked;

    /** The parts are added by {@link #resolve}, since a record may have one of its own type. */
    RecordCodec(Class<?> type) {
        this.type = type;
        RecordComponent[] components = type.getRecordComponents();
        Class<?>[] types = new Class<?>[components.length];
        for (int i = 0; i < components.length; i++) {
            types[i] = components[i].getType();
            Method accessor = components[i].getAccessor();
            accessor.setAccessible(true);
            accessors.add(accessor);
        }
        try {
            constructor = type.getDeclaredConstructor(types);
            constructor.setAccessible(true);
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("a record has its canonical constructor: " + type, e);
        }
    }

    void resolve(Shape shape, StateCodecs known) {
        Map<java.lang.reflect.TypeVariable<?>, Shape> variables = shape.variables();
        for (RecordComponent component : type.getRecordComponents()) {
            Shape part = Shape.of(component.getGenericType(), variables);
            codecs.add(known.of(part, type.getSimpleName() + "." + component.getName()));
            layout = part.addTo(layout, component.getName());
        }
    }

    @Override
    public void write(@Nullable Object value, StateWriter out) {
        if (value == null) {
            out.writeByte(0);
            return;
        }
        out.writeHead(layout, true);
        out.enter();
        for (int i = 0; i < accessors.size(); i++) {
            codecs.get(i).write(get(accessors.get(i), value), out);
        }
        out.leave();
    }

    private static @Nullable Object get(Method accessor, Object value) {
        try {
            return accessor.invoke(value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        } catch (InvocationTargetException e) {
            throw new IllegalArgumentException(accessor + " failed", e.getCause());
        }
    }

    @Override
    public @Nullable Object read(StateReader in, @Nullable Object existing) {
        if (in.readHead(layout) == 0) {
            return null;
        }
        @Nullable Object[] parts = new Object[codecs.size()];
        for (int i = 0; i < parts.length; i++) {
            parts[i] = codecs.get(i).read(in, null);
        }
        try {
            return constructor.newInstance(parts);
        } catch (InvocationTargetException e) {
            throw new IllegalArgumentException(type.getSimpleName() + " refuses what was stored: " + e.getCause(),
                    e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** A record is immutable if all of its components are. A component of the record's own type does not change the answer. */
    @Override
    public synchronized boolean isImmutable() {
        if (asked) {
            return true;
        }
        asked = true;
        try {
            return codecs.stream().allMatch(StateCodec::isImmutable);
        } finally {
            asked = false;
        }
    }

    @Override
    public synchronized String description() {
        if (asked) {
            return type.getSimpleName();
        }
        asked = true;
        try {
            return type.getSimpleName() + codecs.stream().map(StateCodec::description).toList();
        } finally {
            asked = false;
        }
    }
}
