package io.synod.internal.replicate;

import io.synod.internal.Failure;
import io.synod.internal.read.Learners;
import io.synod.internal.read.LocalLog;
import io.synod.learner.ReadPoint;
import io.synod.protocol.LogId;
import io.synod.runtime.Threads;
import io.synod.submission.ValueOutcome;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets several threads call a {@link CopyMachine}, ticks the machine, and carries out its effects. Thread-safe.
 *
 * <p>There are two locks. The lock of the state keeps queries and commands apart, and may be held for long. The lock of
 * the machine is held only for moments: never while the application's code runs, or while a thread waits for the state.
 */
final class CopyRunner {

    private static final System.Logger logger = System.getLogger(CopyRunner.class.getName());

    private final String name;
    private final CopyMachine machine;
    private final BiFunction<Notice, LogId, CompletableFuture<ValueOutcome.Decided>> notices;
    private final Supplier<LogId> clientLog;
    private final Supplier<CompletableFuture<ReadPoint>> points;
    private final SnapshotStore snapshots;
    private final CopyLoop loop;
    private final Listeners listeners;
    private final Thread ticker;
    private final ReentrantLock machineLock = new ReentrantLock();
    private final ReentrantReadWriteLock stateLock = new ReentrantReadWriteLock();
    private final CopyCalls calls;
    private final CompletableFuture<Void> present = new CompletableFuture<>();

    /** The lock of the state that the holder of the machine's lock has yet to give back. */
    private @Nullable Lock heldState;

    private volatile @Nullable Thread background;

    /**
     * Makes a runner that is not started. The first parameters are those of {@link CopyMachine}.
     *
     * @param notices appends a notice to the given log, and to no other
     * @param clientLog gives the log that the client's node is in
     * @param points asks acceptors how far the log is
     * @param local the log that is read once the copy has caught up; null to read from learners only
     */
    CopyRunner(String name, long caller, ObjectCopy<?> copy, long deadlineNanos,
            BiFunction<Notice, LogId, CompletableFuture<ValueOutcome.Decided>> notices, Supplier<LogId> clientLog,
            Supplier<CompletableFuture<ReadPoint>> points, @Nullable LocalLog local, Learners learners) {
        this.name = name;
        this.machine = new CopyMachine(name, caller, copy, deadlineNanos, System::nanoTime, new SplittableRandom(),
                this::runOnState);
        this.notices = notices;
        this.clientLog = clientLog;
        this.points = points;
        this.calls = new CopyCalls(machine, clientLog, deadlineNanos, System::nanoTime);
        this.snapshots = new SnapshotStore(learners, name);
        this.listeners = new Listeners(name);
        this.loop = new CopyLoop(name, this, learners, local, snapshots);
        this.ticker = Thread.ofPlatform().name("synod-" + name + "-watch").daemon().unstarted(this::tickUntilStopped);
    }

    void start() {
        ticker.start();
        loop.start();
    }

    /** Returns the machine, for the methods that any thread may call. */
    CopyMachine machine() {
        return machine;
    }

    CopyCalls calls() {
        return calls;
    }

    Listeners listeners() {
        return listeners;
    }

    /** Returns the lock that a query holds. */
    Lock queryLock() {
        return stateLock.readLock();
    }

    /** Returns a future that is completed once it is known which instances are replayed. */
    CompletableFuture<Void> present() {
        return present;
    }

    /** Returns whether the calling thread brings the copy up to date now. */
    boolean isApplying() {
        return loop.isThisThread() || stateLock.isWriteLockedByCurrentThread();
    }

    /** Returns the log that the client's node is in; may be unknown. */
    LogId clientLog() {
        return clientLog.get();
    }

    /** Asks {@link CopyMachine#isBehind}. */
    boolean isBehind(@Nullable ReadPoint newest) {
        LogId ofClient = clientLog.get();
        return ask(copy -> copy.isBehind(ofClient, newest));
    }

    /** Calls the machine, carries out the effects, and returns the call's result. */
    <R> R ask(Function<CopyMachine, R> call) {
        machineLock.lock();
        try {
            return call.apply(machine);
        } finally {
            leave();
        }
    }

    /** Calls the machine, and carries out the effects. */
    void tell(Consumer<CopyMachine> call) {
        machineLock.lock();
        try {
            call.accept(machine);
        } finally {
            leave();
        }
    }

    @SuppressWarnings("LockNotBeforeTry") // leave() gives both locks back when the machine's call ends
    private void runOnState(boolean changes, Runnable code) {
        Lock state = changes ? stateLock.writeLock() : stateLock.readLock();
        Lock held = null;
        try {
            leave();
            state.lock();
            held = state;
            code.run();
        } finally {
            machineLock.lock();
            heldState = held;
        }
    }

    /** Gives the locks back, and carries out the effects. Callers' code follows on those, so no lock may be held. */
    private void leave() {
        List<CopyEffect> effects;
        boolean hasDroppedEvents = false;
        Runnable endOfRead = null;
        try {
            effects = machine.takeEffects();
            for (int i = 0; i < effects.size(); i++) {
                // Two threads may have events, so only the lock keeps the events in their order.
                hasDroppedEvents |= effects.get(i) instanceof CopyEffect.Event event && !listeners.offer(event);
                if (effects.get(i) instanceof CopyEffect.EndRead) {
                    // Once the lock is given back, the loop may open its next feed, which must stay open.
                    endOfRead = loop.endOfRead();
                }
            }
        } finally {
            if (heldState != null) {
                heldState.unlock();
                heldState = null;
            }
            machineLock.unlock();
        }
        for (int i = 0; i < effects.size(); i++) {
            carryOut(effects.get(i));
        }
        if (endOfRead != null) {
            endOfRead.run();
        }
        if (hasDroppedEvents) {
            missed("its listeners are " + Listeners.WAITING_MAX + " events behind");
        }
    }

    private void carryOut(CopyEffect effect) {
        switch (effect) {
            case CopyEffect.ForCalls forCalls -> calls.carryOut(forCalls);
            case CopyEffect.Event unused -> {}
            case CopyEffect.Wake unused -> wake();
            case CopyEffect.Submit(Notice notice) -> {
                var unused = notices.apply(notice, calls.progress().log())
                        .whenComplete((place, lost) -> tell(copy -> copy.onSubmitted(notice, place)));
            }
            case CopyEffect.SkipEvents(String why) -> missed(why);
            case CopyEffect.AskPresent unused -> askPresent();
            case CopyEffect.AskNewestSnapshot unused -> inBackground(() -> {
                SnapshotStore.Newest newest = snapshots.askNewest();
                tell(copy -> copy.onNewestSnapshot(newest));
            });
            case CopyEffect.VerifySnapshot(ObjectMachine.Saved saved) -> inBackground(() -> verify(saved));
            case CopyEffect.StoreSnapshot store -> inBackground(() -> {
                snapshots.store(store.log(), store.instance(), store.saved().bytes());
                tell(CopyMachine::onSnapshotStored);
            });
            case CopyEffect.TryActivation unused -> Thread.ofPlatform().name("synod-" + name + "-migration").daemon()
                    .start(() -> tell(CopyMachine::tryActivation));
            case CopyEffect.EndRead unused -> {}
            case CopyEffect.Log(CopyEffect.Severity severity, String text) ->
                    logger.log(System.Logger.Level.valueOf(severity.name()), () -> text);
        }
    }

    private void missed(String why) {
        if (!listeners.isEmpty()) {
            tell(copy -> copy.onEventsMissed(why));
        }
    }

    private void askPresent() {
        var unused = points.get().whenComplete((point, failure) -> {
            if (failure == null) {
                tell(copy -> copy.onPresent(point.logId(), point.instance()));
                present.complete(null);
            } else {
                tell(CopyMachine::onPresentUnknown);
            }
        });
    }

    private void verify(ObjectMachine.Saved saved) {
        try {
            saved.check().run();
        } catch (RuntimeException e) {
            tell(copy -> copy.onSnapshotVerified(e));
            return;
        }
        tell(copy -> copy.onSnapshotVerified(null));
    }

    private interface Task {
        void run() throws IOException, InterruptedException;
    }

    private void inBackground(Task task) {
        Thread thread = Thread.ofVirtual().name("synod-" + name + "-snapshot").unstarted(() -> {
            try {
                task.run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (IOException | Failure e) {
                tell(copy -> copy.onSnapshotFailed(String.valueOf(e.getMessage())));
            } catch (RuntimeException | Error e) {
                tell(copy -> copy.onSnapshotFailed(e.toString()));
                throw e;
            }
        });
        background = thread;
        thread.start();
    }

    /** Has the next tick come at once. */
    void wake() {
        LockSupport.unpark(ticker);
    }

    private void tickUntilStopped() {
        while (machine.status().whyStopped() == null && !Thread.currentThread().isInterrupted()) {
            boolean isReady = ask(copy -> {
                copy.tick();
                if (!copy.isReady()) {
                    // The gate must be closed before an effect has the copy load another state.
                    calls.gate().close();
                }
                return copy.isReady();
            });
            if (isReady) {
                calls.admit();
            }
            LockSupport.parkNanos(this, CopyMachine.TICK_NANOS);
        }
    }

    /** Stops the threads. It waits a moment for a snapshot that is being stored, and then gives that snapshot up. */
    void close() {
        tell(CopyMachine::close);
        loop.close();
        ticker.interrupt();
        Threads.awaitEnd(ticker);
        Thread awaited = null;
        // The task that verifies a snapshot starts the task that stores it.
        for (Thread task = background; task != null && !task.equals(awaited); task = background) {
            Threads.awaitEnd(task);
            task.interrupt();
            awaited = task;
        }
        listeners.close();
    }
}
