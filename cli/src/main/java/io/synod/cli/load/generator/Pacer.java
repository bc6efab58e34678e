package io.synod.cli.load.generator;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Hands values to a target when they are due and the window has room, and sleeps in between. Without a {@link Schedule}
 * a value is due as soon as there is room. One thread calls {@link #run}; any thread may call the other methods.
 */
final class Pacer {

    /**
     * The thread wakes for the schedule at most this often, because it may share few cores with the servers. The wait
     * counts as latency.
     */
    private static final long TICK_NANOS = TimeUnit.MICROSECONDS.toNanos(200);
    /** For so long after the end, values that were due before the end are still sent. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long DRAIN_SECONDS_MAX = 20;
    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final int window;
    private final @Nullable Schedule schedule;
    private final AtomicInteger underWay = new AtomicInteger();
    private volatile @Nullable Thread thread;
    private volatile boolean waitsForRoom;
    private volatile boolean stopped;
    private volatile long stoppedNanos;

    Pacer(int window, @Nullable Schedule schedule) {
        this.window = window;
        this.schedule = schedule;
    }

    /**
     * Submits values until {@link #stop}, and waits until they have ended. Returns at once when the load has failed.
     *
     * @param unsent is told how long the values have waited that were due and never found room
     */
    void run(LoadTarget.Submitter submitter, BooleanSupplier failed, Schedule.Waits unsent) throws IOException {
        thread = Thread.currentThread();
        while (!failed.getAsBoolean() && hasMore()) {
            long nowNanos = System.nanoTime();
            long[] dueNanos = take(nowNanos, window - underWay.get());
            if (dueNanos.length > 0) {
                underWay.addAndGet(dueNanos.length);
                submitter.submit(dueNanos);
            }
            rest(nowNanos);
        }
        if (schedule != null && !failed.getAsBoolean()) {
            schedule.tellWaits(System.nanoTime(), unsent);
        }
        drain(failed);
    }

    private boolean hasMore() {
        return !stopped
                || (schedule != null && schedule.unsent() > 0 && System.nanoTime() - stoppedNanos < GRACE_NANOS);
    }

    private long[] take(long nowNanos, int room) {
        if (schedule != null) {
            return schedule.take(nowNanos, room);
        }
        long[] dueNanos = new long[room];
        Arrays.fill(dueNanos, nowNanos);
        return dueNanos;
    }

    private void rest(long wokenNanos) {
        if (schedule != null) {
            long nanos = Math.max(schedule.nextDueNanos() - wokenNanos, TICK_NANOS);
            LockSupport.parkNanos(wokenNanos + nanos - System.nanoTime());
            if (!schedule.isHeldUp()) {
                return;
            }
        }
        // The flag is set before the window is looked at, so a value that ends after the look wakes this thread.
        waitsForRoom = true;
        if (underWay.get() >= window) {
            LockSupport.parkNanos(LOOK_NANOS);
        }
        waitsForRoom = false;
    }

    private void drain(BooleanSupplier failed) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(DRAIN_SECONDS_MAX);
        while (underWay.get() > 0 && !failed.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                throw new CommandFailure(ExitStatus.FAILED,
                        underWay.get() + " values have no outcome " + DRAIN_SECONDS_MAX + " s after the load");
            }
            LockSupport.parkNanos(LOOK_NANOS);
        }
    }

    /** Gives the room of values that have ended to other values. */
    void ended(int count) {
        underWay.addAndGet(-count);
        if (waitsForRoom) {
            wake();
        }
    }

    /** Begins the schedule again, without the values that wait. */
    void restart(long nowNanos) {
        if (schedule != null) {
            schedule.restart(nowNanos);
            wake();
        }
    }

    /** Lets no further value become due. */
    void stop() {
        stoppedNanos = System.nanoTime();
        if (schedule != null) {
            schedule.endAt(stoppedNanos);
        }
        stopped = true;
        wake();
    }

    private void wake() {
        LockSupport.unpark(thread);
    }
}
