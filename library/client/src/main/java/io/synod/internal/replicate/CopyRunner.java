package io.synod.internal.replicate;

import io.synod.internal.Failure;
import io.synod.internal.replicate.call.CopyCalls;
import io.synod.internal.replicate.copy.CopyEffect;
import io.synod.internal.replicate.copy.CopyMachine;
import io.synod.internal.replicate.copy.SnapshotSchedule;
import io.synod.internal.replicate.copy.StateAccess;
import io.synod.internal.replicate.notice.Notice;
import io.synod.internal.replicate.object.ObjectCopy;
import io.synod.internal.replicate.object.ObjectMachine;
import io.synod.internal.replicate.snapshot.SnapshotStore;
import io.synod.internal.state.memory.Spool;
import io.synod.learner.output.ReadIndex;
import io.synod.protocol.LogId;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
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
    private final long caller;
    private final CopyHost host;
    private final SnapshotStore snapshots;
    private final CopyLoop loop;
    private final Listeners listeners;
    private final SerialTask ticker;
    private final LongConsumer tickIfDue = this::tickIfDue;
    private final ReentrantLock machineLock = new ReentrantLock();
    private final ReentrantReadWriteLock stateLock = new ReentrantReadWriteLock();
    private final CopyCalls calls;
    private final CompletableFuture<Void> present = new CompletableFuture<>();

    /** The lock of the state that the holder of the machine's lock has yet to give back. */
    private @Nullable Lock heldState;

    /** The clock has no tick come before this time. */
    private volatile long restsUntilNanos = System.nanoTime();

    /** Holds the tasks for snapshots that have not ended. */
    private final Set<FutureTask<?>> background = ConcurrentHashMap.newKeySet();

    /** Makes a runner that is not started. The first parameters are those of {@link CopyMachine}. */
    CopyRunner(String name, long caller, ObjectCopy<?> copy, CopyHost host) {
        this.name = name;
        this.caller = caller;
        this.host = host;
        this.machine = new CopyMachine(name, caller, host.process(), copy, host.deadlineNanos(), System::nanoTime,
                new SplittableRandom(), new StateAccess() {
                    @Override
                    public void run(boolean changes, Runnable code) {
                        runOnState(changes, code);
                    }

                    @Override
                    public Spool newSpool() {
                        return host.newSpool();
                    }
                });
        this.calls = new CopyCalls(machine, host::presentLog, host.deadlineNanos(), System::nanoTime);
        this.snapshots = host.snapshots(name);
        this.listeners = new Listeners(name, host.threads().listening());
        this.loop = new CopyLoop(name, this, host, snapshots);
        this.ticker = new SerialTask(host.threads().ticking(), this::tick);
    }

    void start() {
        host.threads().addTick(tickIfDue);
        var unused = loop.ended().thenRun(() -> host.threads().removeTick(tickIfDue));
        wake();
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

    /** Asks {@link CopyMachine#isBehind}. */
    boolean isBehind(@Nullable ReadIndex newest) {
        LogId ofClient = host.presentLog();
        return ask(copy -> copy.isBehind(ofClient, newest));
    }

    /** Calls the machine, carries out the effects, and returns the call's result. */
    <R> R ask(Function<CopyMachine, R> call) {
        Locking.lock(machineLock);
        try {
            return call.apply(machine);
        } finally {
            leave();
        }
    }

    /** Calls the machine, and carries out the effects. */
    void tell(Consumer<CopyMachine> call) {
        Locking.lock(machineLock);
        try {
            call.accept(machine);
        } finally {
            leave();
        }
    }

    /** {@link #leave} gives both locks back when the machine's call ends. */
    private void runOnState(boolean changes, Runnable code) {
        Lock state = changes ? stateLock.writeLock() : stateLock.readLock();
        Lock held = null;
        try {
            leave();
            Locking.lock(state);
            held = state;
            code.run();
        } finally {
            Locking.lock(machineLock);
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
            missed("its listeners are " + CopyEffect.Event.WAITING_MAX + " events behind");
        }
    }

    private void carryOut(CopyEffect effect) {
        switch (effect) {
            case CopyEffect.ForCalls forCalls -> calls.carryOut(forCalls);
            case CopyEffect.Event unused -> {}
            case CopyEffect.Wake unused -> wake();
            case CopyEffect.Submit(Notice notice) -> {
                var unused = host.submit(name, caller, notice, calls.progress().log())
                        .whenComplete((place, lost) -> tell(lost instanceof Failure.Denied denied
                                ? copy -> copy.onDenied(denied) : copy -> copy.onSubmitted(notice, place)));
            }
            case CopyEffect.SkipEvents(String why) -> missed(why);
            case CopyEffect.AskPresent unused -> askPresent();
            case CopyEffect.AskNewestSnapshot unused -> inBackground(() -> {
                SnapshotStore.Newest newest = snapshots.askNewest();
                tell(copy -> copy.onNewestSnapshot(newest));
            });
            case CopyEffect.VerifySnapshot(ObjectMachine.Saved saved) -> inBackground(() -> verify(saved));
            case CopyEffect.StoreSnapshot store -> inBackground(() -> {
                snapshots.store(store.log(), store.instance(), store.saved().spool());
                tell(CopyMachine::onSnapshotStored);
            });
            case CopyEffect.TryActivation unused ->
                    host.threads().applying().execute(() -> tell(CopyMachine::tryActivation));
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
        var unused = host.askPoint(name).whenComplete((readIndex, failure) -> {
            if (failure == null) {
                tell(copy -> copy.onPresent(readIndex.logId(), readIndex.instance()));
                present.complete(null);
            } else {
                tell(CopyMachine::onPresentUnknown);
            }
        });
    }

    private void verify(ObjectMachine.Saved saved) {
        try {
            saved.check().run();
        } catch (Spool.FileException e) {
            throw e;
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
        FutureTask<Boolean> future = new FutureTask<>(() -> runInBackground(task), true) {
            @Override
            public void run() {
                try {
                    super.run();
                } finally {
                    background.remove(this);
                }
            }
        };
        background.add(future);
        host.threads().storing().execute(future);
    }

    private void runInBackground(Task task) {
        try {
            task.run();
        } catch (InterruptedException e) {
            tell(copy -> copy.onSnapshotFailed("it was interrupted"));
        } catch (IOException | Failure | Spool.FileException e) {
            tell(copy -> copy.onSnapshotFailed(String.valueOf(e.getMessage())));
        } catch (OutOfMemoryError e) {
            tell(copy -> copy.onSnapshotFailed(SnapshotSchedule.NO_HEAP));
        } catch (RuntimeException | Error e) {
            logger.log(System.Logger.Level.ERROR, () -> "A snapshot of '" + name + "' has failed", e);
            tell(copy -> copy.onSnapshotFailed(e.toString()));
        }
    }

    /** Has the next tick come at once. */
    void wake() {
        ticker.request();
    }

    private void tickIfDue(long nowNanos) {
        if (nowNanos - restsUntilNanos >= 0) {
            wake();
        }
    }

    private void tick() {
        boolean isReady = ask(copy -> {
            if (copy.status().isClosed()) {
                return false;
            }
            copy.tick();
            restsUntilNanos = System.nanoTime() + copy.nanosUntilTick() - CopyMachine.TICK_NANOS;
            if (!copy.isReady()) {
                // The gate must be closed before an effect has the copy load another state.
                calls.gate().close();
            }
            return copy.isReady();
        });
        if (isReady) {
            calls.admit();
        }
    }

    /** Begins to stop the copy. A snapshot that is being stored may still be completed. */
    void beginToClose() {
        tell(CopyMachine::close);
        loop.interrupt();
    }

    /** Returns whether nothing is left that {@link #beginToClose} has to wait for. A copy does not wait for itself. */
    boolean hasEnded() {
        return (loop.ended().isDone() || isApplying()) && background.isEmpty() && listeners.areDone();
    }

    /** Gives up a snapshot that is being stored. */
    void abandonSnapshot() {
        background.forEach(task -> task.cancel(true));
        // A task that never began would leave the snapshot's file open.
        tell(copy -> copy.onSnapshotFailed("it was closed"));
    }
}
