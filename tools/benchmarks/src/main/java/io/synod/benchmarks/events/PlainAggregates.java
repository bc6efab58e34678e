package io.synod.benchmarks.events;

import java.sql.SQLException;
import java.util.List;
import java.util.function.IntFunction;

/** Runs commands on a table in the usual way: each attempt selects and folds the whole stream, and inserts. */
record PlainAggregates(EventTable table, Aggregates.Fold fold) implements Aggregates {

    @Override
    public void warm(int caller, String stream) throws SQLException {
        table.select(caller, stream, 0);
    }

    @Override
    public void run(int caller, String stream, IntFunction<byte[]> decide) throws SQLException {
        int state;
        do {
            state = table.foldNew(caller, stream, 0, fold);
        } while (!table.insert(caller, stream, state, List.of(decide.apply(state))));
    }
}
