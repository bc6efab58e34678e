package io.synod.benchmarks.events;

import java.sql.SQLException;
import java.util.List;

/** The statements on which an application builds its own {@link Aggregates}. Each takes one round trip. */
interface EventTable {

    /** Returns the events of a stream from a version on. */
    List<byte[]> select(int caller, String stream, int version) throws SQLException;

    /** Writes events from a version on. Returns false, and writes none, if the stream has that version already. */
    boolean insert(int caller, String stream, int version, List<byte[]> events) throws SQLException;

    /** Returns the state after the events that a state lacks. */
    default int foldNew(int caller, String stream, int state, Aggregates.Fold fold) throws SQLException {
        int folded = state;
        for (byte[] event : select(caller, stream, state)) {
            folded = fold.apply(folded, event);
        }
        return folded;
    }
}
