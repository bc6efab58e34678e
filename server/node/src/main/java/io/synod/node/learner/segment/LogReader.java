package io.synod.node.learner.segment;

import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.retention.Retention.Mark;
import io.synod.storage.ResourceExhaustedException;
import java.io.IOException;
import java.util.NavigableMap;

/** Reads the records of a learner's store. Any thread may read. */
public interface LogReader extends AutoCloseable {

    /**
     * The contents of a store.
     *
     * @param logId the log, or {@link LogId#UNKNOWN} while there is none
     * @param first the first instance that is kept
     * @param last the last instance that is kept; {@code first - 1} if there is none
     * @param marks the places where the log can be cut; the first mark is where the log is cut now
     * @param snapshots how many bytes each snapshot has, by instance
     * @param erasures the batches of the erasures that are noted, by instance
     */
    record Loaded(
            LogId logId,
            long first,
            long last,
            NavigableMap<Long, Mark> marks,
            NavigableMap<Long, Integer> snapshots,
            NavigableMap<Long, Bytes> erasures) {

        /** Returns the inconsistency in these contents, in words; empty if there is none. */
        public String fault() {
            long base = snapshots.isEmpty() ? 0 : snapshots.lastKey();
            boolean sound = base >= first - 1 && base <= last && (base == 0 || marks.floorKey(base) != null);
            return sound ? ""
                    : "it keeps instances " + first + " to " + last + ", and the newest snapshot is at " + base;
        }
    }

    /**
     * Returns what the store holds now. The instances of damaged or missing files count as kept. The newest snapshots
     * are left out up to one that can be read.
     */
    Loaded load() throws IOException;

    /**
     * Returns the record of an instance, or an empty array if there is none. A cut instance may still have a record.
     *
     * @throws ResourceExhaustedException if the host keeps the file from being read, which is no damage
     * @throws IOException if the record is damaged, or its file is missing
     */
    byte[] read(long instance) throws IOException;

    /** Returns the record of a snapshot, or an empty array if there is none. It throws as {@link #read} does. */
    byte[] readSnapshot(long instance) throws IOException;

    @Override
    void close();
}
