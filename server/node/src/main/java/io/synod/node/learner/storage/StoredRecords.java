package io.synod.node.learner.storage;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.node.learner.record.LogRecords;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.learner.record.RecordWindow;
import io.synod.node.learner.segment.LogChange;
import io.synod.node.learner.segment.LogTable;
import io.synod.node.policy.retention.RetainedLog;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.InstanceRanges;
import io.synod.storage.ResourceExhaustedException;
import java.io.IOException;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Gives readers the records of a durable store: the instances that await their commit, and the durable records that are
 * kept and readable. Any thread may read. The store's thread reports commits, and opens and closes the table.
 */
final class StoredRecords {

    /** Works on the table, which stays open meanwhile. */
    @FunctionalInterface
    interface TableUser<E extends Exception> {
        void use(LogTable open) throws IOException, E;
    }

    private interface RecordReader {
        byte[] read(LogTable open, long instance) throws IOException;
    }

    /** Readers hold the read lock while they use the table, and the table is closed under the write lock. */
    private final ReentrantReadWriteLock tableUse = new ReentrantReadWriteLock();
    private final KnownDamage damage;

    private volatile @Nullable LogTable table;
    /** Has the instances that were handed over and are not durable yet; null until the first one is handed over. */
    private volatile @Nullable RecordWindow pending;
    private volatile long first = 1;
    private volatile long stored;
    /** The instances of durable snapshots. A commit replaces the whole set, so that no reader sees half of a commit. */
    private volatile NavigableSet<Long> snapshots = new TreeSet<>();

    /** @param damage is told of each record that cannot be read */
    StoredRecords(KnownDamage damage) {
        this.damage = damage;
    }

    /** Sets the table to read from. */
    void open(LogTable open) {
        table = open;
    }

    /** Sets the range and the snapshots that were found when the store was loaded. */
    void begin(RetainedLog range, Set<Long> durableSnapshots) {
        first(range.first());
        stored = range.last();
        snapshots = new TreeSet<>(durableSnapshots);
    }

    /** The first instance that is kept. */
    long first() {
        return first;
    }

    /** Sets the first instance that is kept. */
    void first(long instance) {
        if (instance != first) {
            first = instance;
            damage.keepFrom(instance);
        }
    }

    /** Returns the instance up to which the log is durable. */
    long stored() {
        return stored;
    }

    /** Makes the instances of a window readable while they await their commit. */
    void awaitIn(RecordWindow window) {
        pending = window;
    }

    /** Records that a commit is durable, and with it the log up to an instance. */
    void committed(List<LogChange> changes, long through) {
        NavigableSet<Long> kept = new TreeSet<>(snapshots);
        for (LogChange change : changes) {
            change.applyTo(kept);
        }
        snapshots = kept;
        stored = through;
        for (LogChange change : changes) {
            if (change instanceof LogChange.Awaited awaited) {
                awaited.durable().complete(true);
            }
        }
    }

    /**
     * Returns an instance; null if it is not kept any more, or was not handed over yet.
     *
     * @throws RecordDamagedException if the instance is kept but unreadable
     */
    @Nullable
    Delivered read(long instance) {
        RecordWindow window = pending;
        // If the window has dropped the instance meanwhile, the instance is durable now.
        Delivered waiting = window != null && instance > stored ? window.read(instance) : null;
        if (waiting != null) {
            return waiting;
        }
        if (instance < first || instance > stored) {
            return null;
        }
        try {
            Delivered delivered = load(instance);
            if (delivered == null && table != null) {
                throw new IOException("it is missing in the log");
            }
            return delivered;
        } catch (IOException e) {
            if (instance < first) {
                // The instance was cut during the read.
                return null;
            }
            requireDamage(instance, e);
            String what = String.valueOf(e.getMessage());
            damage.found(InstanceRanges.of(instance, instance), what);
            throw new RecordDamagedException(instance, damage.holes().around(instance), what, e);
        }
    }

    /** Reads as {@link LearnerStore#readPart} does. */
    byte[] readPart(long instance, int fromEnd, int length) {
        // No erasure can rewrite a damaged record, so its sound chunks may have erased values.
        if (instance < first || instance > stored || damage.holes().contains(instance)) {
            return new byte[0];
        }
        try {
            return bytes(instance, (open, at) -> open.readPart(at, fromEnd, length));
        } catch (IOException e) {
            // The read of the whole record follows, and tells damage from a cut and from an error of the host.
            return new byte[0];
        }
    }

    /**
     * Reads an instance from the table; returns null if the table has no record of it.
     *
     * @throws IOException if the record cannot be read or understood
     */
    @Nullable
    Delivered load(long instance) throws IOException {
        return decoded(instance, LogTable::read, LogRecords::read);
    }

    /**
     * Returns the newest kept, durable snapshot at or below an instance; null if there is none.
     *
     * @throws RecordDamagedException if the snapshot is kept but unreadable
     */
    @Nullable
    LearnerSnapshot snapshotAtOrBelow(long instance) {
        Long at = snapshots.floor(instance);
        try {
            LearnerSnapshot snapshot = at == null ? null : loadSnapshot(at);
            if (at != null && snapshot == null && snapshots.contains(at)) {
                damage.doubtSnapshots(true);
            }
            return snapshot;
        } catch (IOException e) {
            if (!snapshots.contains(at)) {
                // The snapshot was dropped during the read.
                return null;
            }
            requireDamage(at, e);
            damage.doubtSnapshots(true);
            throw new RecordDamagedException(at, String.valueOf(e.getMessage()), e);
        }
    }

    /** The instances of the durable snapshots that are kept, in ascending order. */
    List<Long> snapshots() {
        return List.copyOf(snapshots);
    }

    /**
     * Reads the snapshot at an instance from the table; returns null if the table has no record of it.
     *
     * @throws IOException if the record cannot be read or understood
     */
    @Nullable
    LearnerSnapshot loadSnapshot(long instance) throws IOException {
        return decoded(instance, LogTable::readSnapshot, LogRecords::snapshot);
    }

    private <T> @Nullable T decoded(long instance, RecordReader reader, BiFunction<Long, byte[], T> decoder)
            throws IOException {
        try {
            byte[] record = bytes(instance, reader);
            return record.length == 0 ? null : decoder.apply(instance, record);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Reads from the table, unless it is closed. */
    private byte[] bytes(long instance, RecordReader reader) throws IOException {
        tableUse.readLock().lock();
        try {
            LogTable open = table;
            return open == null ? new byte[0] : reader.read(open, instance);
        } finally {
            tableUse.readLock().unlock();
        }
    }

    private static void requireDamage(long instance, IOException cause) {
        if (cause instanceof ResourceExhaustedException) {
            // A read may have to open a file. The store is intact if the process has too many open files for that.
            throw ProblemException.unavailable("instance " + instance + " cannot be read now: " + cause.getMessage());
        }
    }

    /** Runs a copy, a check, a rewrite or a purge, which {@link #stopUpkeep} ends. */
    <E extends Exception> void use(TableUser<E> user) throws IOException, E {
        tableUse.readLock().lock();
        try {
            LogTable open = table;
            if (open == null) {
                throw new IOException("the store is closed");
            }
            user.use(open);
        } finally {
            tableUse.readLock().unlock();
        }
    }

    /** Makes a running rewrite or purge fail soon. {@link #close} would otherwise wait for its end. */
    void stopUpkeep() {
        LogTable open = table;
        if (open != null) {
            open.stopUpkeep();
        }
    }

    /** Releases the window, and closes the table once no reader uses it. Later reads find nothing in the table. */
    void close() {
        RecordWindow window = pending;
        if (window != null) {
            // No commit follows, so the store needs no record any more.
            window.release(window.last());
        }
        tableUse.writeLock().lock();
        try {
            LogTable open = table;
            table = null;
            if (open != null) {
                open.close();
            }
        } finally {
            tableUse.writeLock().unlock();
        }
    }
}
