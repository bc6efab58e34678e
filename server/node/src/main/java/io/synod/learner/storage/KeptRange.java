package io.synod.learner.storage;

import io.synod.learner.LearnerSnapshot;
import io.synod.learner.storage.Retention.Mark;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;

/**
 * Tracks the instances and snapshots that a store keeps, and their size. It forms each commit from the changes that
 * were handed over, and adds the changes that drop old data. Only the store's thread uses it.
 */
final class KeptRange {

    private static final int SNAPSHOTS_MAX = 24;
    /** These two are the newest snapshot and the oldest, at which a new learner begins. */
    private static final int SNAPSHOTS_MIN = 2;
    /**
     * This many of the newest snapshots stay, or half of all snapshots if that is less, because applications put their
     * checkpoints near them.
     */
    private static final int SNAPSHOTS_RECENT = 16;
    /** Snapshots may take the retained bytes divided by this number. */
    private static final int SNAPSHOTS_SHARE = 4;

    private final Retention retention;
    private final LongSupplier wallMillis;
    private final NavigableMap<Long, Mark> marks;
    private final NavigableMap<Long, Integer> snapshots;
    private long first;
    private long last;
    private long bytes;

    /** The changes of a commit, and how many of the handed-over bytes they hold. */
    record Group(List<LogChange> changes, long handedBytes) {}

    KeptRange(Retention retention, LongSupplier wallMillis, LogTable.Loaded loaded) {
        this.retention = retention;
        this.wallMillis = wallMillis;
        first = loaded.first();
        last = loaded.last();
        snapshots = new TreeMap<>(loaded.snapshots());
        marks = new TreeMap<>(loaded.marks());
        if (!marks.containsKey(first - 1)) {
            // Nothing was cut yet. Only snapshots leave marks, so the beginning of the log needs a mark of its own.
            long timeMillis = marks.isEmpty() ? wallMillis.getAsLong() : marks.firstEntry().getValue().timeMillis();
            marks.put(first - 1, new Mark(timeMillis, 0));
        }
        bytes = Objects.requireNonNull(marks.floorEntry(base())).getValue().bytes();
    }

    /** Returns the inconsistency in the loaded contents, in words; empty if there is none. */
    static String fault(LogTable.Loaded loaded) {
        long base = loaded.snapshots().isEmpty() ? 0 : loaded.snapshots().lastKey();
        boolean sound = base >= loaded.first() - 1
                && base <= loaded.last()
                && (base == 0 || loaded.marks().floorKey(base) != null);
        return sound ? "" : "it keeps instances " + loaded.first() + " to " + loaded.last()
                + ", and the newest snapshot is at " + base;
    }

    /** The instance of the newest snapshot; 0 if there is none. */
    long base() {
        return snapshots.isEmpty() ? 0 : snapshots.lastKey();
    }

    long first() {
        return first;
    }

    long last() {
        return last;
    }

    /** Counts the bytes of an instance after the newest snapshot, which no mark includes. */
    void replayed(int recordBytes) {
        bytes += recordBytes;
    }

    /**
     * Forms a commit from the changes that were handed over, until they add up to {@code bytesMax}.
     *
     * @param allowCut says up to which instance the log may be dropped, when retention would drop it up to another
     */
    Group form(Queue<LogChange> handed, long bytesMax, LongUnaryOperator allowCut) {
        List<LogChange> changes = new ArrayList<>();
        long handedBytes = 0;
        boolean marked = false;
        while (handedBytes < bytesMax) {
            LogChange change = handed.poll();
            if (change == null) {
                break;
            }
            switch (change) {
                case LogChange.Appended(var delivered, var unused) -> {
                    if (delivered.instance() != last + 1) {
                        throw new IllegalStateException(
                                "instance " + delivered.instance() + " was handed over after instance " + last);
                    }
                    int length = LogRecords.length(delivered);
                    last++;
                    bytes += length;
                    handedBytes += length;
                    changes.add(change);
                }
                case LogChange.SnapshotTaken(LearnerSnapshot snapshot, Mark mark) -> {
                    Mark placed = new Mark(mark.timeMillis(), bytes);
                    marks.put(snapshot.instance(), placed);
                    snapshots.put(snapshot.instance(), snapshot.length());
                    marked = true;
                    handedBytes += snapshot.length();
                    changes.add(new LogChange.SnapshotTaken(snapshot, placed));
                }
                case LogChange.Replaced(LearnerSnapshot snapshot, Mark mark) -> {
                    Mark placed = new Mark(mark.timeMillis(), bytes);
                    last = snapshot.instance();
                    first = last + 1;
                    marks.clear();
                    marks.put(last, placed);
                    snapshots.clear();
                    snapshots.put(last, snapshot.length());
                    handedBytes += snapshot.length();
                    changes.add(new LogChange.Replaced(snapshot, placed));
                }
                case LogChange.SnapshotDropped unused -> changes.add(change);
                case LogChange.Cut unused -> changes.add(change);
                case LogChange.Truncated unused -> changes.add(change);
            }
        }
        if (marked) {
            forgetOld(changes, allowCut);
        }
        return new Group(changes, handedBytes);
    }

    /** Drops snapshots before it cuts the log, because the remaining snapshots count toward the retained bytes. */
    private void forgetOld(List<LogChange> changes, LongUnaryOperator allowCut) {
        long snapshotBytesMax = retention.bytesMax() / SNAPSHOTS_SHARE;
        long kept = snapshots.values().stream().mapToLong(Integer::longValue).sum();
        while (snapshots.size() > SNAPSHOTS_MAX
                || snapshots.size() > SNAPSHOTS_MIN && kept > snapshotBytesMax
                || snapshots.size() > 1 && kept > retention.bytesMax()) {
            kept -= dropSnapshot(snapshots.size() > 2 ? leastMissed() : snapshots.firstKey(), changes);
        }
        long cut = retention.cut(marks, last, bytes + kept, wallMillis.getAsLong());
        if (cut >= first) {
            cut = marks.floorKey(Math.max(marks.firstKey(), allowCut.applyAsLong(cut)));
        }
        if (cut >= first) {
            first = cut + 1;
            marks.headMap(cut, false).clear();
            changes.add(new LogChange.Cut(cut));
        }
        while (snapshots.firstKey() < cut) {
            dropSnapshot(snapshots.firstKey(), changes);
        }
    }

    /** Returns the snapshot, between the oldest and the recent snapshots, whose removal leaves the smallest gap. */
    private long leastMissed() {
        List<Long> instances = List.copyOf(snapshots.keySet());
        int end = Math.max(2, instances.size() - Math.min(SNAPSHOTS_RECENT, instances.size() / 2));
        return IntStream.range(1, end).boxed()
                .min(Comparator.comparingLong(at -> instances.get(at + 1) - instances.get(at - 1)))
                .map(instances::get).orElseThrow();
    }

    /** Drops a snapshot and returns its size in bytes. */
    private int dropSnapshot(long instance, List<LogChange> changes) {
        changes.add(new LogChange.SnapshotDropped(instance));
        return Objects.requireNonNull(snapshots.remove(instance));
    }
}
