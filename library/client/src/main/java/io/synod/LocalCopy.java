package io.synod;

import io.synod.state.ObjectState;
import io.synod.state.StateCodecs;
import io.synod.state.StateReader;
import io.synod.state.StateWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One copy of a replicated object, without a cluster: commands go in as bytes, snapshots come out and go in. {@link Replicated} has one, and
 * {@code synod-testing} runs several against each other. Not for several threads, but for {@link #encode}, and {@link #query} beside others.
 */
public final class LocalCopy<T> {

    private final Class<T> type;
    private final T object;
    private final Map<Method, Operation> operations = new HashMap<>();
    private final Map<String, Operation> byName = new HashMap<>();
    private final @Nullable ObjectState state;

    /**
     * Makes a copy.
     *
     * @param type the interface, whose methods are commands and queries
     * @param object what runs them, in its first state
     * @throws IllegalArgumentException if a method is neither, or something has a type that cannot be stored
     */
    public LocalCopy(Class<T> type, T object) {
        if (!type.isInterface()) {
            throw new IllegalArgumentException(type.getName() + " is no interface");
        }
        this.type = type;
        this.object = object;
        StateCodecs codecs = new StateCodecs();
        for (Method method : type.getMethods()) {
            boolean isOperation = method.isAnnotationPresent(Command.class) || method.isAnnotationPresent(Query.class)
                    || Modifier.isAbstract(method.getModifiers());
            if (!isOperation || method.getDeclaringClass() == Snapshots.class) {
                continue;
            }
            Operation operation = Operation.of(method, codecs);
            operations.put(method, operation);
            if (byName.put(operation.name(), operation) != null) {
                throw new IllegalArgumentException(type.getSimpleName() + " has two commands named " + operation.name()
                        + "; @Command(\"...\") gives one another name");
            }
        }
        this.state = object instanceof Snapshots ? null : new ObjectState(object);
    }

    boolean has(Method method) {
        return operations.containsKey(method);
    }

    Operation operation(Method method) {
        Operation operation = operations.get(method);
        if (operation == null) {
            throw new UnsupportedOperationException(method.getName() + " is neither a command nor a query");
        }
        return operation;
    }

    /** What becomes of a call on a {@link #proxy}. */
    @FunctionalInterface
    interface CallHandler {
        @Nullable
        Object call(Method method, @Nullable Object[] arguments) throws Throwable;
    }

    /** Makes an object of the interface whose commands and queries go to a handler. */
    @SuppressWarnings("ReferenceEquality") // a proxy equals itself only
    T proxy(CallHandler handler) {
        InvocationHandler all = (self, method, arguments) -> {
            @Nullable Object[] given = arguments == null ? new Object[0] : arguments;
            if (method.getDeclaringClass() == Object.class) {
                return switch (method.getName()) {
                    case "equals" -> self == given[0];
                    case "hashCode" -> System.identityHashCode(self);
                    default -> "replicated " + type.getSimpleName();
                };
            }
            return has(method) ? handler.call(method, given) : InvocationHandler.invokeDefault(self, method, given);
        };
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, all));
    }

    /**
     * Returns the calls that code makes on the object that it is given, each as bytes. None is run: each returns zero, false or null.
     *
     * @throws IllegalArgumentException if an argument cannot be stored
     */
    public List<byte[]> record(Consumer<? super T> code) {
        List<byte[]> calls = new ArrayList<>();
        code.accept(proxy((method, arguments) -> {
            calls.add(encode(method, arguments));
            return Defaults.of(method.getReturnType());
        }));
        return calls;
    }

    /**
     * Returns a call as bytes, which the log keeps of a command.
     *
     * @throws IllegalArgumentException if an argument cannot be stored
     */
    byte[] encode(Method method, @Nullable Object... arguments) {
        Operation called = operation(method);
        StateWriter out = new StateWriter();
        out.writeText(called.name());
        out.writeNumber(called.signature());
        called.writeArguments(arguments, out);
        return out.toByteArray();
    }

    /** Whether a call is a command, and no query. */
    public boolean isCommand(byte[] call) {
        return called(new StateReader(call)).isCommand();
    }

    /** Returns a call as one would write it, for messages. */
    public String describe(byte[] call) {
        StateReader in = new StateReader(call);
        Operation called = called(in);
        return called.describe(called.readArguments(in));
    }

    /** Returns the outcome of a call in bytes that are the same for equal outcomes. */
    public byte[] canonical(byte[] call, Outcome outcome) {
        return called(new StateReader(call)).canonical(outcome);
    }

    /**
     * Runs a call.
     *
     * @throws IllegalStateException if this copy does not know the command, or cannot go on after it: it must not run another
     */
    public Outcome apply(byte[] call) {
        return apply(new StateReader(call));
    }

    Outcome apply(StateReader in) {
        Operation called = called(in);
        return called.run(object, called.readArguments(in));
    }

    private Operation called(StateReader in) {
        String name = in.readText();
        int signature = (int) in.readNumber();
        Operation called = byName.get(name);
        if (called == null) {
            throw new IllegalStateException("the log has the command '" + name + "', which " + type.getSimpleName()
                    + " does not have: this copy is older, or the method was renamed (@Command(\"" + name
                    + "\") keeps the name)");
        }
        if (!called.has(signature)) {
            throw new IllegalStateException("the log has the command '" + name
                    + "' with other parameters than this copy's " + called.signatureText());
        }
        return called;
    }

    /** Runs a query, without a detour by bytes. */
    Outcome query(Method method, @Nullable Object... arguments) {
        return operation(method).run(object, arguments);
    }

    /** Returns the whole state. */
    public byte[] save() {
        return save(new StateWriter());
    }

    /** Returns the whole state in bytes that are the same for equal states, unless the object writes its own snapshots. */
    public byte[] saveCanonical() {
        return save(StateWriter.canonical());
    }

    private byte[] save(StateWriter out) {
        if (object instanceof Snapshots own) {
            try (ByteArrayOutputStream bytes = new ByteArrayOutputStream()) {
                own.save(bytes);
                return bytes.toByteArray();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        if (state != null) {
            state.save(out);
        }
        return out.toByteArray();
    }

    /**
     * Takes over a state.
     *
     * @throws IllegalArgumentException if it is not one of this object
     */
    public void restore(byte[] snapshot) {
        restore(snapshot, new StateReader(snapshot));
    }

    /** The same, with the elements of unordered sets and maps in an order drawn from {@code order}, as another process may have them. */
    public void restore(byte[] snapshot, Random order) {
        restore(snapshot, StateReader.shuffling(snapshot, order));
    }

    private void restore(byte[] snapshot, StateReader in) {
        if (object instanceof Snapshots own) {
            try {
                own.restore(new ByteArrayInputStream(snapshot));
            } catch (IOException e) {
                throw new IllegalArgumentException("the snapshot cannot be read: " + e.getMessage(), e);
            }
        } else if (state != null) {
            state.restore(in);
        }
    }
}
