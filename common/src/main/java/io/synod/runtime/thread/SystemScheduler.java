package io.synod.runtime.thread;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The scheduler of production. It uses platform threads, since an application may occupy all carriers. */
final class SystemScheduler implements Scheduler {

    private record PlatformThread(Thread thread) implements ScheduledThread {

        @Override
        public void start() {
            thread.start();
        }

        @Override
        public void unpark() {
            LockSupport.unpark(thread);
        }

        @Override
        public void interrupt() {
            thread.interrupt();
        }

        @Override
        public boolean isAlive() {
            return thread.isAlive();
        }

        @Override
        public boolean join(Duration timeout) {
            try {
                return !thread.isAlive() || !thread.equals(Thread.currentThread()) && thread.join(timeout);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public long currentTimeMillis() {
        return System.currentTimeMillis();
    }

    @Override
    public ScheduledThread newThread(String name, Runnable body) {
        return new PlatformThread(Thread.ofPlatform().name(name).daemon().unstarted(body));
    }

    @Override
    public ScheduledThread newTask(String name, LongSupplier step) {
        return new PooledTask(name, step, true);
    }

    @Override
    public ScheduledThread start(String name, Runnable body) {
        ScheduledThread task = new PooledTask(name, () -> {
            body.run();
            return END;
        }, false);
        task.start();
        return task;
    }

    @Override
    public void park(long nanos) {
        if (nanos == Long.MAX_VALUE) {
            LockSupport.park();
        } else {
            LockSupport.parkNanos(nanos);
        }
    }

    @Override
    public void sleep(Duration time) throws InterruptedException {
        Thread.sleep(time);
    }

    @Override
    public <T extends @Nullable Object> T await(CompletableFuture<T> future, long timeoutNanos)
            throws InterruptedException, ExecutionException, TimeoutException {
        return timeoutNanos == Long.MAX_VALUE ? future.get() : future.get(timeoutNanos, TimeUnit.NANOSECONDS);
    }
}
