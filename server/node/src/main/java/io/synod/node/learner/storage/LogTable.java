package io.synod.node.learner.storage;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.protocol.Bytes;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.LogId;
import io.synod.retention.Retention.Mark;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.function.BiConsumer;

/**
 * The engine operations that a learner's store needs. One thread makes one commit at a time, and any thread may read.
 * One other thread at a time may check, mend, fill, rewrite and purge meanwhile.
 */
public interface LogTable extends LogReader {

    /**
     * The contents of an engine.
     *
     * @param commit the number of the last commit, which the other components include
     * @param logId the log, or {@link LogId#UNKNOWN} while there is none
     * @param first the first instance that is kept
     * @param last the last instance that is kept; {@code first - 1} if there is none
     * @param marks the places where the log can be cut; the first mark is where the log is cut now
     * @param snapshots how many bytes each snapshot has, by instance
     * @param erasures the batches of the erasures that are noted, by instance
     */
    record Loaded(
            long commit,
            LogId logId,
            long first,
            long last,
            NavigableMap<Long, Mark> marks,
            NavigableMap<Long, Integer> snapshots,
            NavigableMap<Long, Bytes> erasures) {

        /** Returns the inconsistency in these contents, in words; empty if there is none. */
        String fault() {
            long base = snapshots.isEmpty() ? 0 : snapshots.lastKey();
            boolean sound = base >= first - 1 && base <= last && (base == 0 || marks.floorKey(base) != null);
            return sound ? ""
                    : "it keeps instances " + first + " to " + last + ", and the newest snapshot is at " + base;
        }
    }

    /**
     * The outcome of a {@linkplain #check check}.
     *
     * @param covered the instances that were checked; some of them may be cut
     * @param bytes how many bytes were read
     * @param unreadable those of the covered instances that are missing or damaged
     * @param what the first error, with its file; empty if there was none
     */
    record Checked(InstanceRanges.Range covered, long bytes, InstanceRanges unreadable, String what) {}

    /**
     * Reads which instances, marks and snapshots the engine holds. It is called once, before the first commit. Damaged
     * or missing files of instances and snapshots do not fail it. Their instances count as kept, and a snapshot that
     * cannot be read is left out.
     *
     * @throws IOException if another record cannot be read or understood
     */
    Loaded load() throws IOException;

    /**
     * Makes changes durable, all or none.
     *
     * @param commit the commit's number, one above the last
     * @throws IOException if the changes are not known to be durable
     */
    void commit(long commit, List<LogChange> changes) throws IOException;

    /**
     * Reads the record of each instance in a range, so that the engine compares it with its checksum.
     *
     * @throws IOException if a record is missing or damaged
     */
    void requireReadable(long first, long last) throws IOException;

    /**
     * Copies the durable state, while commits may go on.
     *
     * @param directory the target directory, which this method creates
     */
    void copyTo(Path directory) throws IOException;

    /**
     * Reads the file that has a committed instance anew, so that the engine compares all of it with its checksums. An
     * instance in no file is checked together with some of its neighbours. A damaged file that has lost no kept record
     * is mended at once.
     *
     * @throws IOException if the check cannot be made now, which says nothing about the records
     */
    Checked check(long instance) throws IOException, InterruptedException;

    /**
     * Checks the files that have no instances, and mends those that are damaged. A snapshot that cannot be read has no
     * record afterwards.
     *
     * @return how many bytes were read
     */
    long mendOtherFiles() throws IOException, InterruptedException;

    /**
     * Replaces the damaged or missing files of some instances by files with the records that can still be read. The
     * other instances have no record afterwards. A crash loses no readable record, and readers miss none meanwhile.
     */
    void mend(InstanceRanges.Range instances) throws IOException, InterruptedException;

    /**
     * Durably stores the records of instances that are missing, damaged or cut, and mends their files if necessary.
     * Cut instances are kept only once a {@link LogChange.Prepended} follows, with no reclaim or purge in between.
     *
     * @param instances consecutive instances in ascending order, none after the last committed one
     */
    void fill(List<Delivered> instances) throws IOException, InterruptedException;

    /**
     * Sets who is told, with the error, of the unreadable instances that any mending is about to drop. A rewrite and a
     * purge mend the damaged files that they meet.
     */
    void whenUnreadable(BiConsumer<InstanceRanges, String> listener);

    /** Returns the damaged and missing files that mendings have dropped. It does not wait for the disk. */
    default List<DroppedFiles.Folder> droppedFiles() {
        return List.of();
    }

    /** Makes remnants of the dropped files that have come back, and deletes the folders that are spent. */
    default void reviewDroppedFiles(List<DroppedFiles.Folder> spent) throws IOException {}

    /** Removes from the files what a truncation has dropped, so that they show it to nobody who reads them singly. */
    default void mergeTruncation() throws IOException, InterruptedException {}

    /** Frees the disk space of cut instances where that is cheap. */
    void reclaim(long first);

    /** Durably replaces the records of committed instances, except those that are cut. */
    void rewrite(List<Delivered> instances) throws IOException, InterruptedException;

    /** Durably replaces the record of a committed snapshot, unless the snapshot is dropped. */
    void rewrite(LearnerSnapshot snapshot) throws IOException, InterruptedException;

    /**
     * Removes from the files each record that was rewritten, cut or dropped before the call.
     *
     * @return how many bytes of files were rewritten since the previous purge
     */
    long purge() throws IOException, InterruptedException;

    /** Makes a running rewrite or purge, and each later one, fail soon. Any thread may call it. */
    void stopErasing();

    /** Prepares for closing, so that the next start replays less. It must not be called after a failed commit. */
    void settle();
}
