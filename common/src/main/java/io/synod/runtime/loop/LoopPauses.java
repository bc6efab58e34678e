package io.synod.runtime.loop;

import io.synod.runtime.thread.Activities;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Measures the <em>pauses</em> of a loop, which are the times in which its node cannot react. A pause lasts from one
 * read of the socket until the loop reads again or begins to wait. A wait is no pause, except for its part after the
 * deadline.
 *
 * <p>Only time makes this class forget a pause, so readers do not affect each other. The thread that drives the node
 * reports to this class, and any thread may ask it.
 */
final class LoopPauses {

    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(10);
    /** The present period and six whole periods are kept, so that one scrape a minute misses no pause. */
    private static final int PERIODS = 7;
    private static final long NOT_RUNNING = Long.MIN_VALUE;

    /** A busy loop has shorter pauses by itself. */
    private static final long LONG_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(100);
    /** One pause that is over, however long it was, must not look like many. */
    private static final long LONG_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

    private record Longest(long period, long nanos) {}

    private final AtomicReferenceArray<@Nullable Longest> byPeriod = new AtomicReferenceArray<>(PERIODS);
    /** When the present pause began. While the loop waits, this is the deadline of the wait. */
    private final AtomicLong sinceNanos = new AtomicLong(NOT_RUNNING);
    private final AtomicLong sumNanos = new AtomicLong();
    private boolean waits;

    /** Notes that the loop is about to read its socket. */
    void onRead(long nowNanos) {
        endPause(nowNanos, nowNanos);
        waits = false;
    }

    /** Notes that the loop is about to wait for work. A wait of 0 or less means that a deadline has passed. */
    void onWait(long nowNanos, long waitNanos) {
        endPause(nowNanos, nowNanos + Math.max(0, waitNanos));
        waits = true;
    }

    /** Notes that the loop has ended. The time from now on is no pause. */
    void onEnd() {
        sinceNanos.set(NOT_RUNNING);
    }

    private void endPause(long nowNanos, long nextSinceNanos) {
        long nanos = presentNanos(nowNanos);
        long period = Math.floorDiv(nowNanos, PERIOD_NANOS);
        int index = Math.floorMod(period, PERIODS);
        Longest longest = byPeriod.get(index);
        if (longest == null || longest.period != period || longest.nanos < nanos) {
            byPeriod.set(index, new Longest(period, nanos));
        }
        if (nanos >= LONG_NANOS_MIN) {
            sumNanos.addAndGet(Math.min(nanos, LONG_NANOS_MAX));
        }
        sinceNanos.lazySet(nextSinceNanos);
        Activities.recordIfSlow(waits ? "late wake-up" : "long round", nanos);
    }

    private long presentNanos(long nowNanos) {
        long since = sinceNanos.get();
        return since == NOT_RUNNING ? 0 : Math.max(0, nowNanos - since);
    }

    /** Returns the longest pause that has ended in the last 60 to 70 seconds, or that still lasts. */
    long longestNanos(long nowNanos) {
        long nanos = presentNanos(nowNanos);
        long period = Math.floorDiv(nowNanos, PERIOD_NANOS);
        for (int index = 0; index < PERIODS; index++) {
            Longest longest = byPeriod.get(index);
            if (longest != null && period - longest.period < PERIODS) {
                nanos = Math.max(nanos, longest.nanos);
            }
        }
        return nanos;
    }

    long sumNanos() {
        return sumNanos.get();
    }
}
