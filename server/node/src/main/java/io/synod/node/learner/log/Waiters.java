package io.synod.node.learner.log;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds those who wait for a change of the delivered log. The writer takes no lock, and wakes only one waiting thread,
 * which wakes the other threads. Thread-safe.
 */
final class Waiters {

    private final ConcurrentLinkedQueue<Thread> threads = new ConcurrentLinkedQueue<>();
    /** Is null until somebody asks, so that a change allocates nothing. */
    private final AtomicReference<@Nullable CompletableFuture<Boolean>> next = new AtomicReference<>();

    /** Says that the log has changed. The change must be visible already. */
    void wake() {
        LockSupport.unpark(threads.poll());
        CompletableFuture<Boolean> awaited = next.get();
        if (awaited != null && next.compareAndSet(awaited, null)) {
            awaited.complete(true);
        }
    }

    CompletableFuture<Boolean> nextChange() {
        return Objects.requireNonNull(next.updateAndGet(open -> open == null ? new CompletableFuture<>() : open));
    }

    /** Waits until the log changes, the thread is unparked, or the time is over. The wait may also end early. */
    void parkUnless(BooleanSupplier hasChanged, long nanos) throws InterruptedException {
        threads.add(Thread.currentThread());
        // The reader checks again once it is queued, because a change just before that woke nobody.
        if (!hasChanged.getAsBoolean()) {
            LockSupport.parkNanos(this, nanos);
        }
        if (!threads.remove(Thread.currentThread())) {
            // The others stay in the queue, or each would do this too, and two would wake each other without end.
            List.copyOf(threads).forEach(LockSupport::unpark);
        }
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }
}
