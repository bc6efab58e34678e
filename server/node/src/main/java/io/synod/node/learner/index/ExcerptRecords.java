package io.synod.node.learner.index;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.ValueRun;
import io.synod.node.learner.log.Excerpts;
import io.synod.protocol.Bytes;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.stream.LabeledValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Cuts an instance into {@link Excerpts}. A stream with a large value in the instance gets a <i>partial</i> excerpt,
 * which sends readers to the log. It still has the small values, because they lead an erasure to their other streams.
 */
final class ExcerptRecords {

    /** A value is small if its copies for all its streams together have at most so many bytes. */
    static final int COPIES_BYTES_MAX = 2 << 10;

    /** The batch of a partial excerpt. */
    private static final Bytes PARTIAL = Bytes.wrap(new byte[1]);

    private static final class Gathered {
        final List<ValueRun> runs = new ArrayList<>(2);
        boolean isPartial;

        void add(ValueRun value, boolean isSmall) {
            isPartial |= !isSmall;
            // A value may name a stream twice.
            if (isSmall && (runs.isEmpty() || runs.getLast().firstIndex() != value.firstIndex())) {
                runs.add(value);
            }
        }
    }

    private ExcerptRecords() {}

    static boolean isWhole(Delivered excerpt) {
        return !excerpt.batch().equals(PARTIAL);
    }

    /** Returns the excerpts of an instance by their streams. */
    static Map<Bytes, Delivered> allIn(Delivered delivered) {
        Map<Bytes, Gathered> streams = new HashMap<>();
        delivered.runs().forEach(run -> gather(run, streams));
        Bytes batch = delivered.batch();
        Bytes time = LogEntry.Timestamp.stampOf(batch) == LogEntry.Timestamp.NONE ? Bytes.EMPTY
                : batch.slice(batch.length() - LogEntry.Timestamp.BYTES, LogEntry.Timestamp.BYTES);
        Map<Bytes, Delivered> excerpts = HashMap.newHashMap(streams.size());
        streams.forEach((name, values) -> excerpts.put(name,
                new Delivered(delivered.instance(), values.isPartial ? PARTIAL : time, values.runs)));
        return excerpts;
    }

    private static void gather(ValueRun run, Map<Bytes, Gathered> streams) {
        int passed = 0;
        for (Bytes value : run.values()) {
            LabeledValue labeled = LabeledValue.of(value);
            if (labeled != null) {
                ValueRun alone = new ValueRun(run.session(), run.firstNumber() + passed, 1, run.firstIndex() + passed,
                        run.body().slice(value.offsetIn(run.body()) - Integer.BYTES, Integer.BYTES + value.length()));
                List<Bytes> names = labeled.streams();
                for (Bytes name : names) {
                    streams.computeIfAbsent(name, any -> new Gathered())
                            .add(alone, (long) value.length() * names.size() <= COPIES_BYTES_MAX);
                }
            }
            passed++;
        }
    }
}
