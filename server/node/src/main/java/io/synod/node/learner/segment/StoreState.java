package io.synod.node.learner.segment;

import io.synod.protocol.Bytes;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.protocol.LogId;
import io.synod.retention.Retention.Mark;
import io.synod.storage.StoreIdentity;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * All that a commit changes, but for the records. A state is changed only until it is written, and any thread may read
 * it afterwards.
 */
final class StoreState {

    /** Rises with each state that is written. */
    long number;
    StoreIdentity identity;
    LogId log = LogId.UNKNOWN;
    long first = 1;

    /** The log was durable up to this instance. Later commits may have appended more. */
    long last;

    /** The serial number of the segment to which commits append; 0 if the next commit begins a segment. */
    long growing;

    /** No segment had a higher serial number. */
    long highest;

    /** The serial numbers of the segments that were in use. Any other segment up to the highest is outdated. */
    InstanceRanges serials = InstanceRanges.NONE;

    final NavigableMap<Long, Mark> marks = new TreeMap<>();
    final NavigableMap<Long, Snapshots.Listed> snapshots = new TreeMap<>();
    final NavigableMap<Long, Bytes> erasures = new TreeMap<>();

    StoreState(StoreIdentity identity) {
        this.identity = identity;
    }

    StoreState copy() {
        StoreState copy = new StoreState(identity);
        copy.number = number;
        copy.log = log;
        copy.first = first;
        copy.last = last;
        copy.growing = growing;
        copy.highest = highest;
        copy.serials = serials;
        copy.marks.putAll(marks);
        copy.snapshots.putAll(snapshots);
        copy.erasures.putAll(erasures);
        return copy;
    }

    /** Sets the segments that are in use. */
    void use(Collection<SegmentName> segments) {
        serials = new InstanceRanges(segments.stream().map(name -> new Range(name.serial(), name.serial())).toList());
        highest = serials.isEmpty() ? highest : Math.max(highest, serials.last());
    }

    /** Returns a test of whether a segment was in use, which is quick for many segments. */
    Predicate<SegmentName> used() {
        NavigableMap<Long, Long> ends = new TreeMap<>(Map.of(Long.MIN_VALUE, Long.MIN_VALUE));
        serials.ranges().forEach(range -> ends.put(range.first(), range.last()));
        return name -> name.serial() <= Objects.requireNonNull(ends.floorEntry(name.serial())).getValue();
    }

    byte[] toBytes() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        write(out, String.join("\n", identity.toLines()).getBytes(StandardCharsets.UTF_8));
        write(out, number, log.value(), first, last, growing, highest, serials.ranges().size());
        for (Range range : serials.ranges()) {
            write(out, range.first(), range.last());
        }
        write(out, marks.size());
        for (Map.Entry<Long, Mark> mark : marks.entrySet()) {
            write(out, mark.getKey(), mark.getValue().timeMillis(), mark.getValue().bytes());
        }
        write(out, snapshots.size());
        for (Snapshots.Listed snapshot : snapshots.values()) {
            SegmentName name = snapshot.name();
            write(out, name.first(), name.serial(), name.log().value(), snapshot.length());
        }
        write(out, erasures.size());
        for (Map.Entry<Long, Bytes> erasure : erasures.entrySet()) {
            write(out, erasure.getKey());
            write(out, erasure.getValue().toByteArray());
        }
        return bytes.toByteArray();
    }

    private static void write(DataOutputStream out, long... numbers) throws IOException {
        for (long number : numbers) {
            out.writeLong(number);
        }
    }

    private static void write(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    private static Bytes bytesIn(ByteBuffer in) {
        int length = in.getInt();
        Objects.checkFromIndexSize(in.position(), length, in.limit());
        return Bytes.read(in, length);
    }

    /**
     * Reads what {@link #toBytes} wrote.
     *
     * @throws IOException if a later version wrote it
     * @throws RuntimeException if the bytes are no state
     */
    static StoreState of(ByteBuffer in) throws IOException {
        StoreState state = new StoreState(StoreIdentity.parse(bytesIn(in).utf8()));
        state.number = in.getLong();
        state.log = new LogId(in.getLong());
        state.first = in.getLong();
        state.last = in.getLong();
        state.growing = in.getLong();
        state.highest = in.getLong();
        List<Range> serials = new ArrayList<>();
        for (long left = in.getLong(); left > 0; left--) {
            serials.add(new Range(in.getLong(), in.getLong()));
        }
        state.serials = new InstanceRanges(serials);
        for (long left = in.getLong(); left > 0; left--) {
            state.marks.put(in.getLong(), new Mark(in.getLong(), in.getLong()));
        }
        for (long left = in.getLong(); left > 0; left--) {
            SegmentName name = new SegmentName(true, in.getLong(), in.getLong(), new LogId(in.getLong()));
            state.snapshots.put(name.first(), new Snapshots.Listed(name, (int) in.getLong()));
        }
        for (long left = in.getLong(); left > 0; left--) {
            state.erasures.put(in.getLong(), bytesIn(in));
        }
        return state;
    }
}
