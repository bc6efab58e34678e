package io.synod.internal.replicate;

import io.synod.internal.Failure;
import io.synod.protocol.LogId;
import io.synod.runtime.Threads;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a copy gives learners a snapshot. A snapshot is due after a number of instances or bytes of the log. It is also due each day in
 * which the log grew, because learners drop old values. No snapshot is due if another copy has stored one meanwhile. The thread that applies
 * the log uses the schedule; any thread may ask whether a snapshot is due, or require one.
 */
final class SnapshotSchedule {

    private static final long INSTANCES = 100_000;
    private static final long BYTES = 64L << 20;
    private static final Duration AGE = Duration.ofDays(1);
    private static final long LOOK_NANOS = TimeUnit.HOURS.toNanos(1);
    private static final long RETRY_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(1);

    private enum State {
        /** No snapshot is due. */
        IDLE,
        /** Learners are being asked whether another copy has stored a newer snapshot, or a snapshot is being sent. */
        BUSY,
        /** A snapshot is due at the next check. */
        DUE
    }

    private final String name;
    private final SnapshotStore store;
    private final CopyStatus status;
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
    private volatile boolean isRequired;

    /** The object's commands since the newest snapshot have this many bytes. */
    private volatile long unsavedBytes;

    private long completedNanos;
    /** Is true if the next question to learners was put off. */
    private boolean isPutOff;
    /** The bytes of the log are counted from the snapshot at this instance on. */
    private long countedFrom;
    private long bytes;

    /** @param nanoTime a monotonic clock */
    SnapshotSchedule(String name, SnapshotStore store, CopyStatus status, LongSupplier nanoTime) {
        this.name = name;
        this.store = store;
        this.status = status;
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
        unsavedBytes = 0;
        isRequired = false;
    }

    /** Makes a snapshot due at once. */
    void require() {
        isRequired = true;
    }

    /** Says that another copy takes a snapshot now. */
    void takenElsewhere() {
        unsavedBytes = 0;
    }

    /** Counts a value of the log. */
    void read(int count) {
        bytes += count;
    }

    /** Counts a command of the object. A learner appends those to the checkpoint, so that its instance does not tell how old the state is. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // one thread at a time applies the log
    void command(int count) {
        unsavedBytes += count;
    }

    long unsavedBytes() {
        return unsavedBytes;
    }

    /** Returns whether this copy should take a snapshot at a check. */
    boolean isDue() {
        State now = state.get();
        return now == State.DUE
                || now == State.IDLE && (isRequired || unsavedBytes >= share * BYTES) && !store.areDiskless()
                        && nanoTime.getAsLong() - pausedUntilNanos >= 0;
    }

    /** Returns whether a snapshot is due or under way. */
    boolean isPending() {
        return state.get() == State.BUSY || isDue();
    }

    /** Says that the copy has applied an instance, and asks learners whether a snapshot is due if that may be so. */
    void complete(long last) {
        if (countedFrom != instance) {
            countedFrom = instance;
            bytes = 0;
        }
        if (state.get() == State.IDLE && !isRequired && last > instance && maybeDue(last)) {
            state.set(State.BUSY);
            isPutOff = false;
            boolean isMuch = bytes >= share * BYTES;
            inBackground(() -> look(last, isMuch));
        }
    }

    /**
     * Takes a snapshot, and stores it once it is known to be good.
     *
     * @param current writes the state as it is
     * @param agreed is completed if the other copies have the same state
     */
    void take(LogId log, long last, Supplier<ObjectMachine.Saved> current, CompletableFuture<Void> agreed) {
        if (!log.isKnown() || state.getAndSet(State.BUSY) == State.BUSY) {
            isRequired = true;
            return;
        }
        isRequired = false;
        unsavedBytes = 0;
        try {
            ObjectMachine.Saved saved = current.get();
            Runnable storable = status.onceStorable();
            inBackground(() -> store(log, last, saved, storable, agreed));
        } catch (RuntimeException e) {
            status.warnOfState(e);
            tryLater();
            state.set(State.IDLE);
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

    private State store(LogId log, long at, ObjectMachine.Saved saved, Runnable storable,
            CompletableFuture<Void> agreed) throws IOException, InterruptedException {
        try {
            saved.check().run();
            storable.run();
            agreed.get();
        } catch (ExecutionException e) {
            // The copy differs, and loads another state.
            return State.IDLE;
        } catch (RuntimeException e) {
            status.warnOfState(e);
            tryLater();
            return State.IDLE;
        }
        store.store(log, at, saved.bytes());
        status.clear(CopyStatus.Concern.SNAPSHOTS);
        instance = at;
        pauseNanos = RETRY_NANOS;
        lookLater();
        return State.IDLE;
    }

    private void tryLater() {
        isRequired = true;
        pause();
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
                status.warn(CopyStatus.Concern.SNAPSHOTS,
                        "has not stored a snapshot, and tries again later: " + e.getMessage());
                tryLater();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                state.set(next);
            }
        });
    }

    /** Waits a moment for a snapshot that is being stored, and then gives it up. Any thread may call it. */
    void close() {
        Thread last = background;
        if (last != null) {
            Threads.awaitEnd(last);
            last.interrupt();
        }
    }
}
