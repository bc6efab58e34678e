package io.synod.node.learner.segment;

import io.synod.protocol.InstanceRanges;
import io.synod.protocol.InstanceRanges.Range;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The places of a segment's records, in memory. One thread adds to it. Another thread may ask for the instances that it
 * knows to have been added.
 */
final class Places {

    private final long first;
    private volatile long[] packed = new long[16];
    private int count;

    Places(long first) {
        this.first = first;
    }

    /** Adds the record of an instance after {@link #last}. */
    void add(long instance, Place place) {
        int index = Math.toIntExact(instance - first);
        if (index >= packed.length) {
            packed = Arrays.copyOf(packed, 2 * index);
        }
        packed[index] = place.packed();
        count = index + 1;
    }

    /** Returns null if the instance has no record. */
    @Nullable
    Place of(long instance) {
        long[] known = packed;
        return instance < first || instance - first >= known.length ? null : Place.of(known[(int) (instance - first)]);
    }

    /** Returns the last instance that has a record, or the instance before the segment if none has. */
    long last() {
        return first + count - 1;
    }

    /** Returns the instances that have a record. */
    InstanceRanges instances() {
        List<Range> ranges = new ArrayList<>();
        long begun = first;
        for (long instance = first; instance <= last() + 1; instance++) {
            if (of(instance) == null) {
                ranges.addAll(InstanceRanges.of(begun, instance - 1).ranges());
                begun = instance + 1;
            }
        }
        return new InstanceRanges(ranges);
    }

    /** Returns the record of a segment's table, which has the packed place of each instance up to the last. */
    ByteBuffer table() {
        ByteBuffer table = ByteBuffer.allocate(count * Long.BYTES);
        table.asLongBuffer().put(packed, 0, count);
        return table;
    }
}
