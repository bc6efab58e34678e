package io.synod.node.learner.storage;

import io.synod.protocol.Bytes;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.LogId;
import io.synod.retention.Retention.Mark;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;

/**
 * The engine operations that a learner's store needs. One thread makes one commit at a time, and any thread may read.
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
     * The outcome of a {@linkplain LogUpkeep#check check}.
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

    LogUpkeep upkeep();

    /** Returns the damaged and missing files that mendings have dropped. It does not wait for the disk. */
    default List<DroppedFiles.Folder> droppedFiles() {
        return List.of();
    }

    /** Makes remnants of the dropped files that have come back, and deletes the folders that are spent. */
    default void reviewDroppedFiles(List<DroppedFiles.Folder> spent) throws IOException {}

    /** Removes from the files what a truncation has dropped, so that they show it to nobody who reads them singly. */
    default void mergeTruncation() throws IOException, InterruptedException {}

    /** Makes a running rewrite or purge, and each later one, fail soon. Any thread may call it. */
    void stopErasing();

    /** Prepares for closing, so that the next start replays less. It must not be called after a failed commit. */
    void settle();
}
