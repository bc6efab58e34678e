package io.synod.submission.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class WorkersTests {

    @Test
    void tasksBeyondTheBoundWaitForAThreadAndNoThreadIsLeft() throws InterruptedException {
        Workers workers = new Workers("test-worker", 2);
        Set<Thread> used = ConcurrentHashMap.newKeySet();
        Semaphore begun = new Semaphore(0);
        Semaphore mayEnd = new Semaphore(0);
        for (int i = 0; i < 5; i++) {
            workers.execute(() -> {
                used.add(Thread.currentThread());
                begun.release();
                mayEnd.acquireUninterruptibly();
            });
        }
        begun.acquire(2);
        mayEnd.release(5);
        begun.acquire(3);
        workers.endThreads();

        assertThat(used).hasSize(2).noneMatch(Thread::isVirtual).noneMatch(Thread::isAlive);
    }

    @Test
    void tasksStillRunAfterOneHasThrownAndAfterTheThreadsWereEnded() {
        Workers workers = new Workers("test-worker", 1);
        workers.execute(() -> {
            throw new IllegalStateException("a task's fault ends nothing");
        });
        assertThat(CompletableFuture.supplyAsync(() -> 1, workers).join()).isEqualTo(1);
        workers.endThreads();
        assertThat(CompletableFuture.supplyAsync(() -> 2, workers).join()).isEqualTo(2);
        workers.endThreads();
    }
}
