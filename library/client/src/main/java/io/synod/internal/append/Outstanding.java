package io.synod.internal.append;

import java.util.Objects;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Lets a thread wait for the values that are under way now, while other threads submit more. It takes no lock, because
 * the event loop ends the values. Thread-safe.
 */
final class Outstanding {

    /** The values that have begun between two calls of {@link #await}. */
    static final class Generation {

        /** Counts the values, and one each while this generation is the newest and while the one before it is open. */
        private final AtomicLong open;
        private final Phaser ended = new Phaser(1);
        private volatile @Nullable Generation next;

        private Generation(long open) {
            this.open = new AtomicLong(open);
        }

        void end(int values) {
            Generation at = this;
            for (int count = values; at.open.addAndGet(-count) == 0; count = 1) {
                at.ended.arrive();
                at = Objects.requireNonNull(at.next);
            }
        }
    }

    private final AtomicReference<Generation> newest = new AtomicReference<>(new Generation(1));

    /** Counts values, and returns where each of them must be ended once. */
    Generation begin(int values) {
        while (true) {
            Generation present = Objects.requireNonNull(newest.get());
            long open = present.open.get();
            if (open > 0 && present.open.compareAndSet(open, open + values)) {
                return present;
            }
        }
    }

    /** Waits until all values that have begun before this call have ended. Returns false if the time is up. */
    boolean await(long nanos) throws InterruptedException {
        Generation next = new Generation(2);
        Generation last = newest.getAndSet(next);
        last.next = next;
        last.end(1);
        try {
            last.ended.awaitAdvanceInterruptibly(0, nanos, TimeUnit.NANOSECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        }
    }
}
