package io.synod.node.policy.retention;

import io.synod.learner.output.ValueRun;
import io.synod.protocol.Bytes;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.role.Deterministic;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Gathers from the log the values that follow the checkpoints of some objects (rule O1). A deletion drops all that came
 * before it. Otherwise a learner that missed the operator's upload would keep the deleted state, and would give that
 * state to the other learners. Not thread-safe.
 */
@Deterministic
public final class ObjectTails {

    /** The gathered values are held in memory, so the gathering ends with the instance that reaches this size. */
    public static final long BYTES_MAX = 32L << 20;

    /**
     * The contents of an object's next checkpoint.
     *
     * @param keepsBase whether the next checkpoint begins with the bytes of the base; false after a deletion
     * @param bytes the remaining bytes of the next checkpoint
     */
    public record Tail(ObjectBase base, boolean keepsBase, Bytes bytes) {}

    private static final class Gathered {
        private final ObjectBase base;
        private final List<byte[]> records = new ArrayList<>();
        private boolean keepsBase = true;

        Gathered(ObjectBase base) {
            this.base = base;
        }

        void add(ObjectLayout.Value value) {
            if (ObjectLayout.isDeletion(value.bytes())) {
                keepsBase = false;
                records.clear();
                records.add(ObjectLayout.checkpointOf(new byte[0]));
            } else {
                records.add(value.toRecord());
            }
        }

        Tail toTail() {
            ByteBuffer all = ByteBuffer.allocate(records.stream().mapToInt(record -> record.length).sum());
            records.forEach(all::put);
            return new Tail(base, keepsBase, Bytes.wrap(all.array()));
        }
    }

    private final Map<String, Gathered> byName = new LinkedHashMap<>();
    private long last;
    private long bytes;

    /** @param bases the checkpoints, at least one */
    public ObjectTails(List<ObjectBase> bases) {
        bases.forEach(base -> byName.put(base.name(), new Gathered(base)));
        last = bases.stream().mapToLong(ObjectBase::instance).min().orElseThrow();
    }

    /** Returns the last instance that was gathered, at which the next checkpoints are to be stored. */
    public long last() {
        return last;
    }

    /** Returns whether the tails must be stored before more is read, given room for at most {@link #BYTES_MAX}. */
    public boolean isFull(long bytesMax) {
        return bytes >= bytesMax;
    }

    /**
     * Takes the instance after {@link #last}.
     *
     * @param runs the values that the batch delivers
     */
    public void add(Bytes batch, List<ValueRun> runs) {
        last++;
        long stamp = LogEntry.Timestamp.stampOf(batch);
        for (ValueRun run : runs) {
            int index = run.firstIndex();
            for (Bytes value : run.values()) {
                // A value with labels begins with its labels, so it belongs to no object whatever its payload is.
                String name = ObjectLayout.snapshotsOf(value);
                Gathered gathered = name == null ? null : byName.get(name);
                if (gathered != null && last > gathered.base.instance()) {
                    gathered.add(new ObjectLayout.Value(last, index, stamp, value));
                    bytes += value.length();
                }
                index++;
            }
        }
    }

    /** Returns a tail for each base that lies before {@link #last}. */
    public List<Tail> tails() {
        return byName.values().stream().filter(gathered -> gathered.base.instance() < last).map(Gathered::toTail)
                .toList();
    }
}
