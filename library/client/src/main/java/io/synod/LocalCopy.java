package io.synod;

import io.synod.internal.replicate.CallResult;
import io.synod.internal.replicate.ObjectCopy;
import io.synod.internal.replicate.Operation;
import io.synod.internal.state.StateCodecs;
import io.synod.internal.state.StateReader;
import io.synod.internal.state.StateWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

/**
 * One copy of a replicated object, without a cluster: commands go in as bytes, and snapshots come out and go in. {@link Replicated} has one
 * copy, and {@code synod-testing} runs several against each other. Not thread-safe.
 */
public final class LocalCopy<T> {

    private record OwnSnapshots(Snapshots object) implements ObjectCopy.OwnSnapshots {

        @Override
        public void save(OutputStream out) throws IOException {
            object.save(out);
        }

        @Override
        public void restore(InputStream in) throws IOException {
            object.restore(in);
        }
    }

    private final ObjectCopy<T> copy;

    /**
     * Makes a copy.
     *
     * @param type the interface, whose methods are commands and queries
     * @param object the object that runs them, in its first state
     * @throws IllegalArgumentException if a method is neither, or something has a type that cannot be stored
     */
    public LocalCopy(Class<T> type, T object) {
        this.copy = copyOf(type, object);
    }

    /** Reads what the application has declared with {@link Command}, {@link Query} and {@link Snapshots}. */
    static <T> ObjectCopy<T> copyOf(Class<T> type, T object) {
        if (!type.isInterface()) {
            throw new IllegalArgumentException(type.getName() + " is no interface");
        }
        StateCodecs codecs = StateCodecs.forMethodsOf(type);
        List<Operation> operations = new ArrayList<>();
        for (Method method : type.getMethods()) {
            Command command = method.getAnnotation(Command.class);
            boolean isQuery = method.isAnnotationPresent(Query.class);
            boolean isOperation = command != null || isQuery || Modifier.isAbstract(method.getModifiers());
            // The compiler copies the annotations to a bridge, which only calls the method that was declared again.
            if (!isOperation || method.isBridge() || isOfObject(method)
                    || method.getDeclaringClass() == Snapshots.class) {
                continue;
            }
            if ((command != null) == isQuery) {
                throw new IllegalArgumentException(method.getDeclaringClass().getSimpleName() + "." + method.getName()
                        + " must have one of @Command and @Query");
            }
            operations.add(command == null ? Operation.query(method, codecs)
                    : Operation.command(method, command.value().isEmpty() ? method.getName() : command.value(),
                            codecs));
        }
        return new ObjectCopy<>(type, object, operations,
                object instanceof Snapshots own ? new OwnSnapshots(own) : null);
    }

    /** A proxy answers these methods by itself, also where an interface declares them again. */
    private static boolean isOfObject(Method method) {
        return Arrays.stream(Object.class.getMethods()).anyMatch(own -> own.getName().equals(method.getName())
                && Arrays.equals(own.getParameterTypes(), method.getParameterTypes()))
                && !method.isAnnotationPresent(Command.class) && !method.isAnnotationPresent(Query.class);
    }

    /**
     * Returns the calls that code makes on the object that it is given, each as bytes. No call is run: each returns zero, false or null.
     *
     * @throws IllegalArgumentException if an argument cannot be stored
     */
    public List<byte[]> record(Consumer<? super T> code) {
        return copy.record(code);
    }

    /** Returns whether a call is a command rather than a query. */
    public boolean isCommand(byte[] call) {
        return copy.isCommand(call);
    }

    /** Returns a call as one would write it, for messages. */
    public String describe(byte[] call) {
        return copy.describe(call);
    }

    /** Returns the outcome of a call in bytes that are the same for equal outcomes. */
    public byte[] canonical(byte[] call, Outcome outcome) {
        return copy.canonical(call, new CallResult(outcome.value(), outcome.failure()));
    }

    /**
     * Runs a call.
     *
     * @throws IllegalStateException if this copy does not know the command, or cannot go on after it. The copy must not run another call then
     */
    public Outcome apply(byte[] call) {
        CallResult result = copy.apply(new StateReader(call));
        return new Outcome(result.value(), result.failure());
    }

    /** Returns the whole state. */
    public byte[] save() {
        return copy.save(new StateWriter());
    }

    /** Returns the whole state in bytes that are the same for equal states, unless the object writes its own snapshots. */
    public byte[] saveCanonical() {
        return copy.save(StateWriter.canonical());
    }

    /**
     * Takes over a state.
     *
     * @throws IllegalArgumentException if the state is not one of this object
     */
    public void restore(byte[] snapshot) {
        copy.restore(snapshot, null);
    }

    /** Takes over a state, with the elements of unordered sets and maps in an order drawn from {@code order}, as another process may have them. */
    public void restore(byte[] snapshot, Random order) {
        copy.restore(snapshot, order);
    }
}
