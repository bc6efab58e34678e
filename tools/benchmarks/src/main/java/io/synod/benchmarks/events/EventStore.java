package io.synod.benchmarks.events;

import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.List;
import java.util.function.BiConsumer;

/** What an application does with an event store. Callers are numbered from 0, and each has one call under way. */
interface EventStore {

    /** Makes the next event of a stream from the events so far. */
    interface Decision {
        byte[] decide(List<byte[]> history);
    }

    /** An event to be loaded, which is the one with this number in its stream, counted from 0. */
    record Event(String stream, int version, ByteBuffer data) {}

    /** Reads a whole stream, with every append that succeeded before the call. */
    List<byte[]> read(int caller, String stream) throws SQLException;

    /** Reads a stream, and appends one event. Returns false, and appends nothing, if the stream has changed between. */
    boolean tryAppend(int caller, String stream, Decision decision) throws SQLException;

    /** Appends one event, and decides again after each conflict. */
    void update(int caller, String stream, Decision decision) throws SQLException;

    /** Hands over the first events of the streams with a prefix, in the order of the log; fewer if it has no more. */
    void replay(String prefix, int count, BiConsumer<String, byte[]> consumer)
            throws SQLException, InterruptedException;

    /**
     * Appends events without a condition. No other call may be under way.
     *
     * @param batchMax how many events a store that keeps batches may put into one batch
     */
    void load(List<Event> events, int batchMax) throws SQLException;
}
