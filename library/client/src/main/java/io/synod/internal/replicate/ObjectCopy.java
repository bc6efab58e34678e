package io.synod.internal.replicate;

import io.synod.internal.state.ObjectState;
import io.synod.internal.state.StateReader;
import io.synod.internal.state.StateWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One copy of a replicated object, without a cluster. It runs commands that come as bytes, and it writes and restores snapshots. Only
 * {@link #encode} is thread-safe, and {@link #query} may run beside other queries.
 */
public final class ObjectCopy<T> {

    /** Writes and restores the snapshots of an object that does so itself. */
    public interface OwnSnapshots {

        void save(OutputStream out) throws IOException;

        void restore(InputStream in) throws IOException;
    }

    private final Class<T> type;
    private final T object;
    private final Map<Method, Operation> operations = new HashMap<>();
    private final Map<String, Operation> byName = new HashMap<>();
    private final @Nullable OwnSnapshots own;
    private final @Nullable ObjectState state;

    /**
     * Makes a copy.
     *
     * @param declared the commands and queries of the interface
     * @param own null if a snapshot holds the fields of the object
     * @throws IllegalArgumentException if two commands have one name, or a field cannot be stored
     */
    public ObjectCopy(Class<T> type, T object, List<Operation> declared, @Nullable OwnSnapshots own) {
        this.type = type;
        this.object = object;
        for (Operation operation : declared) {
            operations.put(operation.method(), operation);
            if (byName.put(operation.name(), operation) != null) {
                throw new IllegalArgumentException(type.getSimpleName() + " has two commands named " + operation.name()
                        + "; @Command(\"...\") gives one another name");
            }
        }
        this.own = own;
        this.state = own == null ? new ObjectState(object) : null;
    }

    private boolean has(Method method) {
        return operations.containsKey(method);
    }

    Operation operation(Method method) {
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
            return has(method) ? handler.call(method, given) : callDefault(self, method, given);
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
        return MethodHandles.privateLookupIn(declaring, MethodHandles.lookup()).unreflectSpecial(method, declaring)
                .asFixedArity().bindTo(self).invokeWithArguments(arguments);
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
     * Returns a call as bytes. The log keeps these bytes of a command.
     *
     * @throws IllegalArgumentException if an argument cannot be stored
     */
    public byte[] encode(Method method, @Nullable Object... arguments) {
        Operation called = operation(method);
        StateWriter out = new StateWriter();
        out.writeText(called.name());
        out.writeNumber(called.signature());
        called.writeArguments(arguments, out);
        return out.toByteArray();
    }

    /** Returns whether a call is a command rather than a query. */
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
    public byte[] canonical(byte[] call, CallResult outcome) {
        return called(new StateReader(call)).canonical(outcome);
    }

    /**
     * Runs a call.
     *
     * @throws IllegalStateException if this copy does not know the command, or cannot go on after it
     */
    public CallResult apply(StateReader in) {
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

    /** Runs a query without encoding its arguments. */
    public CallResult query(Method method, @Nullable Object... arguments) {
        return operation(method).run(object, arguments);
    }

    /** Returns the whole state. */
    public byte[] save(StateWriter out) {
        if (own != null) {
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
     * @param order draws the order of the elements of unordered sets and maps; null for the stored order
     * @throws IllegalArgumentException if the state is not one of this object
     */
    public void restore(byte[] snapshot, @Nullable Random order) {
        if (own != null) {
            try {
                own.restore(new ByteArrayInputStream(snapshot));
            } catch (IOException e) {
                throw new IllegalArgumentException("the snapshot cannot be read: " + e.getMessage(), e);
            }
        } else if (state != null) {
            state.restore(order == null ? new StateReader(snapshot) : StateReader.shuffling(snapshot, order));
        }
    }
}
