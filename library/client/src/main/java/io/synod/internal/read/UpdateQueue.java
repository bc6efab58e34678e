package io.synod.internal.read;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Lets the updates of one client that share a stream run one after the other, in the order of their calls, since all
 * but one would meet a conflict. The queue only saves work: the conditions keep updates correct without it. So nobody
 * waits long in it. Thread-safe.
 *
 * @param <H> the type of what an update leaves to the next update of the same streams
 */
public final class UpdateQueue<H> {

    private final long permitNanosMax;
    private final long waitNanosMax;
    /** The newest permit of each stream that has any. The monitor of this field guards it. */
    private final Map<String, Permit> newest = new HashMap<>();
    /** The threads that wait for a permit or have one. The same monitor guards the set. */
    private final Set<Thread> threads = new HashSet<>();

    /**
     * @param permitMax the next update begins when a permit has been held so long
     * @param waitMax an update begins when it has waited so long
     */
    public UpdateQueue(Duration permitMax, Duration waitMax) {
        this.permitNanosMax = permitMax.toNanos();
        this.waitNanosMax = waitMax.toNanos();
    }

    /**
     * Waits for a permit, which the same thread must close. A thread that has a permit gets a further one at once,
     * since it might otherwise wait for itself.
     *
     * @param streams distinct names
     */
    public Permit take(List<String> streams) throws InterruptedException {
        List<Permit> ahead = new ArrayList<>();
        Permit permit;
        synchronized (newest) {
            permit = new Permit(threads.add(Thread.currentThread()) ? streams : List.of());
            // A permit joins the queues of all its streams at once, so no two permits wait for each other.
            for (String stream : permit.streams) {
                Permit before = newest.put(stream, permit);
                if (before != null) {
                    ahead.add(before);
                }
            }
        }
        try {
            long endNanos = System.nanoTime() + waitNanosMax;
            for (Permit before : ahead) {
                if (before.await(endNanos) && before.streams.equals(streams)) {
                    permit.heritage = before.heritage;
                }
            }
        } catch (InterruptedException e) {
            permit.close();
            throw e;
        }
        permit.begunNanos = System.nanoTime();
        return permit;
    }

    /** One update's place in the queues of its streams. */
    public final class Permit implements AutoCloseable {

        private final List<String> streams;
        private final CountDownLatch ended = new CountDownLatch(1);
        private volatile @Nullable Long begunNanos;
        private volatile @Nullable H heritage;

        private Permit(List<String> streams) {
            this.streams = streams;
        }

        /** Returns what an update of the same streams has left while this permit waited; null for nothing. */
        public @Nullable H heritage() {
            return heritage;
        }

        public void leave(@Nullable H toNext) {
            heritage = toNext;
        }

        /** Returns whether this permit was closed in time. */
        private boolean await(long endNanos) throws InterruptedException {
            long nanos;
            do {
                Long begun = begunNanos;
                long nowNanos = System.nanoTime();
                nanos = Math.min(endNanos - nowNanos,
                        begun == null ? permitNanosMax : begun + permitNanosMax - nowNanos);
                if (ended.await(nanos, TimeUnit.NANOSECONDS)) {
                    return true;
                }
            } while (nanos > 0);
            return false;
        }

        @Override
        public void close() {
            if (!streams.isEmpty()) {
                synchronized (newest) {
                    threads.remove(Thread.currentThread());
                    streams.forEach(stream -> newest.remove(stream, this));
                }
            }
            ended.countDown();
        }
    }
}
