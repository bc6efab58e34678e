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
 * but one would meet a conflict. Turns only save work: the conditions keep updates correct without them. So nobody
 * waits long for a turn. Thread-safe.
 *
 * @param <H> the type of what an update leaves to the next update of the same streams
 */
public final class StreamTurns<H> {

    private final long turnNanosMax;
    private final long waitNanosMax;
    /** The newest turn of each stream that has any. The monitor of this field guards it. */
    private final Map<String, Turn> newest = new HashMap<>();
    /** The threads that wait for a turn or have one. The same monitor guards the set. */
    private final Set<Thread> threads = new HashSet<>();

    /**
     * @param turnMax the next update begins when a turn has lasted so long
     * @param waitMax an update begins when it has waited so long
     */
    public StreamTurns(Duration turnMax, Duration waitMax) {
        this.turnNanosMax = turnMax.toNanos();
        this.waitNanosMax = waitMax.toNanos();
    }

    /**
     * Waits for a turn, which the same thread must close. A thread that has a turn gets a further one at once, since it
     * might otherwise wait for itself.
     *
     * @param streams distinct names
     */
    public Turn take(List<String> streams) throws InterruptedException {
        List<Turn> ahead = new ArrayList<>();
        Turn turn;
        synchronized (newest) {
            turn = new Turn(threads.add(Thread.currentThread()) ? streams : List.of());
            // A turn joins the lines of all its streams at once, so no two turns wait for each other.
            for (String stream : turn.streams) {
                Turn before = newest.put(stream, turn);
                if (before != null) {
                    ahead.add(before);
                }
            }
        }
        try {
            long endNanos = System.nanoTime() + waitNanosMax;
            for (Turn before : ahead) {
                if (before.await(endNanos) && before.streams.equals(streams)) {
                    turn.heritage = before.heritage;
                }
            }
        } catch (InterruptedException e) {
            turn.close();
            throw e;
        }
        turn.begunNanos = System.nanoTime();
        return turn;
    }

    /** One update's place in the lines of its streams. */
    public final class Turn implements AutoCloseable {

        private final List<String> streams;
        private final CountDownLatch ended = new CountDownLatch(1);
        private volatile @Nullable Long begunNanos;
        private volatile @Nullable H heritage;

        private Turn(List<String> streams) {
            this.streams = streams;
        }

        /** Returns what an update of the same streams has left while this turn waited; null for nothing. */
        public @Nullable H heritage() {
            return heritage;
        }

        public void leave(@Nullable H toNext) {
            heritage = toNext;
        }

        /** Returns whether this turn has ended in time. */
        private boolean await(long endNanos) throws InterruptedException {
            long nanos;
            do {
                Long begun = begunNanos;
                long nowNanos = System.nanoTime();
                nanos = Math.min(endNanos - nowNanos, begun == null ? turnNanosMax : begun + turnNanosMax - nowNanos);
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
