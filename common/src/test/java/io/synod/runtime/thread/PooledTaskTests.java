package io.synod.runtime.thread;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class PooledTaskTests {

    private static final Duration SOON = Duration.ofSeconds(10);

    private final Scheduler scheduler = Scheduler.SYSTEM;
    private final Semaphore ran = new Semaphore(0);

    @Test
    void tasksThatHangOrThrowDelayNoOtherTask() throws InterruptedException {
        Semaphore mayEnd = new Semaphore(0);
        scheduler.newTask("failing", () -> {
            throw new IllegalStateException("a task's fault ends no other task");
        }).start();
        for (int i = 0; i < 40; i++) {
            scheduler.newTask("hung", () -> {
                ran.release();
                mayEnd.acquireUninterruptibly();
                return Scheduler.END;
            }).start();
        }
        try (PeriodicTask renewals = new PeriodicTask("renewals")) {
            ran.acquire(40);
            renewals.start(ran::release, Duration.ZERO, Duration.ofMillis(1));
            assertThat(ran.tryAcquire(10, 10, TimeUnit.SECONDS)).isTrue();
        } finally {
            mayEnd.release(40);
        }
    }

    @Test
    void restingTasksHoldNoThread() throws InterruptedException {
        Set<Thread> used = ConcurrentHashMap.newKeySet();
        List<PeriodicTask> tasks = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            tasks.add(new PeriodicTask("resting"));
            tasks.getLast().start(() -> {
                used.add(Thread.currentThread());
                ran.release();
            }, Duration.ZERO, Duration.ofHours(1));
            ran.acquire();
        }
        tasks.forEach(PeriodicTask::close);
        assertThat(used).hasSizeLessThan(50).noneMatch(Thread::isAlive);
        assertThat(ran.availablePermits()).isZero();
    }

    @Test
    void noUnparkIsLostWhileAStepEnds() throws InterruptedException {
        AtomicInteger steps = new AtomicInteger();
        ScheduledThread task = scheduler.newTask("woken", () -> {
            ran.release();
            return steps.incrementAndGet() > 1_000 ? Scheduler.END : Long.MAX_VALUE;
        });
        task.start();
        for (int i = 0; i < 1_000; i++) {
            ran.acquire();
            task.unpark();
        }
        assertThat(task.join(SOON)).isTrue();
    }

    @Test
    void anInterruptReachesItsTaskAndNotTheWorkersNext() throws InterruptedException {
        ScheduledThread first = scheduler.start("first", () -> {
            while (!Thread.currentThread().isInterrupted()) {
                scheduler.park(Long.MAX_VALUE);
            }
        });
        first.interrupt();
        assertThat(first.join(SOON)).isTrue();
        Semaphore mayEnd = new Semaphore(0);
        CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
        scheduler.start("second", () -> {
            ran.release();
            mayEnd.acquireUninterruptibly();
            interrupted.complete(Thread.interrupted());
        });
        ran.acquire();
        first.interrupt();
        mayEnd.release();
        assertThat(interrupted.join()).isFalse();
    }

    @Test
    void aWorkerHasTheCallersClassLoaderOnlyDuringTheTask() {
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        ClassLoader ofCaller = new ClassLoader(before) {};
        CompletableFuture<ClassLoader> seen = new CompletableFuture<>();
        CompletableFuture<Thread> worker = new CompletableFuture<>();
        Thread.currentThread().setContextClassLoader(ofCaller);
        try {
            assertThat(scheduler.start("loading", () -> {
                worker.complete(Thread.currentThread());
                seen.complete(Thread.currentThread().getContextClassLoader());
            }).join(SOON)).isTrue();
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
        assertThat(seen.join()).isSameAs(ofCaller);
        assertThat(worker.join().getContextClassLoader()).isNotSameAs(ofCaller);
    }
}
