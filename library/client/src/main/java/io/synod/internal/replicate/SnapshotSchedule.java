package io.synod.internal.replicate;

import io.synod.internal.Failure;
import io.synod.protocol.LogId;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Decides when a copy gives learners a snapshot: after so many instances or bytes of the log, and each day in which there was any, since learners
 * drop what is old. Unless another copy has done it in the meantime. One thread uses it.
 */
final class SnapshotSchedule {

    private static final long INSTANCES = 100_000;
    private static final long BYTES = 64L << 20;
    private static final Duration AGE = Duration.ofDays(1);
    private static final long LOOK_NANOS = TimeUnit.HOURS.toNanos(1);
    private static final long RETRY_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int TRIES = 3;
    private static final long TRY_MILLIS = 500;

    private enum State {
        /** None is due. */
        IDLE,
        /** One seems due: whether another copy has a newer one is asked, or one is being sent. */
        BUSY,
        /** One is due at the next instance's end. */
        DUE
    }

    private final String name;
    private final SnapshotStore store;
    private final LongSupplier nanoTime;
    /** Copies that began together are due one after the other. */
    private final double share = 1 + ThreadLocalRandom.current().nextDouble() / 2;
    private final AtomicReference<State> state = new AtomicReference<>(State.IDLE);
    /** That of the newest snapshot. */
    private volatile long instance;
    /** When learners are asked at the latest. */
    private volatile long lookNanos;
    /** Nothing is done before, since the last snapshot could not be stored. */
    private volatile long pausedUntilNanos;
    private volatile long pauseNanos = RETRY_NANOS;
    private long completedNanos;
    /** Whether the next look was put off. */
    private boolean isPutOff;
    /** The snapshot after which bytes were counted, and how many. */
    private long countedFrom;
    private long bytes;

    /** @param nanoTime a monotonic clock */
    SnapshotSchedule(String name, SnapshotStore store, LongSupplier nanoTime) {
        this.name = name;
        this.store = store;
        this.nanoTime = nanoTime;
        pausedUntilNanos = nanoTime.getAsLong();
        completedNanos = pausedUntilNanos;
        // A process may end soon, and the next one too.
        lookNanos = pausedUntilNanos;
    }

    private void lookLater() {
        lookNanos = nanoTime.getAsLong() + (long) (share * LOOK_NANOS);
    }

    /** The copy has the state of a stored snapshot. */
    void restored(long at) {
        instance = at;
    }

    /** There has never been a snapshot: the first is due at once, so that it is known that the machine exists. */
    void requireFirst() {
        state.set(State.DUE);
    }

    void read(int count) {
        bytes += count;
    }

    /**
     * An instance is complete.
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
            // All copies see the end of a silence at once.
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
            // Learners without a disk keep none.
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
            TimeUnit.MILLISECONDS.sleep(TRY_MILLIS);
        }
        pause();
        lookNanos = pausedUntilNanos;
        return State.IDLE;
    }

    private void pause() {
        pausedUntilNanos = nanoTime.getAsLong() + pauseNanos;
        pauseNanos = Math.min(LOOK_NANOS, 2 * pauseNanos);
    }

    private interface Task {
        State run() throws IOException, InterruptedException;
    }

    private void inBackground(Task task) {
        Thread.ofVirtual().name("synod-" + name + "-snapshot").start(() -> {
            State next = State.IDLE;
            try {
                next = task.run();
            } catch (IOException | Failure e) {
                pause();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                state.set(next);
            }
        });
    }
}
