package io.synod.internal.append;

import io.synod.runtime.SideTask;
import java.util.ArrayDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * Runs what applications hang on outcomes, one after the other: on the loop that has the outcomes, or on a thread of its own. Who hands something
 * over wakes that thread only if nothing else waits: outcomes come by the hundred thousand a second. Thread-safe.
 */
public final class Callbacks implements Executor, SideTask, AutoCloseable {

    private final ConcurrentLinkedQueue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    /** How many were handed over and not run; who raises it from 0 wakes the thread. */
    private final AtomicInteger waiting = new AtomicInteger();
    private final Thread thread = Thread.ofPlatform().name("synod-callbacks").daemon().unstarted(this::run);
    /** Held by the thread that runs them. */
    private final ReentrantLock running = new ReentrantLock();
    /** Of that thread. */
    private final ArrayDeque<Runnable> putOff = new ArrayDeque<>();
    private volatile boolean closed;
    private volatile boolean ended;

    public Callbacks() {
        thread.start();
    }

    /** Whether this is the thread that runs them now. */
    boolean isThisThread() {
        return running.isHeldByCurrentThread();
    }

    /** Called by a task: has something run right after it. */
    void putOff(Runnable task) {
        putOff.add(task);
    }

    @Override
    public void execute(Runnable task) {
        execute(task, SideTask::wake);
    }

    /** @param starter is given this, to run or to wake it, unless that was seen to already */
    void execute(Runnable task, Consumer<SideTask> starter) {
        tasks.add(task);
        if (waiting.getAndIncrement() == 0) {
            starter.accept(this);
        }
        if (ended) {
            // Outcomes come also after the end.
            runUpTo(Integer.MAX_VALUE);
        }
    }

    @Override
    public void runHere() {
        if (!running.tryLock() || !runAndUnlock(waiting.get())) {
            wake();
        }
    }

    @Override
    public void wake() {
        LockSupport.unpark(thread);
    }

    @SuppressWarnings("LockNotBeforeTry") // runAndUnlock has it
    private void run() {
        while (!closed || waiting.get() > 0) {
            running.lock();
            if (runAndUnlock(Integer.MAX_VALUE) && !closed) {
                LockSupport.park(this);
            }
        }
        ended = true;
        runUpTo(Integer.MAX_VALUE);
    }

    /** Returns whether nothing is left. */
    private boolean runAndUnlock(int tasksMax) {
        try {
            return waiting.addAndGet(-runUpTo(tasksMax)) == 0;
        } finally {
            running.unlock();
        }
    }

    private int runUpTo(int tasksMax) {
        int done = 0;
        for (Runnable task = tasks.poll(); task != null; task = done < tasksMax ? tasks.poll() : null) {
            done++;
            runOne(task);
            for (Runnable after = isThisThread() ? putOff.poll() : null; after != null; after = putOff.poll()) {
                runOne(after);
            }
        }
        return done;
    }

    /** Runs a task, whose failure ends nothing else. */
    private static void runOne(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            Thread.UncaughtExceptionHandler handler = Thread.currentThread().getUncaughtExceptionHandler();
            handler.uncaughtException(Thread.currentThread(), e);
        }
    }

    /** Ends the thread when everything handed over was run. */
    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
    }
}
