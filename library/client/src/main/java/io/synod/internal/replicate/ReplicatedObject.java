package io.synod.internal.replicate;

import io.synod.client.output.RefusalReason;
import io.synod.internal.Failure;
import io.synod.internal.append.Appender;
import io.synod.internal.append.ValueGroup;
import io.synod.internal.replicate.admin.ObjectAdmin;
import io.synod.internal.replicate.call.CopyCalls;
import io.synod.internal.replicate.call.PendingCall;
import io.synod.internal.replicate.call.ReadBarrier;
import io.synod.internal.replicate.copy.CopyEffect;
import io.synod.internal.replicate.copy.CopyMachine;
import io.synod.internal.replicate.notice.MachineEntry;
import io.synod.internal.replicate.object.CallResult;
import io.synod.internal.replicate.object.Invocation;
import io.synod.internal.replicate.object.ObjectCopy;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.submission.concurrent.CallBatcher;
import java.lang.reflect.Method;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Sends the calls of a replicated object on their way: commands go through the log, and queries run at this process's
 * copy. Thread-safe. A command must not call it.
 */
public final class ReplicatedObject<T> implements AutoCloseable {

    /** Says when a command is sent. */
    public enum Sending {
        /** The caller waits for the command, which goes out with those of all other callers that wait. */
        AWAITED,
        /** The command waits a moment for the next command, to share an instance with it. */
        WITH_NEXT,
        /** The command goes out at once. */
        AT_ONCE
    }

    private static final long CLOSE_MILLIS_MAX = 1_000;
    private static final long LOOK_MILLIS = 1;
    private static final long LOCK_MILLIS = 100;
    private static final Duration SNAPSHOT_MAX = Duration.ofSeconds(30);
    private static final long SNAPSHOT_BYTES_A_SECOND_MIN = 5L << 20;

    private final ObjectCopy<T> copy;
    private final MachineEntry layout;
    private final Appender appender;
    private final ObjectAdmin admin;
    private final long caller = new SecureRandom().nextLong();
    private final CopyRunner runner;
    private final CopyMachine machine;
    private final CopyCalls calls;
    private final AtomicLong numbers = new AtomicLong();
    private final CallBatcher<Long> batches;
    private final AtomicBoolean closed = new AtomicBoolean();

    /** Collects the commands of a batch. Only the thread that begins the batch uses it. */
    private ValueGroup batch = new ValueGroup();
    private volatile @Nullable PendingCall lastWithNext;

    /**
     * Starts to bring the copy up to date. The host must use the appender's node.
     *
     * @throws IllegalArgumentException if the name is empty or too long
     */
    ReplicatedObject(String name, ObjectCopy<T> copy, Appender appender, CopyHost host, ObjectAdmin admin) {
        this.admin = admin;
        this.copy = copy;
        this.layout = new MachineEntry(name);
        this.appender = appender;
        this.runner = new CopyRunner(name, caller, copy, host);
        this.machine = runner.machine();
        this.calls = runner.calls();
        ReadBarrier barrier = new ReadBarrier(() -> host.askPoint(name), calls.progress(), System::nanoTime,
                CompletableFuture.delayedExecutor(ReadBarrier.AGAIN_NANOS, TimeUnit.NANOSECONDS,
                        host.threads().ticking()));
        this.batches = new CallBatcher<>(barrier::pass, this::submitBatch);
        runner.start();
    }

    /**
     * Runs a command through the log, or a linearizable query, and waits for the result.
     *
     * @throws Failure if there is no result
     */
    public CallResult call(Method method, @Nullable Object[] arguments) {
        Invocation call = new Invocation(copy.operation(method), arguments);
        return call.isCommand() ? await(submit(call, Sending.AWAITED)) : query(method, arguments, true);
    }

    /**
     * Submits the one command that the code calls, without waiting for its result.
     *
     * @return the result or a {@link Failure}, completed on a thread that must not wait
     * @throws Failure if the copy has stopped
     */
    public CompletableFuture<CallResult> async(Consumer<? super T> code, Sending sending) {
        return submit(copy.recordCommand(code, "async()"), sending);
    }

    /** Returns once there is room for the command. */
    private PendingCall submit(Invocation call, Sending sending) {
        requireUsable();
        PendingCall waiting = new PendingCall();
        if (calls.gate().isOpen()) {
            submit(call, sending, waiting);
            return waiting;
        }
        // The caller may change the arguments meanwhile, and the active version is not known yet.
        byte[] kept = copy.encode(call);
        try {
            calls.gate().pass(ValueGroup.roomOf(kept.length), () -> submitLate(kept, sending, waiting),
                    waiting::completeExceptionally);
        } catch (InterruptedException e) {
            interrupted(waiting);
        }
        return waiting;
    }

    private void submitLate(byte[] call, Sending sending, PendingCall waiting) {
        try {
            // A caller that waits may have given up.
            if (sending != Sending.AWAITED || waiting.take()) {
                submit(copy.decode(call), Sending.AT_ONCE, waiting);
            }
        } catch (RuntimeException e) {
            waiting.completeExceptionally(e);
        }
    }

    private static void interrupted(PendingCall waiting) {
        Thread.currentThread().interrupt();
        waiting.completeExceptionally(new Failure.Refused(RefusalReason.NOT_SENT,
                "interrupted while waiting for room; the command never runs"));
    }

    /** Submits a command at once or with its batch. */
    private void submit(Invocation call, Sending sending, PendingCall waiting) {
        long number = numbers.getAndIncrement();
        // The log is read now, because the copy may go on to another log while the command waits for its batch.
        LogId log = calls.progress().log();
        byte[] entry;
        try {
            entry = layout.write(caller, number, machine.object().encode(call));
        } catch (Failure.NotActive e) {
            waiting.completeExceptionally(e);
            return;
        }
        try {
            if (sending == Sending.AWAITED) {
                appender.submitAll();
                appender.takeRoom(entry.length);
                batches.call(ended -> submitInBatch(number, entry, log, waiting, ended));
            } else if (sending == Sending.WITH_NEXT) {
                calls.add(number, waiting);
                appender.hold(entry, log, outcome -> calls.onOutcome(number, waiting, outcome));
                lastWithNext = waiting;
                // The command goes with the next batch at the latest, and counts as one of that batch's calls.
                batches.callSoon(ended -> {
                    var unused = waiting.whenComplete((result, thrown) -> ended.run());
                });
                requireOutcome(number, waiting);
            } else {
                calls.add(number, waiting);
                appender.submitCommand(entry, log, outcome -> calls.onOutcome(number, waiting, outcome));
                requireOutcome(number, waiting);
            }
        } catch (InterruptedException e) {
            calls.remove(number);
            interrupted(waiting);
        }
    }

    private void submitInBatch(long number, byte[] entry, LogId log, PendingCall waiting, Runnable ended) {
        if (!waiting.take()) {
            // The caller was interrupted.
            appender.giveRoom(entry);
            ended.run();
            return;
        }
        waiting.whenEnded(ended);
        calls.add(number, waiting);
        batch.add(Bytes.wrap(entry), null, outcome -> calls.onOutcome(number, waiting, outcome)).onlyIn(log);
        requireOutcome(number, waiting);
    }

    private void submitBatch() {
        ValueGroup group = batch;
        batch = new ValueGroup();
        appender.submit(group);
    }

    /** Fails a call that came while the copy stopped, because that call would otherwise wait for ever. */
    private void requireOutcome(long number, PendingCall waiting) {
        String stopped = machine.status().whyStopped();
        if (stopped != null && !waiting.isDone()) {
            calls.fail(number, new Failure.OutcomeUnknown(stopped + "; the command may still run elsewhere"));
        }
    }

    private void requireUsable() {
        machine.status().requireRunning();
        if (runner.isApplying()) {
            throw new IllegalStateException("a command must not call the replicated object: it would wait for itself");
        }
    }

    /**
     * Runs a query at this copy.
     *
     * @param linearizable whether the query first waits until the copy has every command that returned before
     * @throws Failure if there is no result
     */
    public CallResult query(Method method, @Nullable Object[] arguments, boolean linearizable) {
        Invocation call = new Invocation(copy.operation(method), arguments);
        if (call.isCommand()) {
            throw new UnsupportedOperationException(method.getName() + " is a command; call() runs it");
        }
        requireUsable();
        machine.onQueried();
        if (linearizable) {
            awaitCurrent();
        }
        CallResult result;
        PendingCall confirmed;
        lockForReading();
        try {
            result = machine.object().query(call);
            confirmed = machine.isInDoubt() ? callMachine((called, number) -> called.onQuery(number, result)) : null;
            machine.status().requireAvailable();
        } finally {
            runner.queryLock().unlock();
        }
        if (confirmed != null) {
            appender.submitAll();
            await(confirmed);
        }
        return result;
    }

    /** Waits until the copy has every command that returned before. */
    private void awaitCurrent() {
        awaitOpen();
        await(batches.ask());
    }

    /** Waits until the copy has loaded its state, and the commands before this call are on their way. */
    private void awaitOpen() {
        appender.submitAll();
        if (!calls.gate().isOpen()) {
            CompletableFuture<Boolean> open = new CompletableFuture<>();
            try {
                calls.gate().pass(0, () -> open.complete(true), open::completeExceptionally);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            await(open);
        }
    }

    /** A command may never give the lock back, so the wait ends when the copy says so. An interrupt does not end it. */
    private void lockForReading() {
        boolean wasInterrupted = false;
        try {
            while (true) {
                machine.status().requireAvailable();
                try {
                    if (Locking.tryLock(runner.queryLock(), TimeUnit.MILLISECONDS.toNanos(LOCK_MILLIS))) {
                        return;
                    }
                } catch (InterruptedException e) {
                    wasInterrupted = true;
                }
            }
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Gives the machine a call that it answers by its number, and that is no command. */
    private PendingCall callMachine(ObjLongConsumer<CopyMachine> call) {
        long number = numbers.getAndIncrement();
        PendingCall waiting = new PendingCall();
        var unused = waiting.take();
        calls.add(number, waiting);
        runner.tell(called -> call.accept(called, number));
        return waiting;
    }

    /** Returns the number of the active version, after all that returned before. */
    public int activeVersion() {
        requireUsable();
        awaitCurrent();
        return machine.object().activeNumber();
    }

    /**
     * Activates this process's version, unless it is active.
     *
     * @throws Failure if it is not active afterwards
     */
    public void activate() {
        requireUsable();
        awaitCurrent();
        await(callMachine(CopyMachine::requestActivation));
    }

    /**
     * Has some copy store a snapshot, and returns its instance.
     *
     * @throws Failure if learners have none in time
     */
    public long snapshot() {
        requireUsable();
        awaitOpen();
        try {
            return admin.snapshot(SNAPSHOT_MAX.plusSeconds(machine.object().bytes() / SNAPSHOT_BYTES_A_SECOND_MIN));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Failure.OutcomeUnknown("interrupted while waiting; a snapshot may still be stored");
        }
    }

    /**
     * Adds a listener of events, and returns what removes it. It waits a moment for the copy to know where the log ends
     * now.
     */
    public Runnable listen(Consumer<CopyEffect.Event> listener) {
        Runnable removal = runner.listeners().add(listener);
        runner.present().copy().completeOnTimeout(null, CLOSE_MILLIS_MAX, TimeUnit.MILLISECONDS).join();
        return removal;
    }

    private static <V> V await(CompletableFuture<V> future) {
        try {
            return future.get();
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            if (cause instanceof Failure known) {
                throw known;
            }
            throw new Failure(String.valueOf(cause), cause);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            if (future instanceof PendingCall call && call.take()) {
                throw new Failure.Refused(RefusalReason.NOT_SENT,
                        "interrupted before the command was sent; it never runs");
            }
            throw new Failure.OutcomeUnknown("interrupted while waiting; a command may still run");
        }
    }

    /** Returns the last instance of the log whose commands have all run at this copy; 0 for none. */
    public long applied() {
        return calls.progress().applied();
    }

    /** Returns whether {@link #close} has been called. */
    public boolean isClosed() {
        return closed.get();
    }

    /** Returns why this copy answers nothing, in one line; null while it answers, and once it is closed. */
    public @Nullable String whyFailed() {
        return machine.status().isClosed() ? null : machine.status().whyUnavailable();
    }

    /** Returns a line for each problem with which this copy goes on answering. */
    public List<String> warnings() {
        return machine.status().warnings();
    }

    /**
     * Stops this copy, and no other. It first waits up to a second each for commands of {@link Sending#WITH_NEXT}, and
     * for a snapshot.
     */
    @Override
    public void close() {
        closeAll(List.of(this));
    }

    /** Closes copies side by side, so that their waits do not add up. */
    static void closeAll(List<? extends ReplicatedObject<?>> objects) {
        List<ReplicatedObject<?>> closing = new ArrayList<>(objects);
        closing.removeIf(object -> object.closed.getAndSet(true));
        awaitEach(closing, ReplicatedObject::hasSentAll);
        List<ReplicatedObject<?>> parting =
                closing.stream().filter(object -> object.calls.gate().isOpen() && !object.runner.isApplying()).toList();
        parting.forEach(object -> object.runner.tell(CopyMachine::prepareToClose));
        awaitEach(parting, ReplicatedObject::hasLeftSnapshot);
        parting.forEach(object -> object.runner.tell(CopyMachine::sayFarewell));
        closing.forEach(object -> object.runner.beginToClose());
        awaitEach(closing, object -> object.runner.hasEnded());
        closing.forEach(object -> object.runner.abandonSnapshot());
    }

    /** Waits until all copies have got somewhere, or until none has for a second. */
    private static void awaitEach(List<ReplicatedObject<?>> objects, Predicate<ReplicatedObject<?>> isThere) {
        List<ReplicatedObject<?>> awaited = new ArrayList<>(objects);
        long sinceNanos = System.nanoTime();
        while (!awaited.isEmpty() && !Thread.currentThread().isInterrupted()) {
            if (awaited.removeIf(isThere)) {
                sinceNanos = System.nanoTime();
            } else if (System.nanoTime() - sinceNanos > TimeUnit.MILLISECONDS.toNanos(CLOSE_MILLIS_MAX)) {
                return;
            } else {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(LOOK_MILLIS + awaited.size() / 20));
            }
        }
    }

    private boolean hasSentAll() {
        PendingCall last = lastWithNext;
        if (last == null || last.isDone()) {
            return true;
        }
        appender.submitAll();
        return false;
    }

    private boolean hasLeftSnapshot() {
        runner.wake();
        return !runner.ask(CopyMachine::isSnapshotPending);
    }
}
