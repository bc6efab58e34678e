package io.synod.simulation.process;

import io.synod.runtime.thread.ScheduledThread;
import io.synod.runtime.thread.Scheduler;
import io.synod.simulation.failure.RunFailure;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.EventQueue;
import io.synod.simulation.world.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the threads of one life of a host as events. A thread that is due begins after a random delay, now and then a
 * long one. Threads stand still while their host hangs, and a crash ends them wherever they wait.
 */
public final class SimulatedScheduler implements Scheduler {

    private static final long DELAY_NANOS_MIN = 10_000;
    private static final long DELAY_NANOS_MAX = 2_000_000;
    private static final long STALL_NANOS_MAX = 300_000_000;
    /** A clock with a constant error would measure ages correctly, so a wrong clock jumps again and again. */
    private static final long WALL_JUMP_NANOS = 1_000_000_000;

    private final EventQueue events;
    private final Life life;
    private final SeededRandom random;
    private final Trace trace;
    private final long delayNanosMean;
    private final double stallShare;
    private final Set<SimulatedThread> threads = new LinkedHashSet<>();
    /**
     * All waiters of a future share one dependent, since the product wakes many dependents on a pool of real threads.
     */
    private final IdentityHashMap<CompletableFuture<?>, List<SimulatedThread>> waiters = new IdentityHashMap<>();
    private Consumer<SimulatedThread> stepListener = _ -> {};
    private @Nullable SimulatedThread running;
    /** A failure that was found in the middle of the product's code, which might catch an exception. */
    private @Nullable RunFailure failure;
    /** How far {@link #runToEnd} has put the clock ahead. */
    private long skippedNanos;
    private long wallJumpMillis;

    public SimulatedScheduler(EventQueue events, Life life, SeededRandom random, Trace trace) {
        this.events = events;
        this.life = life;
        this.random = random;
        this.trace = trace;
        this.delayNanosMean = random.logBetween(DELAY_NANOS_MIN, DELAY_NANOS_MAX);
        this.stallShare = random.pick(0.0, 0.01, 0.1);
    }

    /** Sets what is told whenever a thread has run up to its next wait, or has ended. */
    public void afterEachStep(Consumer<SimulatedThread> listener) {
        stepListener = listener;
    }

    @Override
    public long nanoTime() {
        return life.host().localNanos() + skippedNanos;
    }

    @Override
    public long currentTimeMillis() {
        return Math.max(1, events.wallMillis() + events.nowNanos() / WALL_JUMP_NANOS * wallJumpMillis);
    }

    /** Lets the wall clock jump ahead once a second, or back if the jump is negative. */
    public void letWallClockJump(long millis) {
        wallJumpMillis = millis;
    }

    @Override
    public ScheduledThread newThread(String name, Runnable body) {
        return new SimulatedThread(this, name, body);
    }

    /** The thread that runs now; null outside this process's threads. */
    public @Nullable SimulatedThread running() {
        return running;
    }

    private SimulatedThread caller() {
        return Objects.requireNonNull(running, "only a thread of the process may wait");
    }

    @Override
    public void park(long nanos) {
        SimulatedThread thread = caller();
        if (!thread.takePermit() && nanos > 0 && !Thread.currentThread().isInterrupted()) {
            thread.suspend(nanos);
            var _ = thread.takePermit();
        }
    }

    @Override
    public void sleep(Duration time) throws InterruptedException {
        var _ = awaitUntil(() -> false, time.toNanos());
    }

    @Override
    public <T extends @Nullable Object> T await(CompletableFuture<T> future, long timeoutNanos)
            throws InterruptedException, ExecutionException, TimeoutException {
        if (!future.isDone()) {
            boolean isFirst = !waiters.containsKey(future);
            waiters.computeIfAbsent(future, _ -> new ArrayList<>()).add(caller());
            if (isFirst) {
                var _ = future.whenComplete(
                        (_, _) -> Objects.requireNonNull(waiters.remove(future)).forEach(SimulatedThread::wake));
            }
            if (!awaitUntil(future::isDone, timeoutNanos)) {
                throw new TimeoutException();
            }
        }
        return future.get();
    }

    private boolean awaitUntil(BooleanSupplier isDone, long timeoutNanos) throws InterruptedException {
        long endNanos = deadlineAfter(timeoutNanos);
        while (!isDone.getAsBoolean()) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            if (nanoTime() >= endNanos) {
                return false;
            }
            caller().suspend(endNanos == Long.MAX_VALUE ? endNanos : endNanos - nanoTime());
        }
        return true;
    }

    /** Takes time as a system call does, which no interrupt ends. Outside the threads, as at a start, it takes none. */
    public void block(long nanos) {
        long endNanos = deadlineAfter(nanos);
        while (running != null && nanoTime() < endNanos) {
            running.suspend(endNanos - nanoTime());
        }
    }

    long deadlineAfter(long nanos) {
        return nanos == Long.MAX_VALUE ? nanos : nanoTime() + nanos;
    }

    void started(SimulatedThread thread) {
        threads.add(thread);
    }

    /** Runs a thread after a time and a random delay, unless it has run for another reason by then. */
    void runAfter(long nanos, SimulatedThread thread, BooleanSupplier isStillDue) {
        long delayNanos = random.chance(stallShare) ? random.logBetween(DELAY_NANOS_MAX, STALL_NANOS_MAX)
                : random.exponential(delayNanosMean);
        events.after(nanos + delayNanos, () -> runUnlessPaused(thread, isStillDue));
    }

    private void runUnlessPaused(SimulatedThread thread, BooleanSupplier isStillDue) {
        if (!isStillDue.getAsBoolean() || !life.isOn()) {
            return;
        }
        if (life.host().isPaused()) {
            events.after(Life.LOOK_NANOS, () -> runUnlessPaused(thread, isStillDue));
        } else {
            step(thread);
        }
    }

    private void step(SimulatedThread thread) {
        running = thread;
        try {
            inside(thread::run);
        } catch (RunFailure found) {
            throw found;
        } catch (RuntimeException bug) {
            throw RunFailure.crash(thread.name() + " of " + life.host(), bug);
        } finally {
            running = null;
        }
        if (!thread.isAlive()) {
            threads.remove(thread);
        }
        stepListener.accept(thread);
    }

    /** Runs the product's code on the caller's stack. What the code logs goes to the trace. */
    public void inside(Runnable code) {
        var _ = inside(() -> {
            code.run();
            return true;
        });
    }

    /** As {@link #inside(Runnable)}, for code with a result. */
    public <T> T inside(Supplier<T> code) {
        T result = ProcessLog.during(code, line -> trace.print(() -> life.host() + " logs: " + line),
                bug -> fail(RunFailure.crash(life.host().toString(), bug)));
        if (failure != null) {
            throw failure;
        }
        return result;
    }

    /** Makes a check in the middle of the product's code. A failure ends the run when that code has returned. */
    public void check(Runnable check) {
        try {
            check.run();
        } catch (RunFailure found) {
            fail(found);
        }
    }

    private void fail(RunFailure found) {
        failure = failure == null ? found : failure;
    }

    /**
     * Runs the orderly end of the process, which takes no time in the rest of the cluster. Only the process's own
     * threads run meanwhile, and its clock skips their waits.
     */
    public void runToEnd(Runnable end) {
        ScheduledThread ending = start("shutdown", end);
        while (ending.isAlive()) {
            SimulatedThread next = Collections.min(threads, Comparator.comparingLong(SimulatedThread::deadlineNanos));
            if (next.deadlineNanos() == Long.MAX_VALUE) {
                throw RunFailure.liveness("the threads of %s wait for each other while it stops", life.host());
            }
            skippedNanos += Math.max(0, next.deadlineNanos() - nanoTime());
            step(next);
        }
    }
}
