package io.synod.node.learner.index;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.ValueRun;
import io.synod.protocol.Bytes;
import io.synod.protocol.entry.LabeledCopy;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.PriorityQueue;
import java.util.Set;

/**
 * Goes backwards through the instances that deliver values of some streams, or have copies of such values. An erasure
 * needs the copies too: a duplicate or a failed append has the same bytes. Not thread-safe.
 */
public final class StreamCopies {

    /** Asks an index. */
    @FunctionalInterface
    interface Search {

        /** Returns the last instance up to one that may have a copy of a stream's value; 0 if none has. */
        long lastUpTo(Bytes stream, long instance);
    }

    private record Next(Bytes stream, long instance) {}

    private final PriorityQueue<Next> next = new PriorityQueue<>(Comparator.comparingLong(Next::instance).reversed());
    private final Search search;

    StreamCopies(Collection<Bytes> streams, long last, Search search) {
        this.search = search;
        streams.forEach(stream -> next.add(new Next(stream, search.lastUpTo(stream, last))));
    }

    /** Returns the next lower instance that may have a copy; 0 after the lowest. */
    public long previous() {
        long instance = next.isEmpty() ? 0 : next.element().instance;
        while (instance > 0 && next.element().instance == instance) {
            Bytes stream = next.remove().stream;
            next.add(new Next(stream, search.lastUpTo(stream, instance - 1)));
        }
        return instance;
    }

    /**
     * Returns the streams of the copies in an instance's batch that the instance does not deliver from there. Erased
     * copies count, since a repair may bring the instance back as it was, after the index has seen it.
     */
    public static Set<Bytes> undeliveredIn(Delivered delivered) {
        Bytes batch = delivered.batch();
        Set<Bytes> streams = new HashSet<>();
        int run = 0;
        for (LabeledCopy copy : LabeledCopy.allIn(batch)) {
            // The copies, and the runs that lie in the batch, both come in the order of their offsets.
            int at = copy.value().whole().offsetIn(batch);
            while (run < delivered.runs().size() && endOf(delivered.runs().get(run), batch) <= at) {
                run++;
            }
            if (run == delivered.runs().size() || delivered.runs().get(run).body().offsetIn(batch) > at) {
                streams.addAll(copy.value().streams());
            }
        }
        return streams;
    }

    /** Returns the offset in the batch at which a run ends; 0 for a run of values that had waited for their turn. */
    private static int endOf(ValueRun run, Bytes batch) {
        int start = run.body().offsetIn(batch);
        return start < 0 ? 0 : start + run.body().length();
    }
}
