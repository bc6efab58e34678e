package io.synod.submission;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** Bounds the bytes that several threads hold together. Taking costs one atomic operation while the budget is not used up. Thread-safe. */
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

    /** Takes the bytes if they fit, and returns whether they did. Any number fits while nothing is taken. */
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
     * Waits until some of the budget is free, and then takes the bytes even if they overdraw it. So small requests
     * cannot starve a large one.
     */
    public void take(long bytes) throws InterruptedException {
        if (taken.getAndAdd(bytes) < bytesMax || closed) {
            return;
        }
        taken.addAndGet(-bytes);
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

    /** Gives bytes back. It never waits for long. */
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

    /** Lets every thread that waits in {@link #take} go on, now and later. */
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
