package io.synod.node.oldstore;

import io.synod.protocol.Bytes;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.LogId;
import io.synod.retention.Retention.Mark;
import java.io.IOException;
import java.util.NavigableMap;

/** The log in a learner's store of an earlier format. Its instances and snapshots have today's records. */
public interface OldLog extends AutoCloseable {

    /**
     * What a store holds.
     *
     * @param last {@code first - 1} if no instance is kept
     * @param snapshots how many bytes the record of each readable snapshot has, by instance
     * @param erasures the batches of the erasures that are not carried out yet, by instance
     * @param damage the first error that was met on the way, as in a snapshot that is left out; empty for none
     */
    record Contents(
            LogId log,
            long first,
            long last,
            NavigableMap<Long, Mark> marks,
            NavigableMap<Long, Integer> snapshots,
            NavigableMap<Long, Bytes> erasures,
            String damage) {}

    /**
     * The outcome of a {@link #scan}.
     *
     * @param holes the kept instances that are missing or damaged
     * @param damage the first error; empty if there was none
     */
    record Scanned(InstanceRanges holes, String damage) {}

    /** Takes the records of a scan. */
    @FunctionalInterface
    interface Visitor {
        void visit(long instance, byte[] record) throws IOException;
    }

    Contents contents();

    /** Returns how many bytes the store's files have. Its records have no more. */
    long bytes() throws IOException;

    /**
     * Reads the kept instances in their order.
     *
     * @param noted the holes that the store has noted. Next to damage, a huge one is not searched for records
     * @throws IOException if a read fails for another reason than wrong bytes, so that it may succeed later
     */
    Scanned scan(InstanceRanges noted, Visitor visitor) throws IOException;

    /** Returns the record of an instance, or an empty array if there is none. */
    byte[] read(long instance) throws IOException;

    /** Returns the record of a snapshot, or an empty array if there is none. */
    byte[] readSnapshot(long instance) throws IOException;

    @Override
    void close();
}
