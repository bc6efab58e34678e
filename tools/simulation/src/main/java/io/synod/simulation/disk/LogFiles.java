package io.synod.simulation.disk;

import io.synod.learner.output.Delivered;
import io.synod.node.learner.record.LogRecords;
import io.synod.protocol.Bytes;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.protocol.LogId;
import io.synod.retention.Retention.Mark;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The durable records of a learner's table. A record that is replaced or dropped stays in the files until a purge. */
public final class LogFiles {

    /** The record of an instance, or of the snapshot at an instance. */
    public record StoredRecord(boolean isSnapshot, long instance, byte[] bytes) {}

    final NavigableMap<Long, byte[]> instances = new TreeMap<>();
    final NavigableMap<Long, byte[]> snapshots = new TreeMap<>();
    final NavigableMap<Long, Mark> marks = new TreeMap<>();
    final NavigableMap<Long, Bytes> erasures = new TreeMap<>();
    /** The records that wait for a purge, the oldest first. */
    final List<StoredRecord> dead = new ArrayList<>();
    /** The instances whose records can be read. A bit has flipped in any other record of {@link #instances}. */
    final BitSet readable = new BitSet();
    /** The snapshots in whose records a bit has flipped. */
    final Set<Long> damagedSnapshots = new TreeSet<>();
    long commit;
    LogId logId = LogId.UNKNOWN;
    long first = 1;
    long last;

    LogFiles copy() {
        LogFiles copy = new LogFiles();
        copy.instances.putAll(instances);
        copy.snapshots.putAll(snapshots);
        copy.marks.putAll(marks);
        copy.erasures.putAll(erasures);
        copy.dead.addAll(dead);
        copy.readable.or(readable);
        copy.damagedSnapshots.addAll(damagedSnapshots);
        copy.commit = commit;
        copy.logId = logId;
        copy.first = first;
        copy.last = last;
        return copy;
    }

    /** Drops a part of {@link #instances}. */
    void dropInstances(Map<Long, byte[]> part) {
        part.keySet().forEach(instance -> readable.clear(Math.toIntExact(instance)));
        part.forEach((instance, bytes) -> dead.add(new StoredRecord(false, instance, bytes)));
        part.clear();
    }

    /** Drops a part of {@link #snapshots}. */
    void dropSnapshots(Map<Long, byte[]> part) {
        damagedSnapshots.removeIf(part::containsKey);
        part.forEach((instance, bytes) -> dead.add(new StoredRecord(true, instance, bytes)));
        part.clear();
    }

    /** The log of the stored instances; unknown if there are none. */
    public LogId logId() {
        return logId;
    }

    /** The first instance that is kept. */
    public long first() {
        return first;
    }

    /** The last instance that is durable. */
    public long last() {
        return last;
    }

    /** The kept instances that can be read, whatever the learner believes. */
    public InstanceRanges sound() {
        List<Range> runs = new ArrayList<>();
        for (int from = readable.nextSetBit(Math.toIntExact(first)); from > 0;) {
            int end = readable.nextClearBit(from);
            runs.add(new Range(from, end - 1));
            from = readable.nextSetBit(end);
        }
        return new InstanceRanges(runs);
    }

    /** The kept instances that cannot be read, whatever the learner believes. */
    public InstanceRanges holes() {
        return InstanceRanges.of(first, last).minus(sound());
    }

    public boolean hasDamagedSnapshot() {
        return !damagedSnapshots.isEmpty();
    }

    /** Returns an instance that is {@link #sound}. */
    public Delivered read(long instance) {
        return LogRecords.read(instance, Objects.requireNonNull(instances.get(instance)));
    }

    /** The earliest instance after which another log can continue from these files. */
    public long earliest() {
        return first > 1 ? snapshots.firstKey() : 1;
    }

    /** The records that are neither replaced nor dropped, damaged ones too. */
    public List<StoredRecord> live() {
        List<StoredRecord> all = new ArrayList<>();
        instances.forEach((instance, bytes) -> all.add(new StoredRecord(false, instance, bytes)));
        snapshots.forEach((instance, bytes) -> all.add(new StoredRecord(true, instance, bytes)));
        return all;
    }

    /** The records that wait for a purge. */
    public List<StoredRecord> dead() {
        return List.copyOf(dead);
    }

    /** The batches in the notes of unfinished erasures. */
    public List<Bytes> notes() {
        return List.copyOf(erasures.values());
    }
}
