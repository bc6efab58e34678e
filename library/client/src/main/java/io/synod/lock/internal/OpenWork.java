package io.synod.lock.internal;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Counts the calls and commands of a process that could still leave a request in the table. Thread-safe. */
public final class OpenWork {

    private int count;

    /** Counts one more piece of work, for which {@link #end} must follow. */
    public synchronized void begin() {
        count++;
    }

    /** Says that a piece of work can leave nothing more in the table. */
    public synchronized void end() {
        if (--count == 0) {
            notifyAll();
        }
    }

    /** Waits until no work is open, a time is over, or the thread is interrupted. The interrupt stays set. */
    public synchronized void awaitNone(Duration time) {
        long endNanos = System.nanoTime() + time.toNanos();
        try {
            for (long left = time.toNanos(); count > 0 && left > 0; left = endNanos - System.nanoTime()) {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
