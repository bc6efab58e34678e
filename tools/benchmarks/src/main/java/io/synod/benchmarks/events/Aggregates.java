package io.synod.benchmarks.events;

import java.sql.SQLException;
import java.util.function.IntFunction;

/** How one application runs commands. A stream's state is its length. Callers are those of an {@link EventStore}. */
interface Aggregates {

    /** Gives the state after an event. */
    interface Fold {
        int apply(int state, byte[] event);
    }

    /** Reads a stream, and keeps its state if the application has a cache. No command may be under way on it. */
    void warm(int caller, String stream) throws SQLException;

    /** Appends the event that a function makes of the state, and decides again after each conflict. */
    void run(int caller, String stream, IntFunction<byte[]> decide) throws SQLException, InterruptedException;
}
