package io.synod;

import io.synod.internal.Failure;
import io.synod.internal.replicate.CallResult;
import io.synod.internal.replicate.ObjectCopy;
import io.synod.internal.replicate.ReplicatedObject;
import io.synod.internal.replicate.ReplicatedObject.Sending;
import java.lang.reflect.Method;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An object of the application of which every process that replicates it has the same copy. Commands go through the log and run at every copy,
 * in one order; queries run at this one. {@link Synod#replicate} makes it. Thread-safe; a command must not call it.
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
     * The object for commands. A call returns when the command has run here, with what it returned, or throws what it threw; a
     * {@link RefusedException} or a {@link NotActiveException} says that it certainly never runs, an {@link UnknownOutcomeException} that it may have. Queries are answered as by
     * {@link #read}.
     */
    public T call() {
        return call;
    }

    /**
     * The object for linearizable queries: each sees every command whose call returned before, at any copy. Nothing is left in the log, and all
     * queries that wait at a time take one question to the acceptors.
     */
    public T read() {
        return read;
    }

    /** The object for queries of this copy as it is: at once, and maybe behind others. */
    public T local() {
        return local;
    }

    /**
     * Calls one command without waiting: {@code accounts.async(a -> a.deposit("ann", 500))}. Commands that one thread calls so run in that order.
     *
     * @param command calls one command of the object that it is given, and returns what it returned
     * @return what the command returned, or what it threw. What follows on it runs on a thread of this library and should not wait there
     */
    public <R> CompletableFuture<R> async(Function<T, R> command) {
        return async(command, Sending.AT_ONCE);
    }

    /**
     * As {@link #async(Function)}, for a command after which this thread often calls again at once, such as the release of a lock. It waits a moment
     * (10 to 20 ms at most) to share an instance with the next command. The order of commands is kept.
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
     * Has a listener told of the events that commands {@linkplain CommandContext#emit emit} from now on, at any copy. Events of commands
     * that this copy only replays, as after a restart, are not told. Listeners run one at a time, in the order of the log, on a thread of
     * their own, and may call this object. Events that are missed, as by listeners that are 100,000 behind, show in
     * {@link Synod#copyWarnings}.
     *
     * @param type events of other classes are left out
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
     * Returns the number of the active {@link Version}, as a linearizable query would see it.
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
     * Activates the version of this process's code, unless it is active. That takes about two seconds, in which older copies may object.
     * No process can go back to an older version afterwards.
     *
     * @throws NotActiveException if a running copy is older, or the migration fails
     * @throws SynodException if the cluster does not answer, or this copy has stopped
     */
    public void activate() {
        try {
            object.activate();
        } catch (Failure e) {
            throw SynodException.of(e);
        }
    }

    /** The last instance of the log whose commands have all run at this copy; 0 for none. */
    public long applied() {
        return object.applied();
    }

    @Nullable
    String whyFailed() {
        return object.whyFailed();
    }

    List<String> warnings() {
        return object.warnings();
    }

    /** Lets this copy go; the others live on. Waits up to a second each for commands of {@link #asyncWithNext}, and for a last snapshot. */
    @Override
    public void close() {
        object.close();
    }
}
