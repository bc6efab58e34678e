package io.synod.submission.concurrent;

import java.util.Objects;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Limits the total number of bytes that several threads hold. As long as some budget is left, taking bytes from it
 * costs one atomic operation. Thread-safe.
 */
public final class ByteBudget {

    private final long bytesMax;
    private final AtomicLong taken = new AtomicLong();

    /**
     * Threads wait for this phaser's only arrival; null if none waits. A lock would let a virtual thread that has no
     * carrier hold up the event loop, which gives the bytes back. A future would run a waiting pool thread's other
     * tasks on its stack, where they would wait too.
     */
    private final AtomicReference<@Nullable Phaser> given = new AtomicReference<>();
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
        while (true) {
            long before = taken.get();
            if (before >= bytesMax && !closed) {
                awaitGiven();
            } else if (taken.compareAndSet(before, before + bytes)) {
                return;
            }
        }
    }

    private void awaitGiven() throws InterruptedException {
        Phaser own = new Phaser(1);
        Phaser shared = Objects.requireNonNullElse(given.compareAndExchange(null, own), own);
        // The phaser is published before this check, so a thread that gives bytes back after the check finds it.
        if (isUsedUp() && !closed) {
            shared.awaitAdvanceInterruptibly(0);
        }
    }

    /** Gives bytes back to the budget. The call never waits. */
    public void give(long bytes) {
        if (taken.addAndGet(-bytes) < bytesMax && given.get() != null) {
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
        Phaser awaited = given.getAndSet(null);
        if (awaited != null) {
            awaited.arrive();
        }
    }
}
