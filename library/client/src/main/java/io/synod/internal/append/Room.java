package io.synod.internal.append;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** Bounds what is under way. Taking costs one atomic operation while there is room. Thread-safe. */
final class Room {

    private final long max;
    private final AtomicLong taken = new AtomicLong();
    private final AtomicInteger waiting = new AtomicInteger();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition given = lock.newCondition();
    private volatile boolean closed;

    /** @param max what may be taken at a time; one that finds anything left is let in */
    Room(long max) {
        this.max = max;
    }

    /** Takes some, as soon as there is any. */
    void take(long amount) throws InterruptedException {
        if (taken.getAndAdd(amount) < max || closed) {
            return;
        }
        taken.addAndGet(-amount);
        lock.lockInterruptibly();
        try {
            waiting.incrementAndGet();
            while (taken.get() >= max && !closed) {
                given.await();
            }
            taken.addAndGet(amount);
        } finally {
            waiting.decrementAndGet();
            lock.unlock();
        }
    }

    /** Gives some back; never waits for long. */
    void give(long amount) {
        if (taken.addAndGet(-amount) < max && waiting.get() > 0) {
            lock.lock();
            try {
                given.signalAll();
            } finally {
                lock.unlock();
            }
        }
    }

    /** What is taken now. */
    long taken() {
        return taken.get();
    }

    /** Nobody waits any more. */
    void close() {
        closed = true;
        lock.lock();
        try {
            given.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
