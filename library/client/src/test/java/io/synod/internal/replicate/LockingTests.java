package io.synod.internal.replicate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class LockingTests {

    @Test
    @SuppressWarnings("LockNotBeforeTry") // the test gives the lock back when the other thread waits for it
    void aVirtualThreadWaitsOutsideTheQueueAndKeepsItsInterrupt() throws Exception {
        ReentrantLock lock = new ReentrantLock();
        lock.lock();
        FutureTask<Boolean> taking = new FutureTask<>(() -> {
            Thread.currentThread().interrupt();
            Locking.lock(lock);
            return lock.isHeldByCurrentThread() && Thread.interrupted();
        });
        Thread waiter = Thread.startVirtualThread(taking);
        await().until(() -> waiter.getState() == Thread.State.WAITING
                || waiter.getState() == Thread.State.TIMED_WAITING);

        assertThat(lock.hasQueuedThreads()).isFalse();
        lock.unlock();
        assertThat(taking.get()).isTrue();
    }

    @Test
    @SuppressWarnings("LockNotBeforeTry") // the test gives the lock back when the reader has given up
    void aVirtualReaderDoesNotOvertakeAWaitingWriter() throws Exception {
        ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
        lock.readLock().lock();
        Thread writer = Thread.ofPlatform().start(() -> Locking.lock(lock.writeLock()));
        await().until(lock::hasQueuedThreads);

        FutureTask<Boolean> reading = new FutureTask<>(
                () -> Locking.tryLock(lock.readLock(), TimeUnit.MILLISECONDS.toNanos(10)));
        Thread.startVirtualThread(reading);

        assertThat(reading.get()).isFalse();
        lock.readLock().unlock();
        writer.join();
    }
}
