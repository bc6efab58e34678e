package io.synod.runtime.thread;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Hands the steps of this JVM's repeating tasks to workers when they are due. Its thread runs no task's code, takes no
 * lock, and ends with the last task. Thread-safe.
 */
final class TaskTimer {

    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final Set<PooledTask> TASKS = ConcurrentHashMap.newKeySet();
    private static volatile @Nullable Thread thread;

    private TaskTimer() {}

    static synchronized void add(PooledTask task) {
        Thread running = thread;
        if (running == null || !running.isAlive()) {
            running = WorkerPool.newThread("synod-timer", TaskTimer::run);
            thread = running;
            running.start();
        }
        TASKS.add(task);
    }

    static synchronized void remove(PooledTask task) {
        Thread running = thread;
        if (TASKS.remove(task) && TASKS.isEmpty() && running != null) {
            thread = null;
            WorkerPool.retire(running);
            WorkerPool.dismissIdle();
        }
    }

    static boolean isRunning() {
        return thread != null;
    }

    static void wake() {
        LockSupport.unpark(thread);
    }

    private static void run() {
        Thread self = Thread.currentThread();
        boolean isFailureTold = false;
        while (self.equals(thread)) {
            long nanos = RETRY_NANOS;
            try {
                nanos = resumeDueTasks();
                isFailureTold = false;
            } catch (OutOfMemoryError e) {
                // The process may get no further thread just now. The task stays due.
                isFailureTold = isFailureTold || tell(e);
            }
            var unused = Thread.interrupted();
            Scheduler.SYSTEM.park(nanos);
        }
    }

    /** All periodic work would end with this thread, so it also outlives a report that fails. */
    private static boolean tell(OutOfMemoryError failure) {
        try {
            Thread.currentThread().getUncaughtExceptionHandler().uncaughtException(Thread.currentThread(), failure);
            return true;
        } catch (RuntimeException | OutOfMemoryError e) {
            return false;
        }
    }

    private static long resumeDueTasks() {
        long nowNanos = Scheduler.SYSTEM.nanoTime();
        long nanos = Long.MAX_VALUE;
        for (PooledTask task : TASKS) {
            nanos = Math.min(nanos, task.resumeIfDue(nowNanos));
        }
        return nanos;
    }
}
