package io.synod.node.learner.log;

import io.synod.learner.output.Delivered;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Has a virtual thread that reads much of the log give up its processor every few milliseconds. Nothing preempts such a
 * thread, not even a read of the disk, so a few scans would hold up all other calls of a service.
 *
 * <p>The scans of a process rest at the same moments. A carrier stays with one queue until that is empty, so scans that
 * yielded or slept in turns would pass the processors among themselves, while new calls waited in another queue.
 */
final class ScanTurns {

    private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long REST_NANOS = TimeUnit.MICROSECONDS.toNanos(400);
    private static final AtomicLong REST_END_NANOS = new AtomicLong(System.nanoTime());

    /** The clock is read after so many bytes, so a short read never rests. */
    private static final int BYTES_A_LOOK = 1 << 20;

    /** Finding an instance counts as reading so many bytes. */
    private static final int BYTES_AN_INSTANCE = 16 << 10;

    private static final ThreadLocal<ScanTurns> OF_THREAD = ThreadLocal.withInitial(ScanTurns::new);

    private long bytes;
    private final long begunNanos = System.nanoTime();

    private ScanTurns() {}

    static void onRead(Delivered delivered) {
        if (Thread.currentThread().isVirtual()) {
            OF_THREAD.get().count(delivered.batch().length());
        }
    }

    private void count(int batchBytes) {
        bytes += BYTES_AN_INSTANCE + batchBytes;
        if (bytes < BYTES_A_LOOK) {
            return;
        }
        bytes = 0;
        long nowNanos = System.nanoTime();
        if (nowNanos - begunNanos >= TURN_NANOS) {
            REST_END_NANOS.updateAndGet(end -> nowNanos - end >= TURN_NANOS ? nowNanos + REST_NANOS : end);
            rest();
        }
    }

    /** A scan that gets a processor back only during a later rest takes part in that rest too. */
    private static void rest() {
        try {
            for (long nanos = restLeftNanos(); nanos > 0; nanos = restLeftNanos()) {
                TimeUnit.NANOSECONDS.sleep(nanos);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static long restLeftNanos() {
        return REST_END_NANOS.get() - System.nanoTime();
    }
}
