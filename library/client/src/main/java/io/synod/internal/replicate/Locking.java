package io.synod.internal.replicate;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;

/**
 * Takes locks that the application's threads share with the library's. A lock wakes only the first thread of its queue.
 * If that is a virtual thread without a carrier, all threads behind it wait although the lock is free. So a virtual
 * thread never joins the queue, and tries again after a pause.
 */
final class Locking {

    private static final long PAUSE_NANOS_MIN = TimeUnit.MICROSECONDS.toNanos(20);
    private static final long PAUSE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(5);
    /** Most holders give the lock back sooner than a pause would end. */
    private static final int SPINS = 100;

    private Locking() {}

    /** Does what {@link Lock#lock} does. */
    @SuppressWarnings("LockNotBeforeTry") // the caller gives the lock back
    static void lock(Lock lock) {
        if (!Thread.currentThread().isVirtual()) {
            lock.lock();
            return;
        }
        boolean wasInterrupted = false;
        for (boolean isTaken = false; !isTaken;) {
            try {
                isTaken = tryLock(lock, Long.MAX_VALUE);
            } catch (InterruptedException e) {
                wasInterrupted = true;
            }
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Does what {@link Lock#tryLock(long, TimeUnit)} does. */
    static boolean tryLock(Lock lock, long timeoutNanos) throws InterruptedException {
        if (!Thread.currentThread().isVirtual()) {
            return lock.tryLock(timeoutNanos, TimeUnit.NANOSECONDS);
        }
        long leftNanos = timeoutNanos;
        long pauseNanos = PAUSE_NANOS_MIN;
        int spinsLeft = SPINS;
        // Unlike tryLock(), this call lets a waiting writer go before a reader.
        while (!lock.tryLock(0, TimeUnit.NANOSECONDS)) {
            if (spinsLeft > 0) {
                spinsLeft--;
                Thread.onSpinWait();
            } else if (leftNanos <= 0) {
                return false;
            } else {
                LockSupport.parkNanos(lock, pauseNanos);
                leftNanos -= pauseNanos;
                pauseNanos = Math.min(2 * pauseNanos, PAUSE_NANOS_MAX);
            }
        }
        return true;
    }
}
