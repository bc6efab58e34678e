package io.synod.internal.replicate.object;

import io.synod.internal.Failure;
import io.synod.internal.state.DeepCopier;
import io.synod.internal.state.ObjectState;
import io.synod.internal.state.format.Evolution;
import io.synod.internal.state.format.NotStoredException;
import io.synod.internal.state.format.StateReader;
import io.synod.internal.state.format.StateWriter;
import io.synod.internal.state.format.StoredType;
import io.synod.internal.state.memory.Spool;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Array;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The application's object, with all that reflection does to it: it records and runs calls, and reads and writes them
 * and the state in any version that fits. What changes the object is not thread-safe; everything else is.
 */
public final class ObjectCopy<T> {

    private final Class<T> type;
    private final T object;
    private final ObjectDeclaration declared;
    private final Map<Method, Operation> operations = new HashMap<>();
    private final Map<String, Operation> byName = new TreeMap<>();
    private final @Nullable ObjectState state;
    private final BoundVersion own;
    private final DeepCopier copier;

    /** What an object that writes its own snapshots wrote when it was new. */
    private byte @Nullable [] initialState;

    /** @throws IllegalArgumentException if two commands have one name, or a field cannot be stored */
    public ObjectCopy(Class<T> type, T object, ObjectDeclaration declared) {
        this.type = type;
        this.object = object;
        this.declared = declared;
        for (Operation operation : declared.operations()) {
            operations.put(operation.method(), operation);
            if (operation.name().equals(ObjectMachine.RESERVED)) {
                throw new IllegalArgumentException("no command may be named " + ObjectMachine.RESERVED);
            }
            if (byName.put(operation.name(), operation) != null) {
                throw new IllegalArgumentException(type.getSimpleName() + " has two commands named " + operation.name()
                        + "; @Command(\"...\") gives one another name");
            }
        }
        this.state = declared.snapshots() == null ? new ObjectState(object, declared.types()) : null;
        this.copier = new DeepCopier(declared.types());
        Schema schema = new Schema(declared.version(), state == null ? null : state.own().stored(),
                byName.values().stream().filter(Operation::isCommand).map(Operation::stored).toList());
        this.own = new BoundVersion(schema, new HashMap<>(byName), state == null ? null : state.own(), List.of(),
                List.of());
    }

    Class<T> type() {
        return type;
    }

    /** Returns the schema of this process's code. */
    public Schema schema() {
        return own.schema();
    }

    BoundVersion own() {
        return own;
    }

    public boolean activatesItself() {
        return declared.activatesItself();
    }

    /** Returns whether snapshots hold the object's fields, and not what the object writes itself. */
    public boolean storesFields() {
        return state != null;
    }

    DeepCopier detachment() {
        return copier;
    }

    /**
     * Matches this process's code with a version.
     *
     * @throws IllegalArgumentException if something has changed its type
     */
    BoundVersion bind(Schema schema) {
        if ((schema.fields() == null) != (state == null)) {
            throw new IllegalArgumentException(state == null
                    ? "the object's snapshots hold its fields, and this process's class implements Snapshots"
                    : "the object writes its own snapshots, and this process's class does not implement Snapshots");
        }
        Evolution evolution = new Evolution();
        Map<String, Operation> commands = new HashMap<>();
        for (Schema.Command stored : schema.commands()) {
            Operation operation = byName.get(stored.name());
            if (operation == null) {
                evolution.removed("the command " + stored.name());
            } else {
                commands.put(stored.name(), operation.bind(stored, evolution));
            }
        }
        schema().commands().stream().filter(command -> !commands.containsKey(command.name()))
                .forEach(command -> evolution.added("the command " + command.name()));
        StoredType fields = schema.fields();
        ObjectState.Fields bound = state == null || fields == null ? null : state.bind(fields, evolution);
        return new BoundVersion(schema, commands, bound, evolution.additions(), evolution.removals());
    }

    public Operation operation(Method method) {
        Operation operation = operations.get(method);
        if (operation == null) {
            throw new UnsupportedOperationException(method.getName() + " is neither a command nor a query");
        }
        return operation;
    }

    /** Handles the calls on a {@link #proxy}. */
    @FunctionalInterface
    public interface CallHandler {
        @Nullable
        Object call(Method method, @Nullable Object[] arguments) throws Throwable;
    }

    /** Makes an object of the interface whose commands and queries go to a handler. */
    @SuppressWarnings("ReferenceEquality") // a proxy equals itself only
    public T proxy(CallHandler handler) {
        InvocationHandler all = (self, method, arguments) -> {
            @Nullable Object[] given = arguments == null ? new Object[0] : arguments;
            if (method.getDeclaringClass() == Object.class) {
                return switch (method.getName()) {
                    case "equals" -> self == given[0];
                    case "hashCode" -> System.identityHashCode(self);
                    default -> "replicated " + type.getSimpleName();
                };
            }
            return operations.containsKey(method) ? handler.call(method, given) : callDefault(self, method, given);
        };
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, all));
    }

    /** The JDK's own way to call a default method works only where this library can see the interface. */
    private static @Nullable Object callDefault(Object self, Method method, @Nullable Object[] arguments)
            throws Throwable {
        if (method.canAccess(self)) {
            return InvocationHandler.invokeDefault(self, method, arguments);
        }
        Class<?> declaring = method.getDeclaringClass();
        // On the module path a private lookup needs this library to read the application's module.
        ObjectCopy.class.getModule().addReads(declaring.getModule());
        return MethodHandles.privateLookupIn(declaring, MethodHandles.lookup()).unreflectSpecial(method, declaring)
                .asFixedArity().bindTo(self).invokeWithArguments(arguments);
    }

    /**
     * Returns the calls that code makes on the object that it is given. None is run: each returns zero, false or null.
     */
    public List<Invocation> record(Consumer<? super T> code) {
        List<Invocation> calls = new ArrayList<>();
        code.accept(proxy((method, arguments) -> {
            calls.add(new Invocation(operation(method), arguments));
            return defaultOf(method.getReturnType());
        }));
        return calls;
    }

    /** Gives the result of a method that was recorded instead of run: zero, false or null. */
    private static @Nullable Object defaultOf(Class<?> result) {
        return result.isPrimitive() && result != void.class ? Array.get(Array.newInstance(result, 1), 0) : null;
    }

    /**
     * Returns the one command that code calls.
     *
     * @param taker what takes the command, for the message
     * @throws IllegalArgumentException if the code calls anything else
     */
    public Invocation recordCommand(Consumer<? super T> code, String taker) {
        List<Invocation> recorded = record(code);
        if (recorded.size() != 1 || !recorded.getFirst().isCommand()) {
            throw new IllegalArgumentException(taker + " takes one call of a command, not " + recorded);
        }
        return recorded.getFirst();
    }

    /**
     * Returns a call as bytes, in the version of this process's code.
     *
     * @throws IllegalArgumentException if an argument cannot be stored
     */
    public byte[] encode(Invocation call) {
        return encode(own, call);
    }

    /**
     * Returns a call as bytes, in a version.
     *
     * @throws Failure.NotActive if that version lacks the command, or something in its arguments
     */
    byte[] encode(BoundVersion version, Invocation call) {
        String name = call.operation().name();
        Operation called = version.commands().get(name);
        if (called == null) {
            throw notActive(version, "the command " + name);
        }
        StateWriter out = new StateWriter();
        out.writeText(name);
        out.writeNumber(called.signature());
        try {
            called.writeArguments(call.arguments(), out);
        } catch (NotStoredException e) {
            throw notActive(version, String.valueOf(e.getMessage()));
        }
        byte[] bytes = out.toByteArray();
        if (!version.additions().isEmpty() && !arrivesWhole(version, bytes, call)) {
            throw notActive(version, "everything that the arguments of " + name + " hold (the new parts are "
                    + String.join(", ", version.additions()) + ")");
        }
        return bytes;
    }

    private boolean arrivesWhole(BoundVersion version, byte[] bytes, Invocation call) {
        try {
            Operation whole = Objects.requireNonNull(byName.get(call.operation().name()));
            return whole.areEqual(call.arguments(), read(version, new StateReader(bytes)).arguments());
        } catch (IllegalArgumentException e) {
            // A record's constructor refuses a new component that is left out.
            return false;
        }
    }

    private static Failure notActive(BoundVersion version, String lacking) {
        return new Failure.NotActive("this process's version of the object is not active yet, and the active version "
                + version.schema().number()
                + " does not have " + lacking + "; the command has not run");
    }

    /**
     * Reads a call that is written in the version of this process's code.
     *
     * @throws IllegalStateException if the code does not know it
     */
    public Invocation decode(byte[] call) {
        return read(own, new StateReader(call));
    }

    Invocation read(BoundVersion version, StateReader in) {
        return read(version, in.readText(), in);
    }

    /** Reads what follows the name of a call. */
    Invocation read(BoundVersion version, String name, StateReader in) {
        int signature = (int) in.readNumber();
        Operation called = version.commands().get(name);
        if (called == null) {
            throw new IllegalStateException("the log has the command '" + name + "', which " + type.getSimpleName()
                    + " does not have: this copy is older, or the method was renamed (@Command(\"" + name
                    + "\") keeps the name)");
        }
        if (!called.has(signature)) {
            throw new IllegalStateException("the log has the command '" + name
                    + "' with parameters that differ from those of this copy's " + called.signatureText());
        }
        return new Invocation(called, called.readArguments(in));
    }

    /** Returns the outcome of a call in bytes that are the same for equal outcomes. */
    public byte[] canonical(Invocation call, CallResult outcome) {
        return call.operation().canonical(outcome);
    }

    CallResult run(Invocation call) {
        return call.operation().run(object, call.arguments());
    }

    /** Returns a result that holds nothing of the state. */
    CallResult detach(Operation operation, CallResult result) {
        Exception failure = result.failure();
        if (failure != null) {
            copier.detach(failure);
            return result;
        }
        try {
            return new CallResult(operation.copyResult(result.value()), null);
        } catch (RuntimeException e) {
            return new CallResult(null,
                    new IllegalArgumentException(operation.method().getName()
                            + " has run, but its result cannot be copied: "
                            + (e instanceof IllegalArgumentException ? e.getMessage() : e), e));
        }
    }

    public boolean hasMigration() {
        return declared.migration() != null;
    }

    /** Returns what a version stores, and this process's code does not. */
    List<String> lackedStateOf(Schema schema) {
        Evolution evolution = new Evolution();
        StoredType fields = schema.fields();
        if (state != null && fields != null) {
            var unused = state.bind(fields, evolution);
        }
        return evolution.removals();
    }

    /** @throws IllegalStateException if the migration fails */
    void migrate(int from, int to) {
        ObjectDeclaration.Migration migration = declared.migration();
        try {
            if (migration != null && from < to) {
                migration.migrate(from, to);
            }
        } catch (RuntimeException | AssertionError | StackOverflowError e) {
            throw new IllegalStateException("the migration from version " + from + " to " + to + " failed: " + e, e);
        }
    }

    /** Gives the object's own fields that a version lacks their initial values again. */
    void resetAdditions(BoundVersion version) {
        ObjectState.Fields fields = version.fields();
        if (state != null && fields != null && !version.additions().isEmpty()) {
            state.resetAdditions(fields);
        }
    }

    /** Replaces the objects within the state. All that a version lacks, at any depth, gets its initial value. */
    void saveAndRestore(BoundVersion version, Supplier<Spool> spools) {
        if (state == null) {
            return;
        }
        try (Spool spool = spools.get()) {
            var unused = save(version, true, spool);
            restore(version, StateReader.of(spool, 0, spool.size()));
        }
    }

    long fingerprint(BoundVersion version) {
        ObjectState.Fields fields = version.fields();
        return state == null || fields == null ? 0 : state.fingerprint(fields);
    }

    void requireRestorable(BoundVersion version, StateReader in, BitSet referred, long fingerprint) {
        ObjectState.Fields fields = version.fields();
        if (state != null && fields != null) {
            state.requireRestorable(fields, in, referred, fingerprint);
        }
    }

    /** Appends the state to a spool, and returns the positions that references lead to. */
    BitSet save(BoundVersion version, boolean isLenient, Spool spool) {
        if (state != null) {
            return state.save(Objects.requireNonNull(version.fields()), isLenient, spool);
        }
        saveByItself(spool.appending());
        return new BitSet();
    }

    byte[] saveCanonical() {
        return state == null ? saveByItself() : state.former().saveCanonical();
    }

    private byte[] saveByItself() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        saveByItself(bytes);
        return bytes.toByteArray();
    }

    private void saveByItself(OutputStream target) {
        try (OutputStream out = new BufferedOutputStream(target)) {
            Objects.requireNonNull(declared.snapshots()).save(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Takes over the state that the remaining bytes hold. */
    void restore(BoundVersion version, StateReader in) {
        if (state == null) {
            restoreByItself(in.rest());
        } else {
            state.restore(Objects.requireNonNull(version.fields()), in);
        }
    }

    void restoreFormer(StateReader in) {
        if (state == null) {
            restoreByItself(in.rest());
        } else {
            state.reset();
            state.former().restore(in);
        }
    }

    private void restoreByItself(InputStream snapshot) {
        try {
            Objects.requireNonNull(declared.snapshots()).restore(snapshot);
        } catch (IOException e) {
            throw new IllegalArgumentException("the snapshot cannot be read: " + e.getMessage(), e);
        }
    }

    /**
     * Remembers the state of a new object, to which {@link #reset} returns.
     *
     * @throws IllegalArgumentException if the object cannot restore that state. Otherwise only a later process would
     *     find that out, when the log may have dropped the commands
     */
    void keepInitialState() {
        if (state == null && initialState == null) {
            initialState = saveByItself();
            try {
                reset();
            } catch (RuntimeException e) {
                throw new IllegalArgumentException(object.getClass().getName() + " cannot restore the snapshot that"
                        + " it saves when it is new; make its method restore read what save writes: " + e, e);
            }
        }
    }

    void reset() {
        if (state == null) {
            restoreByItself(new ByteArrayInputStream(Objects.requireNonNull(initialState)));
        } else {
            state.reset();
        }
    }
}
