package io.synod.node.policy.retention;

import io.synod.protocol.entry.LogEntry;
import io.synod.retention.Retention;
import io.synod.retention.Retention.Mark;
import io.synod.role.Deterministic;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the instances and snapshots that a learner's store keeps, and decides which of them retention drops. After new
 * snapshots the store calls {@link #thinSnapshots}, {@link #wantedCut} and {@link #cut} in this order, because the
 * remaining snapshots count toward the retained bytes. Not thread-safe.
 */
@Deterministic
public final class RetainedLog {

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

    /** Something that the store must delete. */
    public sealed interface Drop {

        /** Deletes the snapshot at an instance. */
        record Snapshot(long instance) implements Drop {}

        /** Deletes the log up to and including an instance. */
        record Log(long through) implements Drop {}
    }

    /**
     * What retention needs to know of an instance.
     *
     * @param millis its timestamp, or {@link LogEntry.Timestamp#NONE}
     */
    public record Dated(long millis, int recordBytes) {}

    private final NavigableMap<Long, Mark> marks;
    private final NavigableMap<Long, Integer> snapshots;
    private Retention retention;
    private long first;
    private long last;
    private long bytes;

    /** The last result of {@link #extent}; null if marks or snapshots have changed since. */
    private @Nullable LogExtent shown;

    /**
     * Begins with the contents of a store.
     *
     * @param last the last instance that is kept; {@code first - 1} if there is none
     * @param marks the places where the log can be cut, by instance
     * @param snapshots how many bytes each snapshot has, by instance
     */
    public RetainedLog(Retention retention, long first, long last, NavigableMap<Long, Mark> marks,
            NavigableMap<Long, Integer> snapshots) {
        this.retention = retention;
        this.first = first;
        this.last = last;
        this.snapshots = new TreeMap<>(snapshots);
        this.marks = new TreeMap<>(marks);
        // Only snapshots leave marks, so the beginning of a log that was never cut needs a mark of its own.
        this.marks.putIfAbsent(first - 1, new Mark(Mark.UNDATED, 0));
        this.marks.values().stream().mapToLong(Mark::timeMillis).filter(millis -> millis != Mark.UNDATED).findFirst()
                .ifPresent(this::onTime);
        bytes = Objects.requireNonNull(this.marks.floorEntry(base())).getValue().bytes();
    }

    /** Applies other limits from the next snapshot on. */
    public void limit(Retention limits) {
        retention = limits;
    }

    /** Returns the instance of the newest snapshot; 0 if there is none. */
    public long base() {
        return snapshots.isEmpty() ? 0 : snapshots.lastKey();
    }

    /** Returns the first instance that is kept. */
    public long first() {
        return first;
    }

    /** Returns the last instance that is kept. */
    public long last() {
        return last;
    }

    /** Returns a description that other threads may keep. */
    public LogExtent extent() {
        shown = shown == null
                ? new LogExtent(Collections.unmodifiableNavigableMap(new TreeMap<>(marks)), last, bytes,
                        snapshotBytes())
                : new LogExtent(shown.marks(), last, bytes, shown.snapshotBytes());
        return shown;
    }

    /**
     * Dates the beginning of the log, if its age is unknown so far.
     *
     * @param logMillis a time of the log that is not before that beginning, or {@link LogEntry.Timestamp#NONE}
     */
    public void onTime(long logMillis) {
        if (logMillis != LogEntry.Timestamp.NONE && marks.firstEntry().getValue().timeMillis() == Mark.UNDATED) {
            date(marks.firstKey(), logMillis);
        }
    }

    private void date(long instance, long timeMillis) {
        shown = null;
        marks.put(instance, new Mark(timeMillis, Objects.requireNonNull(marks.get(instance)).bytes()));
    }

    /** Counts the bytes of a stored instance after the newest snapshot, which no mark includes. */
    public void onReplayed(int recordBytes) {
        bytes += recordBytes;
    }

    /**
     * Records the next instance.
     *
     * @throws IllegalStateException if the instance does not follow the last one
     */
    public void onAppended(long instance, int recordBytes) {
        if (instance != last + 1) {
            throw new IllegalStateException("instance " + instance + " was handed over after instance " + last);
        }
        last++;
        bytes += recordBytes;
    }

    /** Records a snapshot of the state after the last instance, and returns the mark to store with it. */
    public Mark onSnapshot(long instance, int snapshotBytes, long timeMillis) {
        Mark placed = new Mark(timeMillis, bytes);
        shown = null;
        marks.put(instance, placed);
        snapshots.put(instance, snapshotBytes);
        return placed;
    }

    /** Records that a peer's snapshot has replaced the store's contents, and returns the mark to store with it. */
    public Mark onReplaced(long instance, int snapshotBytes, long timeMillis) {
        last = instance;
        first = instance + 1;
        marks.clear();
        snapshots.clear();
        return onSnapshot(instance, snapshotBytes, timeMillis);
    }

    /**
     * Records that the log begins earlier, and returns the mark to store before its new first instance.
     *
     * @param recordBytes the bytes of the instances that were added
     * @param timeMillis when the new first instance was decided
     */
    public Mark onPrepended(long instance, long recordBytes, long timeMillis) {
        Mark former = marks.firstEntry().getValue();
        Mark placed = new Mark(Math.min(timeMillis, former.timeMillis()), former.bytes() - recordBytes);
        shown = null;
        first = instance;
        marks.put(instance - 1, placed);
        return placed;
    }

    /** Records that a snapshot cannot be read any more. */
    public void onSnapshotLost(long instance) {
        var unused = dropSnapshot(instance);
    }

    /** Drops snapshots until their number and their size are within the limits. */
    public List<Drop> thinSnapshots() {
        List<Drop> drops = new ArrayList<>();
        while (snapshots.size() > SNAPSHOTS_MAX
                || snapshots.size() > SNAPSHOTS_MIN && snapshotBytes() > retention.bytesMax() / SNAPSHOTS_SHARE
                || snapshots.size() > 1 && snapshotBytes() > retention.bytesMax()) {
            drops.add(dropSnapshot(snapshots.size() > 2 ? leastMissed() : snapshots.firstKey()));
        }
        return drops;
    }

    /**
     * Returns the instance up to which retention would drop the log; less than {@link #first} if nothing is due. A mark
     * counts as too old only if the log's own timestamps say so (rule C3), since the mark may have its time from a wall
     * clock that was behind, or may follow values without a timestamp.
     *
     * @param logMillis the log's time, or {@link LogEntry.Timestamp#NONE}
     * @param timestampFrom gives the first timestamp from an instance on, or {@link LogEntry.Timestamp#NONE}
     */
    public long wantedCut(long logMillis, LongUnaryOperator timestampFrom) {
        while (true) {
            long cut = retention.cut(marks, last, bytes + snapshotBytes(), logMillis);
            long marked = Objects.requireNonNull(marks.get(cut)).timeMillis();
            if (cut < first || logMillis - marked <= retention.ageMillisMax()) {
                return cut;
            }
            long proven = Mark.timeOf(timestampFrom.applyAsLong(cut));
            if (proven <= marked) {
                return cut;
            }
            date(cut, proven);
        }
    }

    /**
     * Adds a mark behind the oldest instances if they are well beyond the limit of age, and no mark lets them go. That
     * happens if the limit is younger than those instances, so that they share their snapshot with much later ones.
     *
     * @param reader gives a kept instance, or null if it cannot be read
     * @return the new mark with its instance; null for none
     */
    public Map.@Nullable Entry<Long, Mark> markOverdue(long logMillis, LongFunction<@Nullable Dated> reader) {
        long ageMillis = retention.ageMillisMax();
        Mark start = marks.firstEntry().getValue();
        long end = Math.min(base(), Objects.requireNonNullElse(marks.higherKey(first - 1), 0L));
        Map.Entry<Long, Mark> found = null;
        long passedBytes = 0;
        for (long instance = first; instance <= end && ageMillis < Long.MAX_VALUE; instance++) {
            Dated dated = reader.apply(instance);
            long overdueMillis = dated == null ? 0 : logMillis - dated.millis - ageMillis;
            if (dated == null || dated.millis != LogEntry.Timestamp.NONE
                    && overdueMillis <= (found == null ? 2 * Aging.spanMillis(ageMillis) : 0)) {
                break;
            }
            passedBytes += dated.recordBytes;
            if (dated.millis != LogEntry.Timestamp.NONE) {
                Mark known = marks.get(instance);
                found = Map.entry(instance,
                        new Mark(dated.millis, known == null ? start.bytes() + passedBytes : known.bytes()));
            }
        }
        if (found != null) {
            shown = null;
            marks.put(found.getKey(), found.getValue());
        }
        return found;
    }

    /**
     * Adds a mark where an operator has dropped the log, once a snapshot lets the log be cut there (rule K15).
     *
     * @param reader gives a kept instance, or null if it cannot be read
     * @return the new mark with its instance; null for none
     */
    public Map.@Nullable Entry<Long, Mark> markDropped(LongFunction<@Nullable Dated> reader) {
        long through = retention.droppedThrough();
        Map.Entry<Long, Mark> before = marks.floorEntry(through);
        Map.Entry<Long, Mark> after = marks.higherEntry(through);
        if (before == null || after == null || before.getKey() == through || through > base()) {
            return null;
        }
        long passedBytes = LongStream.rangeClosed(before.getKey() + 1, through).mapToObj(reader)
                .mapToLong(dated -> dated == null ? 0 : dated.recordBytes).sum();
        Mark placed = new Mark(after.getValue().timeMillis(), before.getValue().bytes() + passedBytes);
        shown = null;
        marks.put(through, placed);
        return Map.entry(through, placed);
    }

    /**
     * Drops the log and its snapshots up to the last mark that is allowed.
     *
     * @param allowed at most the {@link #wantedCut}; {@link ObjectKeeping} says how much of that cut is allowed
     */
    public List<Drop> cut(long allowed) {
        List<Drop> drops = new ArrayList<>();
        // A restart replays the log after the newest snapshot, which is not at the newest mark if one was lost.
        long cut = Objects.requireNonNullElse(marks.floorKey(Math.min(allowed, base())), marks.firstKey());
        if (cut >= first) {
            shown = null;
            first = cut + 1;
            marks.headMap(cut, false).clear();
            drops.add(new Drop.Log(cut));
        }
        while (!snapshots.isEmpty() && snapshots.firstKey() < cut) {
            drops.add(dropSnapshot(snapshots.firstKey()));
        }
        return drops;
    }

    private long snapshotBytes() {
        return snapshots.values().stream().mapToLong(Integer::longValue).sum();
    }

    /** Returns the snapshot, between the oldest and the recent snapshots, whose removal leaves the smallest gap. */
    private long leastMissed() {
        List<Long> instances = List.copyOf(snapshots.keySet());
        int end = Math.max(2, instances.size() - Math.min(SNAPSHOTS_RECENT, instances.size() / 2));
        return IntStream.range(1, end).boxed()
                .min(Comparator.comparingLong(at -> instances.get(at + 1) - instances.get(at - 1)))
                .map(instances::get).orElseThrow();
    }

    private Drop dropSnapshot(long instance) {
        shown = null;
        snapshots.remove(instance);
        return new Drop.Snapshot(instance);
    }
}
