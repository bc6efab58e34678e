package io.synod.runtime;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Says which thread drives a node. One thread does at a time, and it may leave the node for a commit or a side task. If that thread is not
 * back soon, another takes over, because a node that says nothing while its disk is slow would count as gone.
 */
final class LoopOwnership {

    private static final long AWAY_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(20);
    /** What a node may be silent for in addition; the sum is little more than a heartbeat's interval. */
    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(40);

    /** Holds the place of the thread that drives while it is away. */
    private record Away(Thread thread, long sinceNanos) {}

    private final LongSupplier nanoClock;
    /** The thread that drives, or an {@link Away}. */
    private final AtomicReference<@Nullable Object> holder = new AtomicReference<>();
    private volatile @Nullable Thread substitute;
    private volatile boolean ended;

    LoopOwnership(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /** Makes this thread the first that drives. */
    void begin() {
        holder.set(Thread.currentThread());
    }

    /** Leaves the node to whoever takes it over, until this thread is back. */
    void leave() {
        holder.set(new Away(Thread.currentThread(), nanoClock.getAsLong()));
    }

    /** Returns whether this thread drives the node; one that had left it is back, unless another has taken over. */
    boolean isHere() {
        Thread self = Thread.currentThread();
        Object held = holder.get();
        return held == self
                || (held instanceof Away away && away.thread == self && holder.compareAndSet(held, self));
    }

    /** Returns whether this thread drives the node, or has left it and nobody has taken over yet. */
    boolean isHereOrAway() {
        Object held = holder.get();
        return (held instanceof Away away ? away.thread : held) == Thread.currentThread();
    }

    /** If this thread has left the node, another takes over at once. */
    void giveUp() {
        if (holder.get() instanceof Away away && away.thread == Thread.currentThread()
                && holder.compareAndSet(away, new Away(away.thread, away.sinceNanos - 2 * AWAY_NANOS_MAX))) {
            LockSupport.unpark(substitute);
        }
    }

    /** Waits until the thread that drives is away for long, and takes over; returns false when the loop has ended. */
    boolean awaitTurn() {
        substitute = Thread.currentThread();
        while (!ended) {
            Object held = holder.get();
            if (held instanceof Away away && nanoClock.getAsLong() - away.sinceNanos > AWAY_NANOS_MAX
                    && holder.compareAndSet(held, Thread.currentThread())) {
                return true;
            }
            LockSupport.parkNanos(this, LOOK_NANOS);
            Thread.interrupted(); // it would not wait again
        }
        return false;
    }

    /** Nobody takes over any more. */
    void end() {
        ended = true;
        LockSupport.unpark(substitute);
    }
}
