package io.synod.internal.state;

import io.synod.internal.state.format.ContainerForm;
import io.synod.internal.state.format.Evolution;
import io.synod.internal.state.format.Fingerprint;
import io.synod.internal.state.format.StateReader;
import io.synod.internal.state.format.StateWriter;
import io.synod.internal.state.format.StoredType;
import io.synod.internal.state.memory.IdentityTable;
import io.synod.internal.state.memory.Spool;
import io.synod.internal.state.reflect.Declarations;
import io.synod.internal.state.reflect.Instances;
import io.synod.internal.state.reflect.KotlinClasses;
import io.synod.internal.state.reflect.ResolvedType;
import java.lang.reflect.Field;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Writes and restores the fields of a replicated object, in this process's version or in another. Not thread-safe. */
public final class ObjectState {

    /** The fields of the object as one version stores them. */
    public static final class Fields {

        private final ObjectCodec codec;
        private final boolean lacksNestedParts;

        private Fields(ObjectCodec codec, boolean lacksNestedParts) {
            this.codec = codec;
            this.lacksNestedParts = lacksNestedParts;
        }

        /** Returns whether this process's code has added something to a record or class within the state. */
        public boolean lacksNestedParts() {
            return lacksNestedParts;
        }

        public StoredType stored() {
            return codec.stored();
        }
    }

    /**
     * What a field held when the object was new.
     *
     * @param links put back the values that the contents are read into, which know their comparators
     * @param changeable the changeable values that the field led to
     */
    private record Initial(List<ConstructedValues.Link> links, byte[] bytes, Set<Object> changeable) {}

    private final Object object;
    private final Map<String, StateField> fields = new LinkedHashMap<>();
    private final Fields own;
    private final FormerSnapshots former;

    /**
     * Holds the fields whose values the object's constructor has made, and that can be restored only into those values.
     */
    private final Set<Field> madeByConstructor = new HashSet<>();

    private final Map<StateField, Initial> initials = new LinkedHashMap<>();
    private final byte[] initialState;

    /** @throws IllegalArgumentException if a field cannot be stored and restored */
    public ObjectState(Object object, Declarations declared) {
        this.object = object;
        this.own = new Fields(new ObjectCodec(object.getClass()), false);
        this.former = new FormerSnapshots(object, fields);
        try {
            resolve(new StateCodecs(declared));
            own.codec.mayBeFixed();
            StateWriter out = StateWriter.forFirstSnapshot(madeByConstructor);
            own.codec.writeFixed(object, out);
            initialState = out.toByteArray();
            requireRestorable(own, new StateReader(initialState), out.referred(), fingerprint(own));
            fields.values().forEach(field -> initials.put(field, initialOf(field)));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("the state of " + object.getClass().getSimpleName()
                    + " cannot be stored: " + e.getMessage() + ". To leave a field out of the state, make it transient",
                    e);
        }
        String lost = KotlinClasses.changeablePropertyOf(object.getClass());
        if (lost != null) {
            throw new IllegalArgumentException(object.getClass().getName() + " is a Kotlin object, so its property "
                    + lost + " is static. Snapshots would lack it, and a restart would lose it. Make it a class");
        }
    }

    private void resolve(StateCodecs codecs) {
        StateCodecs ofFormat1 = codecs.inFormat1();
        var variables = ResolvedType.of(object.getClass(), Map.of()).variables();
        for (Field field : StateField.all(object.getClass())) {
            StateField known = StateField.of(field, variables, codecs);
            former.allow(known, StateField.of(field, variables, ofFormat1));
            // A constant is what the application made the object with.
            if (!known.isConstant()) {
                if (fields.put(known.name(), known) != null) {
                    throw new IllegalArgumentException("two fields are named " + known.name());
                }
                own.codec.add(known);
            }
        }
    }

    private Initial initialOf(StateField field) {
        StateWriter out = StateWriter.forInitialValues(madeByConstructor);
        // A field may lead back to the object, whose other fields are not meant.
        out.writeByte(StateWriter.PRESENT);
        out.remember(object, 0);
        Set<Object> changeable = IdentityTable.newSet();
        out.watch((codec, value) -> {
            if (codec.isChangeable(value)) {
                changeable.add(value);
            }
        });
        field.write(object, field.codec(), out, true);
        return new Initial(ConstructedValues.toFill(object, own.codec, field), out.toByteArray(), changeable);
    }

    /** Returns the fields as this process's code has them. */
    public Fields own() {
        return own;
    }

    /**
     * Returns the fields as another version has them.
     *
     * @throws IllegalArgumentException if a field has changed its type, or a new field holds a part of the older state
     */
    public Fields bind(StoredType stored, Evolution evolution) {
        int before = evolution.extendedTypes();
        ObjectCodec bound = own.codec.bind(stored, evolution, object.getClass().getSimpleName());
        bound.mayBeFixed();
        bound.additions().forEach(added -> requireApart(added, bound.additions()));
        return new Fields(bound, evolution.extendedTypes() - before > (bound.additions().isEmpty() ? 0 : 1));
    }

    /**
     * A new field gets its initial contents again after each command, which would wipe what it shares with the older
     * state.
     */
    private void requireApart(StateField added, List<StateField> additions) {
        Set<Object> held = Objects.requireNonNull(initials.get(added)).changeable;
        initials.forEach((field, initial) -> {
            if (!additions.contains(field) && !Collections.disjoint(held, initial.changeable)) {
                throw new IllegalArgumentException("the new field " + object.getClass().getSimpleName() + "."
                        + added.name() + " begins with an object that the field " + field.name()
                        + " holds too. Give the new field a value of its own, or "
                        + "let it begin with null and set it in a migration");
            }
        });
    }

    /**
     * Appends the state to a spool, without what a version lacks.
     *
     * @param isLenient whether constants and cases that the version lacks are written. Only this process can read them
     *     then
     * @return the positions that references lead to
     * @throws IllegalArgumentException if the state cannot be stored
     */
    public BitSet save(Fields version, boolean isLenient, Spool spool) {
        StateWriter out = StateWriter.forSnapshot(madeByConstructor, isLenient).into(spool);
        version.codec.writeFixed(object, out);
        out.flush();
        return out.referred();
    }

    /** Takes over a state. The fields that its version lacks get their initial values. */
    public void restore(Fields version, StateReader in) {
        reset();
        readInto(object, version, in.asSnapshot());
    }

    /** Puts the object back into the state that it had when it was new. */
    public void reset() {
        initials.values().forEach(initial -> initial.links.forEach(ConstructedValues.Link::set));
        readInto(object, own, new StateReader(initialState).asSnapshot());
    }

    private static void readInto(Object target, Fields version, StateReader in) {
        version.codec.read(in, target);
        in.end();
    }

    /** Gives the object's own fields that a version lacks their initial values again. */
    public void resetAdditions(Fields version) {
        for (StateField field : version.codec.additions()) {
            Initial initial = Objects.requireNonNull(initials.get(field));
            // A view may show the older state, which filling it would wipe.
            initial.links.forEach(link -> (ContainerForm.mayBeView(link.value()) ? link.emptied() : link).set());
            StateReader in = new StateReader(initial.bytes).asSnapshot();
            in.readByte();
            in.made(0, object);
            field.readInto(object, in);
            in.end();
        }
    }

    /** Returns a hash of the state that is the same at all copies that agree, whichever code they run. */
    public long fingerprint(Fields version) {
        return Fingerprint.ofState(version.codec, object);
    }

    /**
     * Reads a state into objects of their own, to see that it comes back as it was. Any thread may call it.
     *
     * @param referred what {@link #save} has returned
     * @param fingerprint that of the state that was saved
     * @throws IllegalArgumentException if it does not
     */
    public void requireRestorable(Fields version, StateReader in, BitSet referred, long fingerprint) {
        if (!Instances.canMakeBare(object.getClass())
                || in.remaining() > Spool.IN_HEAP_BYTES_MAX && comesBackInPieces(version, in, referred, fingerprint)) {
            return;
        }
        Object trial = version.codec.forTrial(object, referred.get(0));
        readInto(trial, version, in.asTrial(referred, null));
        if (Fingerprint.ofState(version.codec, trial) != fingerprint) {
            throw new IllegalArgumentException(
                    "the state does not come back as it was: a record's constructor or a codec changes"
                            + " what it is given, or an element of a set or a key of a "
                            + "map was changed while it was in that set or map");
        }
    }

    /**
     * Checks a state without having it in the heap a second time. A failure proves nothing, because the application's
     * code may have looked into a container that was drained.
     */
    private boolean comesBackInPieces(Fields version, StateReader in, BitSet referred, long fingerprint) {
        Object trial = version.codec.forTrial(object, referred.get(0));
        Fingerprint print = Fingerprint.draining(trial);
        try {
            readInto(trial, version, in.asTrial(referred, print));
            return print.ofRoot(version.codec) == fingerprint;
        } catch (RuntimeException e) {
            return false;
        }
    }

    /** Returns what reads and writes the snapshots of formats 1 and 2. */
    public FormerSnapshots former() {
        return former;
    }
}
