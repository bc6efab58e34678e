package io.synod.submission;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Limits the total number of bytes that several threads hold. As long as some budget is left, taking bytes from it
 * costs one atomic operation. Thread-safe.
 */
public final class ByteBudget {

    private final long bytesMax;
    private final AtomicLong taken = new AtomicLong();
    private final AtomicInteger waiting = new AtomicInteger();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition given = lock.newCondition();
    private volatile boolean closed;

    public ByteBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /**
     * Takes the bytes if they fit into the budget, and returns whether they were taken. If the whole budget is free, a
     * request of any size succeeds.
     */
    public boolean tryTake(long bytes) {
        while (true) {
            long before = taken.get();
            if (before > 0 && before + bytes > bytesMax) {
                return false;
            }
            if (taken.compareAndSet(before, before + bytes)) {
                return true;
            }
        }
    }

    /**
     * Waits until some of the budget is free, and then takes the bytes even if that exceeds the budget. If a large
     * request had to wait until it fits, small requests could starve it.
     */
    public void take(long bytes) throws InterruptedException {
        // The bytes are never counted on trial, because a give() during the trial would see no room and wake nobody.
        for (long before = taken.get(); before < bytesMax || closed; before = taken.get()) {
            if (taken.compareAndSet(before, before + bytes)) {
                return;
            }
        }
        lock.lockInterruptibly();
        try {
            waiting.incrementAndGet();
            while (isUsedUp() && !closed) {
                given.await();
            }
            taken.addAndGet(bytes);
        } finally {
            waiting.decrementAndGet();
            lock.unlock();
        }
    }

    /** Gives bytes back to the budget. The call may wait briefly for a lock, but for nothing else. */
    public void give(long bytes) {
        if (taken.addAndGet(-bytes) < bytesMax && waiting.get() > 0) {
            wakeAll();
        }
    }

    /** Returns how many bytes are taken now. */
    public long taken() {
        return taken.get();
    }

    /** Returns whether {@link #take} would wait now. */
    public boolean isUsedUp() {
        return taken.get() >= bytesMax;
    }

    /** Wakes all threads that wait in {@link #take}. Later calls of {@link #take} do not wait. */
    public void close() {
        closed = true;
        wakeAll();
    }

    private void wakeAll() {
        lock.lock();
        try {
            given.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
