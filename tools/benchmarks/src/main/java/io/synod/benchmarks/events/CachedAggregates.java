package io.synod.benchmarks.events;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;

/**
 * Runs commands on a table with the shortcuts of Synod's aggregates. A command decides on a kept state, a conflict
 * selects only what is new, and the commands that wait for one stream share an insert. Thread-safe.
 */
final class CachedAggregates implements Aggregates {

    /** One caller at a time, the writer, uses the state. This object's monitor guards the other fields. */
    private static final class KeptStream {
        volatile int state;
        private final List<IntFunction<byte[]>> waiting = new ArrayList<>();
        private long called;
        private long written;
        private boolean hasWriter;
        private boolean hasFailed;

        /** Returns the commands that the caller must write; none if another caller has written this command. */
        synchronized List<IntFunction<byte[]>> join(IntFunction<byte[]> command) throws InterruptedException {
            waiting.add(command);
            long number = ++called;
            while (hasWriter && written < number) {
                wait();
            }
            if (hasFailed) {
                throw new IllegalStateException("the insert of another command has failed");
            }
            if (written >= number) {
                return List.of();
            }
            hasWriter = true;
            List<IntFunction<byte[]>> commands = List.copyOf(waiting);
            waiting.clear();
            return commands;
        }

        synchronized void leave(int commands, boolean areWritten) {
            written += commands;
            hasFailed = !areWritten;
            hasWriter = false;
            notifyAll();
        }
    }

    private final EventTable table;
    private final Fold fold;
    private final Map<String, KeptStream> streams = new ConcurrentHashMap<>();

    CachedAggregates(EventTable table, Fold fold) {
        this.table = table;
        this.fold = fold;
    }

    private KeptStream kept(String stream) {
        return streams.computeIfAbsent(stream, _ -> new KeptStream());
    }

    @Override
    public void warm(int caller, String stream) throws SQLException {
        kept(stream).state = table.foldNew(caller, stream, 0, fold);
    }

    @Override
    public void run(int caller, String stream, IntFunction<byte[]> decide) throws SQLException, InterruptedException {
        KeptStream kept = kept(stream);
        List<IntFunction<byte[]>> commands = kept.join(decide);
        if (commands.isEmpty()) {
            return;
        }
        boolean areWritten = false;
        try {
            int before = kept.state;
            kept.state = write(caller, stream, before, commands);
            areWritten = true;
        } finally {
            kept.leave(commands.size(), areWritten);
        }
    }

    /** Returns the state after the commands. */
    private int write(int caller, String stream, int kept, List<IntFunction<byte[]>> commands) throws SQLException {
        int before = kept;
        while (true) {
            List<byte[]> events = new ArrayList<>();
            int state = before;
            for (IntFunction<byte[]> command : commands) {
                events.add(command.apply(state));
                state = fold.apply(state, events.getLast());
            }
            if (table.insert(caller, stream, before, events)) {
                return state;
            }
            before = table.foldNew(caller, stream, before, fold);
        }
    }
}
