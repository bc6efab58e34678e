package io.synod.node.learner.segment;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The files of a running learner's log. One thread commits, and one other thread at a time checks, fills, rewrites or
 * purges. Any thread may read or copy. After a failed sync the table takes no more changes (rule S2).
 */
public interface LogTable extends LogReader {

    /** Opens the table in a directory. Tests and the simulation put delays and checks around the real table. */
    @FunctionalInterface
    interface Opener {

        /** The table of production. */
        Opener SEGMENTS = (directory, identity, owner) -> SegmentedLog.open(directory, identity, owner,
                SegmentedLog.SEGMENT_BYTES);

        /** @throws IOException if the host keeps the table from being opened; no damage of a file does */
        LogTable open(Path directory, StoreIdentity identity, LogOwner owner) throws IOException;
    }

    /**
     * The outcome of a {@link #check}.
     *
     * @param covered the instances that were checked; some of them may be cut
     * @param bytes how many bytes were read
     * @param unreadable those of the covered instances that are kept, and are missing or damaged
     * @param what the first error, with its file; empty if there was none
     */
    record Checked(Range covered, long bytes, InstanceRanges unreadable, String what) {}

    /**
     * The outcome of {@link #checkOtherFiles}.
     *
     * @param bytes how many bytes were read
     * @param lostSnapshots the instances of the snapshots that cannot be read, which the caller must drop
     */
    record CheckedOthers(long bytes, List<Long> lostSnapshots) {}

    /**
     * Returns some bytes of an instance's record, and reads and checks only their chunks (rule G2). It throws as
     * {@link #read} does.
     *
     * @param fromEnd how many bytes before the record's end the first wanted byte lies
     * @return an empty array if there is no record, or if it lacks those bytes
     */
    byte[] readPart(long instance, int fromEnd, int length) throws IOException;

    /**
     * Makes changes durable. A crash may leave only some of them, as rule G3 says.
     *
     * @throws IOException if the changes are not known to be durable
     */
    void commit(List<LogChange> changes) throws IOException;

    /**
     * Copies the durable state, by links where the disk allows. The copy is not synced.
     *
     * @param directory an existing, empty directory
     * @param from the copy may leave out the instances before this one
     */
    void copyTo(Path directory, long from) throws IOException;

    /**
     * Reads the file of a committed instance anew. A damaged file that has lost no kept record is repaired at once.
     *
     * @throws IOException if the check cannot be made now, which says nothing about the records
     */
    Checked check(long instance) throws IOException, InterruptedException;

    /** Checks the snapshots, repairs the state, and frees the space of the instances that are cut. */
    CheckedOthers checkOtherFiles() throws IOException, InterruptedException;

    /** Makes remnants of the files that the table does not use, as of a file that an operator has put back. */
    void sortOutStrays() throws IOException;

    /** Replaces the damaged or missing files of some instances by files with the records that can still be read. */
    void rewriteDamaged(Range instances) throws IOException, InterruptedException;

    /**
     * Durably stores the records of instances that are missing, damaged or cut. Cut instances are kept only once a
     * {@link LogChange.Prepended} follows, with no cut or purge in between.
     *
     * @param instances consecutive instances in ascending order, none after the last committed one
     */
    void insert(List<Delivered> instances) throws IOException, InterruptedException;

    /** Durably replaces the records of committed instances, except those that are cut. */
    void rewrite(List<Delivered> instances) throws IOException, InterruptedException;

    /** Durably replaces the record of a committed snapshot, unless the snapshot is dropped. */
    void rewrite(LearnerSnapshot snapshot) throws IOException, InterruptedException;

    /** Removes from the table's directory each record that was rewritten, cut or dropped before the call. */
    void purge() throws IOException, InterruptedException;

    /** Makes a running fill, rewrite or repair, and each later one, fail soon. Any thread may call it. */
    void stopUpkeep();
}
