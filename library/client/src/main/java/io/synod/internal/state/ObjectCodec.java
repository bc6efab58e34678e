package io.synod.internal.state;

import io.synod.internal.state.codec.ContainerCodec;
import io.synod.internal.state.codec.CustomCodec;
import io.synod.internal.state.format.ContainerForm;
import io.synod.internal.state.format.Evolution;
import io.synod.internal.state.format.Fingerprint;
import io.synod.internal.state.format.ScalarCodec;
import io.synod.internal.state.format.SharedCodec;
import io.synod.internal.state.format.SkippedCodec;
import io.synod.internal.state.format.StateCodec;
import io.synod.internal.state.format.StateReader;
import io.synod.internal.state.format.StateWriter;
import io.synod.internal.state.format.StoredType;
import io.synod.internal.state.reflect.Instances;
import io.synod.internal.state.reflect.KotlinClasses;
import io.synod.internal.state.reflect.ResolvedType;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes and reads objects of the application's own classes by their fields. */
final class ObjectCodec extends SharedCodec implements Fingerprint.FieldHasher {

    /** This word stands before each constant in a description. */
    static final String FINAL = "final ";

    /** A stored field; its field in this process is null if the class lacks it, and otherwise has an index. */
    private record Slot(StoredType.Part part, @Nullable StateField field, int index, StateCodec codec) {}

    /**
     * The slots in the order in which they are written. Constants are the final fields of immutable types, which format
     * 1 leaves out.
     */
    private record Order(List<Slot> constants, List<Slot> others) {}

    private final Class<?> type;
    private final List<StateField> fields;
    private final List<Slot> slots = new ArrayList<>();

    /** Holds the fields that the stored version lacks. */
    private final List<StateField> additions = new ArrayList<>();

    private final AtomicReferenceArray<@Nullable Order> orders = new AtomicReferenceArray<>(2);
    private volatile @Nullable Set<Object> shared;
    private volatile @Nullable Boolean leaf;
    private volatile @Nullable StoringConstructor storingConstructor;
    private volatile boolean isConstructorKnown;

    /** The one instance of a Kotlin object; null for another class, and once the instance is found to have a state. */
    private volatile @Nullable Object singleton;

    private volatile boolean isSingletonChecked;

    private boolean asked;

    /** The fields are added by {@link #resolve}, since an object may hold others of its own type. */
    ObjectCodec(Class<?> type) {
        this(type, new StoredType(StoredType.Kind.OBJECT, type.getSimpleName()), new ArrayList<>());
    }

    private ObjectCodec(Class<?> type, StoredType stored, List<StateField> fields) {
        super(stored);
        this.type = type;
        this.fields = fields;
    }

    void resolve(ResolvedType resolved, StateCodecs known) {
        if (Instances.hasLogger(type) && !Instances.hasPlainConstructor(type)) {
            throw new IllegalArgumentException("a " + type.getName()
                    + " has a logger, so it needs a constructor without arguments; or make the logger static");
        }
        for (Field field : StateField.all(type)) {
            StateField found = StateField.of(field, resolved.variables(), known);
            if (!found.isConstant() || !known.isOfFormat1()) {
                add(found);
            }
            stored().setLayout(
                    ResolvedType.of(field.getGenericType(), resolved.variables()).addTo(stored().layout(),
                            field.getName()));
        }
        // An object that inherits a variable has a state, and is stored like any other object.
        singleton = fields.stream().allMatch(StateField::isFinal) ? KotlinClasses.singletonOf(type) : null;
    }

    /** Returns the instance of a Kotlin object without a state, or null. All codecs must have been resolved. */
    private @Nullable Object singleton() {
        if (!isSingletonChecked) {
            Object instance = singleton;
            if (instance != null && holdsChangeable(instance)) {
                singleton = null;
            }
            isSingletonChecked = true;
        }
        return singleton;
    }

    private boolean holdsChangeable(Object instance) {
        AtomicBoolean found = new AtomicBoolean();
        StateWriter out = StateWriter.forCopy();
        // Kotlin's listOf returns a list of Arrays.asList. Nothing is known of a type with the application's codec.
        out.watch((codec, value) -> {
            if (codec instanceof ObjectCodec object ? !object.fields.stream().allMatch(StateField::isFinal)
                    : codec instanceof CustomCodec
                            || codec.isChangeable(value) && value.getClass() != ContainerForm.FIXED_SIZE) {
                found.set(true);
            }
        });
        try {
            write(instance, out);
        } catch (ConcurrentModificationException e) {
            return true;
        }
        return found.get();
    }

    /** Adds a field. One that hides a field of a superclass keeps the name, and the hidden one gets a mark. */
    void add(StateField field) {
        long hiding = fields.stream().filter(other -> other.name().equals(field.name())).count();
        stored().add(field.name() + "'".repeat((int) hiding), field.codec().stored(), field.isConstant());
        fields.add(field);
        slots.add(new Slot(stored().parts().getLast(), field, fields.size() - 1, field.codec()));
    }

    /** Returns the fields that this process's class has. */
    List<StateField> fields() {
        return fields;
    }

    /**
     * Returns the changeable values that the constructor without arguments gives to all objects, such as static
     * defaults. The first call also marks the fields that are aliases.
     */
    Set<Object> shared() {
        Set<Object> known = shared;
        if (known == null) {
            ConstructedValues.markAliases(type, fields);
            known = ConstructedValues.sharedBy(type, fields);
            shared = known;
        }
        return known;
    }

    /** Returns the fields that the stored version lacks. */
    List<StateField> additions() {
        return additions;
    }

    private Order order(boolean isGraph) {
        Order order = orders.get(isGraph ? 1 : 0);
        if (order == null) {
            order = new Order(slots.stream().filter(slot -> slot.part.isConstant(isGraph)).toList(),
                    slots.stream().filter(slot -> !slot.part.isConstant(isGraph)).toList());
            orders.set(isGraph ? 1 : 0, order);
        }
        return order;
    }

    @Override
    public void writeNew(Object value, StateWriter out) {
        writeFields(value, out, false);
    }

    /** Writes an object that each process makes itself and never replaces. Its constants are no part of the state. */
    void writeFixed(@Nullable Object value, StateWriter out) {
        if (value == null) {
            out.writeByte(0);
        } else if (!out.writeReference(value)) {
            out.met(this, value);
            writeFields(value, out, true);
        }
    }

    private void writeFields(Object value, StateWriter out, boolean isFixed) {
        out.writeHead(stored().layout(), !isFixed);
        if (value.getClass() != type) {
            throw new IllegalArgumentException("a " + value.getClass().getName() + " stands where a " + type.getName()
                    + " is declared; to store subclasses, declare a sealed type, or else use a record");
        }
        Order order = order(out.isGraph());
        out.deeperInObject(() -> {
            if (!isFixed) {
                order.constants.forEach(slot -> write(slot, value, out, false));
            }
            order.others.forEach(slot -> write(slot, value, out, isFixed));
        });
    }

    private static void write(Slot slot, Object owner, StateWriter out, boolean isOwnerFixed) {
        if (slot.field == null) {
            slot.codec.write(null, out);
        } else {
            slot.field.write(owner, slot.codec, out, isOwnerFixed);
        }
    }

    @Override
    public @Nullable String whyNeedsConstructor(Object value) {
        return Instances.canMake(type) ? null
                : "a " + type.getName() + " has transient fields, so it needs a constructor without arguments";
    }

    @Override
    public boolean isChangeable(Object value) {
        return fields.stream().anyMatch(field -> !field.isConstant());
    }

    @Override
    public boolean hasUnstoredParts(Object value) {
        return Instances.hasTransientField(type);
    }

    @Override
    public Object readNew(StateReader in, @Nullable Object existing) {
        int at = in.position();
        boolean withConstants = (in.readHead(stored().layout()) & StateWriter.WITH_FINALS) != 0;
        Order order = order(in.references() != null);
        Object fitting =
                existing != null && (existing.getClass() == type || existing instanceof TrialFields) ? existing : null;
        Object instance = singleton();
        if (instance != null && (withConstants || fitting == null && !in.isTrial())) {
            return readSingleton(instance, withConstants ? order.constants : List.of(), order.others, at, in);
        }
        if (!withConstants) {
            return readWithoutConstants(order.others, fitting, at, in);
        }
        @Nullable Object[] constants = new Object[order.constants.size()];
        boolean same = fitting != null;
        for (int i = 0; i < constants.length; i++) {
            Slot slot = order.constants.get(i);
            constants[i] = slot.codec.read(in, null);
            same &= slot.field == null || fitting != null && Objects.equals(constants[i], slot.field.get(fitting));
        }
        in.spare(shared());
        // The constants of an existing object are not changed, because that object may be shared.
        if (same && fitting != null) {
            return readOthers(fitting, order.others, at, in, false);
        }
        StoringConstructor constructor = storingConstructor();
        return constructor == null ? readOthers(makeWith(order.constants, constants, in), order.others, at, in, false)
                : readForConstructor(constructor, order, constants, at, in);
    }

    /** The stored fields are dropped. They are final, and belong to the whole process as static fields do. */
    private static Object readSingleton(Object instance, List<Slot> constants, List<Slot> others, int at,
            StateReader in) {
        in.made(at, instance);
        in.deeper(() -> {
            constants.forEach(slot -> slot.codec.read(in, null));
            others.forEach(slot -> slot.codec.read(in, null));
        });
        return instance;
    }

    /** Reads an object that each process makes itself, or one of format 1. */
    private Object readWithoutConstants(List<Slot> others, @Nullable Object fitting, int at, StateReader in) {
        Object value;
        if (fitting instanceof TrialFields trialFields) {
            value = Objects.requireNonNull(in.references()).mayBeReferred(at) ? forTrial(trialFields.model(), true)
                    : trialFields;
        } else if (fitting != null) {
            value = fitting;
        } else if (in.isTrial()) {
            value = Instances.makeBare(type);
        } else {
            value = Instances.make(type);
            in.spare(shared());
        }
        Fingerprint print = in.draining();
        if (print != null && !print.isRoot(value)) {
            print.visitAtEnd(value, () -> hashFields(value, print, true));
        }
        return readOthers(value, others, at, in, true);
    }

    private static Object readOthers(Object value, List<Slot> others, int at, StateReader in, boolean isFixed) {
        in.made(at, value);
        in.deeper(() -> {
            for (Slot slot : others) {
                if (slot.field == null) {
                    slot.codec.read(in, null);
                } else {
                    int position = StateField.positionOfNext(in);
                    slot.field.restore(value, slot.codec.read(in, toFill(slot.field, value, in, isFixed)), position, in,
                            isFixed);
                }
            }
        });
        return value;
    }

    private @Nullable StoringConstructor storingConstructor() {
        if (!isConstructorKnown) {
            storingConstructor = StoringConstructor.of(type, fields).orElse(null);
            isConstructorKnown = true;
        }
        return storingConstructor;
    }

    private Object readForConstructor(StoringConstructor constructor, Order order, @Nullable Object[] constants, int at,
            StateReader in) {
        // A command does not say which class a container had, so it gets the one of the constructor without arguments.
        Object defaults = Instances.hasPlainConstructor(type) && !(additions.isEmpty() && order.others.isEmpty())
                ? Instances.make(type) : null;
        UnmadeObject unmade = new UnmadeObject(type, fields, constructor, defaults, in);
        for (int i = 0; i < constants.length; i++) {
            if (order.constants.get(i).field != null) {
                unmade.put(order.constants.get(i).index, constants[i], -1);
            }
        }
        for (StateField field : additions) {
            unmade.put(fields.indexOf(field), defaults == null ? field.codec().empty() : field.get(defaults), -1);
        }
        in.made(at, unmade);
        in.deeper(() -> {
            for (Slot slot : order.others) {
                int position = StateField.positionOfNext(in);
                Object value = slot.codec.read(in,
                        slot.field == null || defaults == null ? null : toFill(slot.field, defaults, in, false));
                if (slot.field != null) {
                    unmade.put(slot.index, value, position);
                }
            }
        });
        return unmade.made();
    }

    /**
     * Returns what a trial reads in place of an object that each process makes itself.
     *
     * @param isReferred whether the state refers to the object, so that the application's code may get to see it
     */
    Object forTrial(Object model, boolean isReferred) {
        return isReferred ? bareLike(model, new IdentityHashMap<>()) : new TrialFields(model);
    }

    /**
     * Returns an empty object for a trial, with the constants of an object that each process makes itself. The same
     * goes for the objects in its final fields. No snapshot has those constants, but they count in the fingerprint
     * wherever else such an object is held. Any thread may call it, since it reads only final fields.
     *
     * @param made holds the empty objects by their models
     */
    private Object bareLike(Object model, Map<Object, Object> made) {
        Object bare = Instances.makeBare(type);
        made.put(model, bare);
        for (Slot slot : slots) {
            Object held = slot.field != null && slot.field.isFinal() ? slot.field.get(model) : null;
            if (slot.field == null || held == null) {
                continue;
            }
            if (slot.part.isConstant(true)) {
                slot.field.set(bare, held);
            } else if (slot.codec instanceof ObjectCodec inner && !made.containsKey(held)) {
                slot.field.set(bare, inner.bareLike(held, made));
            }
        }
        return bare;
    }

    /** Returns what the next value may be read into; null if it is to be made afresh. */
    private static @Nullable Object toFill(StateField field, Object owner, StateReader in, boolean isOwnerFixed) {
        // Only the existing object has the constants of one that was stored without them.
        if (field.codec() instanceof ObjectCodec && (in.peek() & StateWriter.WITH_FINALS) == 0) {
            if (owner instanceof TrialFields trialFields) {
                Object model = field.isFinal() ? field.get(trialFields.model()) : null;
                return model == null ? null : new TrialFields(model);
            }
            return field.get(owner);
        }
        // Neither a trial nor a command notes what it has filled. A command still fills other values than scalars
        // twice, because a replay must agree with the commands that release 0.3.0 has stored.
        if (field.isAlias() && (in.isTrial() || in.references() == null && field.codec() instanceof ScalarCodec)) {
            return null;
        }
        // A trial runs beside the live state. It fills only what it could not replace, and what is certainly its own.
        Object held = in.isTrial() && (isOwnerFixed || !field.isFinal()) ? null : field.toFill(owner);
        return held == null || in.spares(held)
                || in.isTrial() && field.codec() instanceof ContainerCodec && !ContainerForm.isPlainAndEmpty(held)
                        ? null : held;
    }

    /** Makes an object, and sets its constants by reflection. */
    private Object makeWith(List<Slot> slotsOfConstants, @Nullable Object[] constants, StateReader in) {
        Object made =
                in.isTrial() && !Instances.canMake(type) ? Instances.makeBare(type) : Instances.makeToBeFilled(type);
        for (int i = 0; i < constants.length; i++) {
            StateField field = slotsOfConstants.get(i).field;
            if (field != null) {
                field.set(made, constants[i]);
            }
        }
        if (!additions.isEmpty() && !Instances.hasPlainConstructor(type)) {
            additions.forEach(field -> field.set(made, field.codec().empty()));
        }
        return made;
    }

    @Override
    public long hash(@Nullable Object value, Fingerprint print) {
        return hash(value, print, false);
    }

    private long hash(@Nullable Object value, Fingerprint print, boolean isFixed) {
        if (value == null || print.isRoot(value)) {
            return value == null ? 0 : 1;
        }
        if (isLeaf()) {
            // Such an object leads to no other, so it may be counted wherever it is met.
            long ofFields = hashFields(value, print, false);
            print.count(ofFields);
            return ofFields;
        }
        print.visitLater(value, () -> hashFields(value, print, isFixed));
        long hash = 1;
        for (Slot slot : slots) {
            if (slot.field != null && slot.part.requireType().isImmutable() && !(isFixed && slot.part.isFinal())) {
                hash = Fingerprint.next(hash, slot.codec.hash(slot.field.get(value), print));
            }
        }
        return hash;
    }

    /** Says that an object of this class may be one that each process makes itself, and so may its final fields be. */
    void mayBeFixed() {
        if (!Boolean.FALSE.equals(leaf)) {
            // Such an object is counted only in the way in which it is met first, so it must be remembered.
            leaf = false;
            for (Slot slot : slots) {
                if (slot.field != null && slot.field.isFinal() && slot.codec instanceof ObjectCodec held) {
                    held.mayBeFixed();
                }
            }
        }
    }

    private boolean isLeaf() {
        Boolean known = leaf;
        if (known == null) {
            known = slots.stream().allMatch(slot -> slot.field == null || slot.part.requireType().isImmutable());
            leaf = known;
        }
        return known;
    }

    /** Returns the hash of all fields that are part of the state. */
    @Override
    public long hashFields(Object value, Fingerprint print, boolean isFixed) {
        long hash = 1;
        for (Slot slot : slots) {
            if (slot.field != null && !(isFixed && slot.part.isConstant(true))) {
                Object held = slot.field.get(value);
                hash = Fingerprint.next(hash,
                        isFixed && slot.field.isFinal() && slot.codec instanceof ObjectCodec object
                                ? object.hash(held, print, true) : slot.codec.hash(held, print));
            }
        }
        return hash;
    }

    @Override
    public ObjectCodec bind(StoredType other, Evolution evolution, String where) {
        ObjectCodec bound = new ObjectCodec(type, other, fields);
        bound.singleton = singleton();
        bound.isSingletonChecked = true;
        evolution.begin(this, bound);
        List<List<String>> names = IntStream.range(0, fields.size())
                .mapToObj(at -> Stream
                        .concat(Stream.of(slots.get(at).part.name()), fields.get(at).formerNames().stream()).toList())
                .toList();
        int[] matches = evolution.match(type.getSimpleName(), names, other);
        bound.additions.addAll(fields);
        for (int at = 0; at < matches.length; at++) {
            StateField field = matches[at] < 0 ? null : fields.get(matches[at]);
            bound.additions.remove(field);
            bound.slots.add(new Slot(other.parts().get(at), field, matches[at], field == null
                    ? new SkippedCodec(other.part(at))
                    : evolution.bind(field.codec(), other.part(at), type.getSimpleName() + "." + field.name())));
        }
        evolution.countIfExtended(bound.additions);
        return bound;
    }

    @Override
    public synchronized String description() {
        if (asked) {
            return type.getSimpleName();
        }
        asked = true;
        try {
            return type.getSimpleName() + Stream.concat(
                    slots.stream().filter(slot -> slot.part.isFinal()).map(slot -> FINAL + describe(slot)),
                    slots.stream().filter(slot -> !slot.part.isFinal()).map(ObjectCodec::describe)).toList();
        } finally {
            asked = false;
        }
    }

    private static String describe(Slot slot) {
        return slot.codec + " " + (slot.field == null ? slot.part.name() : slot.field.name());
    }
}
