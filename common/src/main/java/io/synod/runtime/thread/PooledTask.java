package io.synod.runtime.thread;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A task that has a thread of the {@link WorkerPool} only while one of its steps runs. A step that throws ends the task
 * and its worker, and is reported as any uncaught exception is. Thread-safe.
 */
final class PooledTask implements ScheduledThread {

    private final String threadName;
    private final LongSupplier step;
    private final boolean repeats;
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private final AtomicBoolean isResting = new AtomicBoolean();
    private volatile long dueNanos;
    private volatile boolean isStarted;
    private volatile boolean isUnparked;

    /** The steps see the class loader of the task's maker, as a new thread would. An ended task lets go of it. */
    private volatile @Nullable ClassLoader loader = Thread.currentThread().getContextClassLoader();

    /** This field and the next change under the monitor, so that no interrupt hits the worker's next task. */
    private volatile @Nullable Thread worker;
    private boolean isInterrupted;

    PooledTask(String name, LongSupplier step, boolean repeats) {
        this.threadName = WorkerPool.THREAD_NAME.concat("/").concat(name);
        this.step = step;
        this.repeats = repeats;
    }

    @Override
    public void start() {
        isStarted = true;
        if (repeats) {
            TaskTimer.add(this);
            afterStep(0);
        } else {
            WorkerPool.run(this);
        }
    }

    /** Runs a step on the calling worker, and returns the step's result. */
    long runStep() {
        Thread self = Thread.currentThread();
        ClassLoader ownLoader = self.getContextClassLoader();
        self.setContextClassLoader(loader);
        self.setName(threadName);
        synchronized (this) {
            worker = self;
            var unused = Thread.interrupted();
            if (isInterrupted) {
                self.interrupt();
            }
        }
        if (isUnparked) {
            isUnparked = false;
            LockSupport.unpark(self);
        }
        long restNanos = step.getAsLong();
        synchronized (this) {
            worker = null;
            isInterrupted = Thread.interrupted();
        }
        self.setName(WorkerPool.THREAD_NAME);
        self.setContextClassLoader(ownLoader);
        return restNanos;
    }

    void afterStep(long restNanos) {
        if (restNanos != Scheduler.END) {
            dueNanos = Scheduler.SYSTEM.nanoTime() + Math.min(restNanos, Long.MAX_VALUE / 2);
            isResting.set(true);
            TaskTimer.wake();
            return;
        }
        if (repeats) {
            TaskTimer.remove(this);
        }
        loader = null;
        ended.complete(true);
    }

    /** Begins the next step if it is due, and returns after how many nanoseconds to look again. */
    long resumeIfDue(long nowNanos) {
        long nanos = !isResting.get() ? Long.MAX_VALUE : isUnparked ? 0 : dueNanos - nowNanos;
        if (nanos <= 0 && isResting.compareAndSet(true, false)) {
            try {
                WorkerPool.run(this);
            } catch (OutOfMemoryError e) {
                isResting.set(true);
                throw e;
            }
        }
        return nanos > 0 ? nanos : Long.MAX_VALUE;
    }

    @Override
    public void unpark() {
        isUnparked = true;
        LockSupport.unpark(worker);
        if (isResting.get()) {
            TaskTimer.wake();
        }
    }

    @Override
    public synchronized void interrupt() {
        Thread running = worker;
        isInterrupted = true;
        if (running != null) {
            running.interrupt();
        }
        unpark();
    }

    @Override
    public boolean isAlive() {
        return isStarted && !ended.isDone();
    }

    @Override
    public boolean join(Duration timeout) {
        try {
            return !isAlive() || !Thread.currentThread().equals(worker)
                    && Scheduler.SYSTEM.awaitDone(ended, TimeUnit.NANOSECONDS.convert(timeout));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public void awaitEnd() {
        ScheduledThread.super.awaitEnd();
        WorkerPool.endIdleThreads();
    }
}
