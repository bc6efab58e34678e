package io.synod.internal.state;

import java.lang.reflect.Field;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Writes and restores the state of a replicated object. Fields are stored by name, so that a later version of the class may have more. A field that
 * the class adds keeps its initial value. A stored field that the class lacks, or has with another type, is refused. Not thread-safe.
 */
public final class ObjectState {

    private final Object object;
    private final Map<String, StateField> fields = new LinkedHashMap<>();
    /** Holds the description of each field in each format. */
    private final Set<String> descriptions = new HashSet<>();

    /** @throws IllegalArgumentException if a field cannot be stored */
    public ObjectState(Object object) {
        this.object = object;
        StateCodecs codecs = new StateCodecs();
        StateCodecs former = StateCodecs.ofFormat1();
        var variables = Shape.of(object.getClass(), Map.of()).variables();
        for (Field field : StateField.all(object.getClass())) {
            try {
                StateField known = StateField.of(field, variables, codecs);
                descriptions.add(known.toString());
                descriptions.add(StateField.of(field, variables, former).toString());
                // A constant is what the application made the object with.
                if (!known.isConstant() && fields.put(known.name(), known) != null) {
                    throw new IllegalArgumentException("two fields are named " + known.name());
                }
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("the state of " + object.getClass().getSimpleName()
                        + " cannot be stored: " + e.getMessage() + ". A transient field is no part of it", e);
            }
        }
    }

    /** Writes the whole state. */
    public void save(StateWriter out) {
        var unused = out.keepSorting();
        out.writeNumber(fields.size());
        fields.forEach((name, field) -> {
            out.writeText(name);
            out.writeText(field.toString());
            field.write(object, out, true);
        });
        out.end();
    }

    /** Takes over a state. */
    public void restore(StateReader in) {
        long count = in.readNumber();
        for (long i = 0; i < count; i++) {
            String name = in.readText();
            String description = in.readText();
            StateField field = fields.get(name);
            if (field == null || !descriptions.contains(description)) {
                throw new IllegalArgumentException("the snapshot has '" + description + "', and "
                        + object.getClass().getSimpleName() + " has "
                        + (field == null ? "no such field" : "'" + field + "'"));
            }
            field.read(object, in);
        }
        in.end();
    }
}
