package io.synod.internal.replicate;

import io.synod.internal.Failure;
import io.synod.protocol.LogId;
import io.synod.runtime.Threads;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a copy gives learners a snapshot. A snapshot is due after a number of instances or bytes of the log. It is also due each day in
 * which the log grew, because learners drop old values. No snapshot is due if another copy has stored one meanwhile. One thread uses the schedule.
 */
final class SnapshotSchedule {

    private static final System.Logger logger = System.getLogger(SnapshotSchedule.class.getName());

    private static final long INSTANCES = 100_000;
    private static final long BYTES = 64L << 20;
    private static final Duration AGE = Duration.ofDays(1);
    private static final long LOOK_NANOS = TimeUnit.HOURS.toNanos(1);
    private static final long RETRY_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int TRIES = 3;
    private static final long TRY_MILLIS = 500;

    private enum State {
        /** No snapshot is due. */
        IDLE,
        /** Learners are being asked whether another copy has stored a newer snapshot, or a snapshot is being sent. */
        BUSY,
        /** A snapshot is due at the end of the next instance. */
        DUE
    }

    private final String name;
    private final SnapshotStore store;
    private final LongSupplier nanoTime;
    /** This factor stretches the intervals, so that copies that began together are due one after the other. */
    private final double share = 1 + ThreadLocalRandom.current().nextDouble() / 2;
    private final AtomicReference<State> state = new AtomicReference<>(State.IDLE);
    /** The newest snapshot is at this instance. */
    private volatile long instance;
    /** Learners are asked for their newest snapshot at this time at the latest. */
    private volatile long lookNanos;
    /** Nothing is done before this time, because the last snapshot could not be stored. */
    private volatile long pausedUntilNanos;
    private volatile long pauseNanos = RETRY_NANOS;
    private volatile @Nullable Thread background;
    private final CountDownLatch closed = new CountDownLatch(1);
    private long completedNanos;
    /** Is true if the next question to learners was put off. */
    private boolean isPutOff;
    /** The bytes of the log are counted from the snapshot at this instance on. */
    private long countedFrom;
    private long bytes;

    /** @param nanoTime a monotonic clock */
    SnapshotSchedule(String name, SnapshotStore store, LongSupplier nanoTime) {
        this.name = name;
        this.store = store;
        this.nanoTime = nanoTime;
        pausedUntilNanos = nanoTime.getAsLong();
        completedNanos = pausedUntilNanos;
        // The first question is due at once, because a series of short processes would otherwise never store a snapshot.
        lookNanos = pausedUntilNanos;
    }

    private void lookLater() {
        lookNanos = nanoTime.getAsLong() + (long) (share * LOOK_NANOS);
    }

    /** Says that the copy has restored the snapshot at this instance. */
    void restored(long at) {
        instance = at;
    }

    /** Says that there has never been a snapshot. The first is due at once, so that learners know that the object exists. */
    void requireFirst() {
        state.set(State.DUE);
    }

    void read(int count) {
        bytes += count;
    }

    /**
     * Says that the copy has applied an instance, and takes a snapshot if one is due.
     *
     * @param current writes the state as it is
     */
    void complete(LogId log, long last, Supplier<byte[]> current) {
        if (countedFrom != instance) {
            countedFrom = instance;
            bytes = 0;
        }
        if (state.get() == State.DUE && log.isKnown()) {
            state.set(State.BUSY);
            SnapshotStore.Snapshot snapshot = new SnapshotStore.Snapshot(log, last, current.get());
            inBackground(() -> store(snapshot));
        } else if (state.get() == State.IDLE && last > instance && maybeDue(last)) {
            state.set(State.BUSY);
            isPutOff = false;
            boolean isMuch = bytes >= share * BYTES;
            inBackground(() -> look(last, isMuch));
        }
    }

    private boolean maybeDue(long last) {
        long now = nanoTime.getAsLong();
        if (now - completedNanos > QUIET_NANOS && now - lookNanos >= 0 && !isPutOff) {
            // All copies see the end of a silence at once, so each waits a random time.
            lookNanos = now + ThreadLocalRandom.current().nextLong(QUIET_NANOS);
            isPutOff = true;
        }
        completedNanos = now;
        return now - pausedUntilNanos >= 0
                && (last - instance >= share * INSTANCES || bytes >= share * BYTES || now - lookNanos >= 0);
    }

    private State look(long last, boolean isMuch) throws InterruptedException {
        lookLater();
        SnapshotStore.Newest newest = store.askNewest();
        if (newest == null) {
            // Learners without a disk keep no snapshots.
            instance = last;
            return State.IDLE;
        }
        if (newest.instance() == 0 || last - newest.instance() >= INSTANCES / 2
                || isMuch && newest.instance() <= instance
                || newest.age().compareTo(AGE) >= 0) {
            return State.DUE;
        }
        instance = newest.instance();
        return State.IDLE;
    }

    private State store(SnapshotStore.Snapshot snapshot) throws InterruptedException {
        // This copy may be ahead of the learners for a moment.
        for (int i = 0; i < TRIES; i++) {
            if (store.store(snapshot) > 0) {
                instance = snapshot.instance();
                pauseNanos = RETRY_NANOS;
                lookLater();
                return State.IDLE;
            }
            if (closed.await(TRY_MILLIS, TimeUnit.MILLISECONDS)) {
                break;
            }
        }
        warn(store.lastRefusal());
        pause();
        lookNanos = pausedUntilNanos;
        return State.IDLE;
    }

    private void warn(@Nullable String cause) {
        if (cause != null && closed.getCount() > 0) {
            logger.log(System.Logger.Level.WARNING,
                    () -> "A snapshot of '" + name + "' was not stored, and is tried again later: " + cause);
        }
    }

    private void pause() {
        pausedUntilNanos = nanoTime.getAsLong() + pauseNanos;
        pauseNanos = Math.min(LOOK_NANOS, 2 * pauseNanos);
    }

    private interface Task {
        State run() throws IOException, InterruptedException;
    }

    private void inBackground(Task task) {
        background = Thread.ofVirtual().name("synod-" + name + "-snapshot").start(() -> {
            State next = State.IDLE;
            try {
                next = task.run();
            } catch (IOException | Failure e) {
                warn(String.valueOf(e.getMessage()));
                pause();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                state.set(next);
            }
        });
    }

    /** Waits a moment for a snapshot that is being stored, and tries no more after it. Any thread may call it. */
    void close() {
        closed.countDown();
        Thread last = background;
        if (last != null) {
            Threads.awaitEnd(last);
        }
    }
}
