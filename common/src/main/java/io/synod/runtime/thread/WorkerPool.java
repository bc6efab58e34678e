package io.synod.runtime.thread;

import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The threads that run all {@link PooledTask}s of this JVM. A task never waits for a thread, so one that hangs delays
 * no other. The pool has no lock, because a thread that queues for a lock behind a virtual thread waits until that
 * thread has a carrier. Thread-safe.
 */
final class WorkerPool {

    static final String THREAD_NAME = "synod-worker";

    private static final long IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** This is longer than the usual periods, so that periodic work does not start a thread each time. */
    private static final long IDLE_NANOS_WITH_TIMER = TimeUnit.SECONDS.toNanos(2);

    /** The newest is used first, so that surplus workers end. Whoever removes a worker decides what it does next. */
    private static final Deque<Worker> IDLE = new ConcurrentLinkedDeque<>();
    private static final Queue<Thread> ENDING = new ConcurrentLinkedQueue<>();

    private WorkerPool() {}

    /** Runs one step of a task. */
    static void run(PooledTask task) {
        Worker idle = IDLE.pollFirst();
        Worker worker = idle == null ? new Worker() : idle;
        worker.next = task;
        if (idle == null) {
            worker.thread.start();
        } else {
            LockSupport.unpark(worker.thread);
        }
    }

    /** The thread serves all callers, so it takes nothing over from the caller that happens to start it. */
    @SuppressWarnings("ThreadPriorityCheck") // this only undoes the priority that a new thread inherits
    static Thread newThread(String name, Runnable body) {
        return Thread.ofPlatform().daemon().name(name).priority(Thread.NORM_PRIORITY)
                .inheritInheritableThreadLocals(false).unstarted(body);
    }

    /** Wakes a thread that was told to end, and notes it for {@link #endIdleThreads}. */
    static void retire(Thread thread) {
        ENDING.removeIf(earlier -> !earlier.isAlive());
        ENDING.add(thread);
        LockSupport.unpark(thread);
    }

    static void dismissIdle() {
        IDLE.forEach(Worker::dismissIfIdle);
    }

    static void endIdleThreads() {
        dismissIdle();
        Threads.awaitEndOfAll(List.copyOf(ENDING));
    }

    private static final class Worker implements Runnable {
        private final Thread thread = newThread(THREAD_NAME, this);
        private volatile @Nullable PooledTask next;
        private volatile boolean isDismissed;

        @Override
        public void run() {
            while (awaitTask()) {
                runTask();
            }
        }

        private void runTask() {
            PooledTask task = Objects.requireNonNull(next);
            next = null;
            long restNanos = Scheduler.END;
            try {
                restNanos = task.runStep();
                // Whoever sees the task's end must find this worker among the idle ones, in order to end it.
                IDLE.addFirst(this);
            } finally {
                task.afterStep(restNanos);
            }
        }

        private boolean awaitTask() {
            long endNanos = Scheduler.SYSTEM.nanoTime() + (TaskTimer.isRunning() ? IDLE_NANOS_WITH_TIMER : IDLE_NANOS);
            while (next == null && !isDismissed) {
                long nanos = endNanos - Scheduler.SYSTEM.nanoTime();
                if (nanos > 0 || !dismissIfIdle()) {
                    var unused = Thread.interrupted();
                    LockSupport.parkNanos(nanos > 0 ? nanos : IDLE_NANOS);
                }
            }
            return !isDismissed;
        }

        private boolean dismissIfIdle() {
            boolean wasIdle = IDLE.remove(this);
            if (wasIdle) {
                isDismissed = true;
                retire(thread);
            }
            return wasIdle;
        }
    }
}
