package io.synod;

import io.synod.internal.Failure;
import io.synod.internal.replicate.CallResult;
import io.synod.internal.replicate.Invocation;
import io.synod.internal.replicate.ObjectCopy;
import io.synod.internal.replicate.ObjectMachine;
import io.synod.internal.state.StateReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One copy of a replicated object, without a cluster: commands go in as bytes, and snapshots come out and go in. Its code's version is the
 * active one, its time stands at the beginning of 1970, so no timer fires, and nobody gets its events. Not thread-safe.
 */
public final class LocalCopy<T> {

    private static final long MILLIS = 1;

    private final ObjectCopy<T> copy;
    private final ObjectMachine<T> machine;

    /**
     * Makes a copy.
     *
     * @param type the interface, whose methods are commands and queries
     * @param object the object that runs them, in its first state
     * @throws IllegalArgumentException if a method is neither, or something has a type that cannot be stored
     */
    public LocalCopy(Class<T> type, T object) {
        this.copy = Annotations.copyOf(type, object);
        this.machine = new ObjectMachine<>(copy, ObjectMachine.Observer.NONE);
        machine.adopt();
    }

    /**
     * Returns the calls that code makes on the object that it is given, each as bytes. No call is run: each returns zero, false or null.
     *
     * @throws IllegalArgumentException if an argument cannot be stored
     */
    public List<byte[]> record(Consumer<? super T> code) {
        return copy.record(code).stream().map(copy::encode).collect(Collectors.toCollection(ArrayList::new));
    }

    /** Returns whether a call is a command rather than a query. */
    public boolean isCommand(byte[] call) {
        return copy.decode(call).isCommand();
    }

    /** Returns a call as one would write it, for messages. */
    public String describe(byte[] call) {
        return copy.decode(call).toString();
    }

    /** Returns the outcome of a call in bytes that are the same for equal outcomes. */
    public byte[] canonical(byte[] call, Outcome outcome) {
        return copy.canonical(copy.decode(call), new CallResult(outcome.value(), outcome.failure()));
    }

    /**
     * Runs a call.
     *
     * @throws IllegalStateException if this copy does not know the command, or cannot go on after it. The copy must not run another call then
     */
    public Outcome apply(byte[] call) {
        Invocation called = copy.decode(call);
        CallResult result =
                called.isCommand() ? machine.apply(new StateReader(call), MILLIS, true) : machine.query(called);
        if (result.failure() instanceof Failure.ErrorThrown error) {
            throw new IllegalStateException(error.getMessage(), error.getCause());
        }
        return new Outcome(result.value(), result.failure());
    }

    /**
     * Returns the whole state.
     *
     * @throws IllegalArgumentException if the state cannot be stored
     */
    public byte[] save() {
        return copy.storesFields() ? machine.save().bytes() : machine.saveCanonical();
    }

    /** Returns the whole state in bytes that are the same for equal states, unless the object writes its own snapshots. */
    public byte[] saveCanonical() {
        return machine.saveCanonical();
    }

    /**
     * Takes over a state, also one of an earlier version, whose migration then runs.
     *
     * @throws IllegalArgumentException if the state is not one of this object
     */
    public void restore(byte[] snapshot) {
        takeOver(snapshot, null);
    }

    /** Takes over a state, with the elements of unordered sets and maps in an order drawn from {@code order}, as another process may have them. */
    public void restore(byte[] snapshot, Random order) {
        takeOver(snapshot, order);
    }

    private void takeOver(byte[] snapshot, @Nullable Random order) {
        if (copy.storesFields() && ObjectMachine.isSnapshot(snapshot)) {
            machine.restore(snapshot, order);
        } else {
            machine.restoreFormer(snapshot, order);
            String why = copy.storesFields() ? machine.whyNotFirst() : null;
            if (why != null) {
                throw new IllegalArgumentException(why);
            }
        }
        machine.adopt();
    }
}
