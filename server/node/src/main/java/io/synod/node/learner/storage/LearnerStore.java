package io.synod.node.learner.storage;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.setup.LearnerRecovery;
import io.synod.learner.setup.StoreDamage;
import io.synod.learner.setup.SuspectLog;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.learner.record.RecordWindow;
import io.synod.node.part.ClusterClock;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.runtime.storage.StorageState;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a learner's delivered log and snapshots of the log's state, in the order in which they are handed over. Only
 * the loop's thread hands them over, and it never waits here. Any thread may read.
 */
public interface LearnerStore extends AutoCloseable {

    /**
     * Opens the store and returns the durable state. It is called once, before any other method.
     *
     * @throws io.synod.storage.StoreUnusableException if the learner must not or cannot start on this store
     */
    LearnerRecovery recover();

    /** Sets the receiver of the store's reports. It is called once, before anything is handed over. */
    void attach(StoreReports reports);

    /**
     * Takes the instance after the last one, which is the newest instance of a window. The window must keep each
     * instance above {@link #stored}.
     */
    void append(RecordWindow window, LogId logId);

    /** Returns the node's clock, which the store tells the timestamps of its instances. */
    ClusterClock clock();

    /** Takes a snapshot of the state after the last instance. */
    void snapshot(LearnerSnapshot snapshot);

    /** Replaces the store's contents with a snapshot that lies beyond the last instance. */
    void restore(LearnerSnapshot snapshot);

    /**
     * Notes an erasure, which is durable no later than its instance (rule E6). It is called right before the
     * {@link #append} of that instance, or before the {@link #restore} of a snapshot at that instance.
     *
     * @param batch the instance's batch; empty before a snapshot
     */
    void beginErasure(long instance, Bytes batch);

    /**
     * Returns the batches of the erasures that {@link #recover} found noted and not purged, by instance. None lies
     * beyond the last stored instance.
     */
    SortedMap<Long, Bytes> unfinishedErasures();

    /**
     * Replaces stored instances, and returns when reads see their new form. Instances that were cut meanwhile are left
     * out. One thread, not the loop's, rewrites and purges.
     *
     * @param instances instances up to {@link #stored}, in descending order
     * @throws IOException if the disk is full or the store is closed; the call may be repeated
     */
    void rewrite(List<Delivered> instances) throws IOException, InterruptedException;

    /** Replaces a snapshot, unless it was dropped meanwhile; otherwise as {@link #rewrite(List)}. */
    void rewrite(LearnerSnapshot snapshot) throws IOException, InterruptedException;

    /** Forgets a snapshot that cannot be rewritten, because the log after it is gone. */
    void dropSnapshot(long instance);

    /**
     * Removes from the store's files each record that was rewritten, cut, replaced, truncated or dropped, also before a
     * crash. Then it durably drops the notes of the erasures up to an instance.
     *
     * @throws IOException if the disk is full or the store is closed; the call may be repeated
     */
    void purge(long through) throws IOException, InterruptedException;

    /** Returns whether the store keeps no instances, so that those in memory are the whole log. */
    default boolean isInMemory() {
        return false;
    }

    /** Returns the first kept instance, or the instance after {@link #stored} if none is kept. */
    long first();

    /** Returns the instance up to which the log is durable. */
    long stored();

    /**
     * Returns an instance; null if it is not kept any more, or was not handed over yet.
     *
     * @throws RecordDamagedException if the instance is kept but unreadable; {@link #damage} reports it from then on
     */
    @Nullable
    Delivered read(long instance);

    /**
     * Returns some bytes of the record of a durable instance, without loading the rest.
     *
     * @param fromEnd how many bytes before the record's end the first wanted byte lies
     * @return an empty array if the bytes cannot be read; {@link #read} then tells why
     */
    default byte[] readPart(long instance, int fromEnd, int length) {
        return new byte[0];
    }

    /**
     * Returns the newest kept, durable snapshot at or below an instance; null if there is none.
     *
     * @throws RecordDamagedException if the snapshot is kept but unreadable
     */
    @Nullable
    LearnerSnapshot snapshotAtOrBelow(long instance);

    /** The instances of the durable snapshots that are kept, in ascending order. */
    List<Long> snapshots();

    /** Returns the known damage of the store, including damage that earlier runs found; null if none is known. */
    @Nullable
    StoreDamage damage();

    /** Notes for the next start that the stored log may be wrong. */
    void suspect(SuspectLog why);

    /** Returns the store's kind, directory, size and free disk space. */
    StorageState state();

    /** Returns the free bytes that {@link #state} reports, without measuring the store's files. */
    default long freeBytes() {
        return state().freeBytes();
    }

    /** Returns why the store has failed; null while it works. */
    @Nullable
    String failure();

    /**
     * Makes the handed-over changes durable as far as possible, and releases all resources, among them the window of
     * the last append. It may be called after {@link #recover} threw.
     */
    @Override
    void close();

    /** Has the instances up to one committed without waiting for a larger group, which would not come. */
    default void hurry(long instance) {}

    /**
     * Commits the instances that were handed over so far without the usual pause, and waits until they are durable. Any
     * thread but the loop's may call it.
     *
     * @return false if the store fails or the timeout passes first
     */
    default boolean flush(Duration timeout) throws InterruptedException {
        return true;
    }
}
