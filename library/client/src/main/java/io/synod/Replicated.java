package io.synod;

import io.synod.internal.Failure;
import io.synod.internal.replicate.ReplicatedObject;
import io.synod.internal.replicate.ReplicatedObject.Sending;
import io.synod.internal.replicate.object.CallResult;
import io.synod.internal.replicate.object.ObjectCopy;
import java.lang.reflect.Method;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * This process's copy of a replicated object. Every process that replicates the object has a copy with the same state.
 * Commands go through the log and run at every copy in the same order, while queries run only at this copy.
 * {@link Synod#replicate} creates a {@code Replicated}.
 *
 * <p>This class is thread-safe. A command must not call the methods of this class.
 */
public final class Replicated<T> implements AutoCloseable {

    private final ReplicatedObject<T> object;
    private final Executor callbacks;
    private final T call;
    private final T read;
    private final T local;

    Replicated(ObjectCopy<T> copy, ReplicatedObject<T> object, Executor callbacks) {
        this.object = object;
        this.callbacks = callbacks;
        this.call = proxy(copy, object::call);
        this.read = proxy(copy, (method, arguments) -> object.query(method, arguments, true));
        this.local = proxy(copy, (method, arguments) -> object.query(method, arguments, false));
    }

    private static <T> T proxy(ObjectCopy<T> copy, BiFunction<Method, @Nullable Object[], CallResult> handler) {
        return copy.proxy((method, arguments) -> {
            try {
                return handler.apply(method, arguments).get();
            } catch (Failure e) {
                throw SynodException.of(e);
            }
        });
    }

    /**
     * Returns a proxy on which to call commands. A call blocks until the command has run at this copy, and then returns
     * the command's result or throws the command's exception. The proxy answers queries as {@link #read} does.
     *
     * <p>After a {@link RefusedException} or a {@link NotActiveException}, the command has not run and never will.
     * After an {@link UnknownOutcomeException}, the command may have run or may still run.
     */
    public T call() {
        return call;
    }

    /**
     * Returns a proxy for linearizable queries. Such a query sees the effect of every command that completed, in any
     * process, before the query began. Queries write nothing to the log, and all queries that wait at the same time
     * share one request to the acceptors.
     */
    public T read() {
        return read;
    }

    /**
     * Returns a proxy for queries that read the current state of this copy without asking the cluster. That state may
     * be behind the state of other copies.
     */
    public T local() {
        return local;
    }

    /**
     * Calls one command without waiting for its result: {@code accounts.async(a -> a.deposit("ann", 500))}. The
     * commands of one thread run in the order in which the thread called them.
     *
     * @param command a function that calls one command on the object that it is given, and returns the command's result
     * @return a future of the command's result or exception. Callbacks of the future run on a thread of this library,
     *     and should not block that thread
     */
    public <R> CompletableFuture<R> async(Function<T, R> command) {
        return async(command, Sending.AT_ONCE);
    }

    /**
     * Calls one command as {@link #async(Function)} does, but holds the command back briefly so that it can be sent
     * together with the next command. Use it for a command that the same thread usually follows with another, such as
     * the release of a lock. The command is held back for 10 to 20 ms at most, and commands keep their order.
     */
    public <R> CompletableFuture<R> asyncWithNext(Function<T, R> command) {
        return async(command, Sending.WITH_NEXT);
    }

    private <R> CompletableFuture<R> async(Function<T, R> command, Sending sending) {
        CompletableFuture<CallResult> called;
        try {
            called = object.async(recorder -> {
                var unused = command.apply(recorder);
            }, sending);
        } catch (Failure e) {
            throw SynodException.of(e);
        }
        CompletableFuture<R> result = new CompletableFuture<>();
        var unused = called.whenCompleteAsync((outcome, failure) -> {
            Throwable thrown = failure == null ? forApplication(outcome.failure()) : SynodException.of(failure);
            if (thrown == null) {
                result.complete(cast(outcome.value()));
            } else {
                result.completeExceptionally(thrown);
            }
        }, callbacks);
        return result;
    }

    private static @Nullable Exception forApplication(@Nullable Exception thrown) {
        return thrown instanceof Failure ? SynodException.of(thrown) : thrown;
    }

    @SuppressWarnings({"unchecked", "NullAway"}) // the command's result is of the type that the function returned
    private static <R> R cast(@Nullable Object value) {
        return (R) value;
    }

    /**
     * Adds a listener for {@linkplain CommandContext#emit events}. The listener gets the events of all future commands,
     * whichever process calls them. The listener does not get the events of commands that this copy only replays, for
     * example after a restart.
     *
     * <p>Listeners run one at a time, in the order of the log, on a thread of this library. They may call this
     * replicated object. Listeners can miss events, for example when they are 100,000 events behind. {@link
     * Synod#copyWarnings} then reports the missed events.
     *
     * @param type the class of the events that the listener gets; other events are left out
     */
    public <E> Registration listen(Class<E> type, Consumer<? super Event<E>> listener) {
        return object.listen(emitted -> {
            if (type.isInstance(emitted.event())) {
                listener.accept(new Event<>(Position.of(emitted.log(), emitted.instance(), emitted.index()),
                        Instant.ofEpochMilli(emitted.millis()), type.cast(emitted.event())));
            }
        })::run;
    }

    /**
     * Returns the number of the active {@link Version}. The result is as up to date as a query through {@link #read}.
     *
     * @throws SynodException if the cluster does not answer, or this copy has stopped
     */
    public int activeVersion() {
        try {
            return object.activeVersion();
        } catch (Failure e) {
            throw SynodException.of(e);
        }
    }

    /**
     * Activates the version of this process's code, unless that version is already active. The activation takes about
     * two seconds. During that time, a running copy with older code can prevent the activation. Once the version is
     * active, no process can go back to an older version.
     *
     * @throws NotActiveException if a running copy has older code, or the migration fails
     * @throws SynodException if the cluster does not answer, or this copy has stopped
     */
    public void activate() {
        try {
            object.activate();
        } catch (Failure e) {
            throw SynodException.of(e);
        }
    }

    /**
     * Has a snapshot of the object stored now, as {@code synod objects snapshot} does, and waits until a learner has
     * it. Any running copy may take the snapshot, in this process or in another. The snapshot includes every command
     * that completed before this call.
     *
     * @return the last {@linkplain Position#instance instance} that the snapshot includes
     * @throws RefusedException if the learners have no disks, and so keep no snapshots
     * @throws UnknownOutcomeException if no learner has the snapshot after 30 seconds, plus a second for each 5 MB of
     *     the state. {@link Synod#copyWarnings} then says why a copy has stored none
     * @throws SynodException if the cluster does not answer, or this copy has stopped
     */
    public long snapshot() {
        try {
            return object.snapshot();
        } catch (Failure e) {
            throw SynodException.of(e);
        }
    }

    /**
     * Returns how far this copy has applied the log. The result is the last {@linkplain Position#instance instance}
     * whose commands have all run at this copy, or 0 if there is no such instance. While other values are
     * appended and nobody calls this copy, the result may lag behind the log for a moment.
     */
    public long applied() {
        return object.applied();
    }

    ReplicatedObject<T> object() {
        return object;
    }

    /**
     * Closes this copy. The copies in other processes keep running. The call waits up to a second for commands that
     * {@link #asyncWithNext} has left pending, and up to another second to store a last snapshot.
     */
    @Override
    public void close() {
        object.close();
    }
}
