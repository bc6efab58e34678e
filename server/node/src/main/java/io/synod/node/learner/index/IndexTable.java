package io.synod.node.learner.index;

import io.synod.node.learner.index.IndexEngine.Cursor;
import io.synod.node.learner.record.ValuePlaces;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.stream.StreamFilter;
import io.synod.role.Invariant;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The records of a stream index. Nothing is synced: after a crash the table is at an earlier instance, and goes on from
 * there. One thread writes, and any may read until the engine is closed.
 *
 * <table>
 * <caption>Records</caption>
 * <tr><th>key</th><th>value</th></tr>
 * <tr><td>{@code p}</td><td>the progress</td></tr>
 * <tr><td>{@code s}, the first instance of a segment</td><td>nothing</td></tr>
 * <tr><td>{@code e}, the first instance of its segment, a stream's name, 0, an instance</td><td>the index of the
 *     stream's last value there, the instance's time, and the {@link ValuePlaces} of the stream. Versions up to 0.7.0
 *     write no places, and version 0.3.0 writes nothing here</td></tr>
 * <tr><td>{@code u}, and the rest as after {@code e}</td><td>nothing. The instance has a copy of a value of the stream,
 *     and does not deliver that copy</td></tr>
 * <tr><td>{@code t}, an instance</td><td>how many values and bytes the indexed log has before it</td></tr>
 * </table>
 *
 * Entries are grouped in segments, so that retention drops a range of keys.
 */
final class IndexTable {

    private static final byte[] PROGRESS = {'p'};
    private static final byte SEGMENT = 's';
    private static final byte ENTRY = 'e';
    private static final byte TOTALS = 't';
    private static final byte UNDELIVERED = 'u';
    private static final byte[] NOTHING = {};
    private static final int HEAD_BYTES = 1 + Long.BYTES;
    private static final int PLACES_AT = Integer.BYTES + Long.BYTES;

    /**
     * The search for a prefix looks at so many entries of a segment at most. A prefix that has more is found sooner in
     * the log itself.
     */
    private static final int PREFIX_ENTRIES_MAX = 20_000;
    private static final int TOO_MANY = -1;
    private static final int CANDIDATES_MAX = 64;

    /**
     * Stands for the instances that cannot be read here. They may have values of any stream, so every reader must meet
     * them. No stream has this name.
     */
    private static final StreamFilter.Pattern DAMAGED = new StreamFilter.Pattern(Bytes.EMPTY, false);

    /** How much the log has before an instance, counted from where the index began. */
    record Totals(long instance, long values, long bytes) {}

    /**
     * The only instances from one on and before an end that may have a value of a filter, and where those values lie.
     */
    record Candidates(long from, long end, NavigableMap<Long, ValuePlaces> instances) {

        static final Candidates NONE = new Candidates(0, 0, Collections.emptyNavigableMap());

        boolean covers(long instance) {
            return instance >= from && instance < end;
        }

        /** Returns the first candidate from an instance on, or the end; the instance itself if it is not covered. */
        long firstFrom(long instance) {
            return covers(instance) ? Math.min(end, Objects.requireNonNullElse(instances.ceilingKey(instance), end))
                    : instance;
        }

        /** As {@link #firstFrom}, backwards. Without a candidate it returns the instance before the covered ones. */
        long lastUpTo(long instance) {
            return covers(instance) ? Math.max(from - 1, Objects.requireNonNullElse(instances.floorKey(instance), 0L))
                    : instance;
        }

        /** Outside the covered instances, the places of some of the filter's streams may be missing. */
        ValuePlaces placesIn(long instance) {
            return covers(instance) ? instances.getOrDefault(instance, ValuePlaces.ANYWHERE) : ValuePlaces.ANYWHERE;
        }
    }

    /**
     * How far the table is.
     *
     * @param first the first instance that is indexed
     * @param end the totals before the first instance that is not
     * @param entries how many entries the newest segment has
     * @param copiesFrom the first instance whose undelivered copies are indexed. Version 0.3.0 indexes no such copies,
     *     and leaves this number out
     */
    record Progress(LogId log, long first, Totals end, long entries, long copiesFrom) {}

    private final IndexEngine engine;
    private final NavigableSet<Long> segments = new ConcurrentSkipListSet<>();
    /** Few tables ever have an entry of {@link #DAMAGED}, and a search for none would visit every segment. */
    private volatile boolean hasDamaged;

    IndexTable(IndexEngine engine) throws IOException {
        this.engine = engine;
        try (Cursor cursor = engine.cursor()) {
            for (cursor.seek(key(SEGMENT, 0)); isAt(cursor, SEGMENT); cursor.next()) {
                segments.add(numberAt(cursor));
            }
            Map<Long, ValuePlaces> damaged = new HashMap<>();
            var unused = gather(cursor, DAMAGED, 0, Long.MAX_VALUE, damaged);
            hasDamaged = !damaged.isEmpty();
        }
    }

    private static byte[] key(byte kind, long instance) {
        return ByteBuffer.allocate(HEAD_BYTES).put(kind).putLong(instance).array();
    }

    private static boolean isAt(Cursor cursor, byte kind) throws IOException {
        byte[] key = cursor.key();
        return key != null && key[0] == kind;
    }

    /** Returns the instance in the key of a segment or of totals. */
    private static long numberAt(Cursor cursor) throws IOException {
        return ByteBuffer.wrap(Objects.requireNonNull(cursor.key())).getLong(1);
    }

    static ByteBuffer start(long segment, Bytes name, int more) {
        ByteBuffer key = ByteBuffer.allocate(HEAD_BYTES + name.length() + more).put(ENTRY).putLong(segment);
        name.writeTo(key);
        return key;
    }

    static byte[] entry(long segment, Bytes name, long instance) {
        return start(segment, name, 1 + Long.BYTES).put((byte) 0).putLong(instance).array();
    }

    /** Decodes an entry of a stream. */
    static StreamEnd read(Bytes name, byte[] key, byte[] value) {
        long instance = ByteBuffer.wrap(key).getLong(key.length - Long.BYTES);
        ByteBuffer in = ByteBuffer.wrap(value);
        return in.hasRemaining() ? new StreamEnd(name, instance, in.getInt(), in.getLong())
                : new StreamEnd(name, instance, StreamEnd.INDEX_UNKNOWN, 0);
    }

    /** Adds an instance with the places in its entry's value. */
    private static void addTo(Map<Long, ValuePlaces> instances, long instance, byte[] value) {
        ByteBuffer in = ByteBuffer.wrap(value);
        instances.merge(instance, value.length <= PLACES_AT ? ValuePlaces.ANYWHERE
                : ValuePlaces.decode(in.getLong(Integer.BYTES), in.position(PLACES_AT)), ValuePlaces::and);
    }

    /** Returns how far the table is; null if it is empty. */
    @Nullable
    Progress progress() throws IOException {
        byte[] stored = engine.get(PROGRESS);
        if (stored == null) {
            return null;
        }
        ByteBuffer in = ByteBuffer.wrap(stored);
        LogId log = new LogId(in.getLong());
        long first = in.getLong();
        Totals end = new Totals(in.getLong(), in.getLong(), in.getLong());
        return new Progress(log, first, end, in.getLong(), in.hasRemaining() ? in.getLong() : end.instance);
    }

    int segmentCount() {
        return segments.size();
    }

    /** Returns whether the table lacks the instances from one on, because it began later or has dropped them. */
    boolean beginsAfter(long instance) {
        return segments.floor(instance) == null && !segments.isEmpty();
    }

    /** Returns the first instance from one on whose segment was not dropped. */
    long coveredFrom(long instance) {
        return Math.max(instance, Objects.requireNonNullElse(segments.ceiling(0L), instance));
    }

    /** Has the entries from an instance on go to a new segment. */
    void beginSegment(long instance) throws IOException {
        engine.put(key(SEGMENT, instance), NOTHING);
        segments.add(instance);
    }

    /** No search would find an entry that lies before its segment. */
    private byte[] newEntry(Bytes name, long instance) {
        long segment = segments.last();
        Invariant.check(instance >= segment, "S12", "instance %d is indexed in the segment from %d", instance, segment);
        return entry(segment, name, instance);
    }

    void add(StreamEnd end, ValuePlaces places) throws IOException {
        ByteBuffer value = ByteBuffer.allocate(PLACES_AT + places.encodedBytesMax());
        places.writeTo(value.putInt(end.index()).putLong(end.millis()));
        engine.put(newEntry(end.name(), end.instance()), Arrays.copyOf(value.array(), value.position()));
    }

    /** Notes an instance that has a copy of a stream's value, and does not deliver that copy. */
    void addUndelivered(Bytes name, long instance) throws IOException {
        engine.put(undelivered(newEntry(name, instance)), NOTHING);
    }

    /** Turns the key of an entry, or the start of such a key, into the key of an undelivered copy. */
    private static byte[] undelivered(byte[] key) {
        key[0] = UNDELIVERED;
        return key;
    }

    /** Returns the last instance up to one that may deliver a value of a stream or have a copy; 0 if none does. */
    long lastCopyUpTo(Bytes name, long instance) throws IOException {
        long last = lastDamagedUpTo(instance);
        try (Cursor cursor = engine.cursor()) {
            last = Math.max(last, seekLast(cursor, name, instance));
            for (long segment : segments.headSet(instance, true).descendingSet()) {
                cursor.seekForPrev(undelivered(entry(segment, name, instance)));
                last = Math.max(last, instanceAt(cursor, undelivered(start(segment, name, 1).array())));
                if (last >= segment) {
                    break;
                }
            }
        }
        return last;
    }

    /** Notes an instance that cannot be read. Every search stops there. */
    void addDamaged(long instance) throws IOException {
        hasDamaged = true;
        engine.put(newEntry(DAMAGED.name(), instance), NOTHING);
    }

    void add(Totals totals) throws IOException {
        engine.put(key(TOTALS, totals.instance),
                ByteBuffer.allocate(2 * Long.BYTES).putLong(totals.values).putLong(totals.bytes).array());
    }

    /** Writes what was added. */
    void commit(Progress progress) throws IOException {
        engine.put(PROGRESS,
                ByteBuffer.allocate(7 * Long.BYTES).putLong(progress.log.value()).putLong(progress.first)
                        .putLong(progress.end.instance)
                        .putLong(progress.end.values).putLong(progress.end.bytes).putLong(progress.entries)
                        .putLong(progress.copiesFrom).array());
        engine.commit();
    }

    /** Drops the segments that have only instances before this one. */
    void dropBefore(long instance) throws IOException {
        Long kept = segments.floor(instance);
        if (kept == null || kept.equals(segments.first())) {
            return;
        }
        segments.headSet(kept).clear();
        for (byte kind : new byte[] {SEGMENT, TOTALS, ENTRY, UNDELIVERED}) {
            engine.deleteRange(key(kind, 0), key(kind, kept));
        }
        engine.reclaim(key(ENTRY, 0), key(ENTRY, kept));
    }

    /**
     * Returns the next instances from one on that may have a value of a filter, as far as that is cheap to find, and at
     * most up to an end.
     */
    Candidates candidates(StreamFilter filter, long from, long end) throws IOException {
        NavigableMap<Long, ValuePlaces> instances = new TreeMap<>();
        try (Cursor cursor = engine.cursor()) {
            long complete = hasDamaged ? gather(cursor, DAMAGED, from, end, instances) : end;
            for (StreamFilter.Pattern pattern : filter.patterns()) {
                complete = pattern.isPrefix() ? gatherPrefix(cursor, pattern.name(), from, complete, instances)
                        : gather(cursor, pattern, from, complete, instances);
            }
            return new Candidates(from, complete, instances);
        }
    }

    /**
     * As {@link #gather}, for a prefix. Its entries are not in the order of instances, so one pass takes all that the
     * next segment with any has.
     */
    private long gatherPrefix(Cursor cursor, Bytes prefix, long from, long end, Map<Long, ValuePlaces> instances)
            throws IOException {
        int found = 0;
        for (long segment : segments.tailSet(Objects.requireNonNullElse(segments.floor(from), from))) {
            if (segment >= end || found > 0) {
                return Math.min(segment, end);
            }
            found = gatherIn(cursor, start(segment, prefix, 0).array(), from, end, instances);
            if (found == TOO_MANY) {
                instances.put(Math.max(from, segment), ValuePlaces.ANYWHERE);
                return Math.min(end, Math.max(from, segment) + 1);
            }
        }
        return end;
    }

    /**
     * Adds the instances from one on and before an end whose entries begin so, and returns the number of those entries.
     * It adds none if it returns {@link #TOO_MANY}.
     */
    private static int gatherIn(Cursor cursor, byte[] start, long from, long end, Map<Long, ValuePlaces> instances)
            throws IOException {
        List<Map.Entry<Long, byte[]>> found = new ArrayList<>();
        cursor.seek(start);
        int left = PREFIX_ENTRIES_MAX;
        for (long at = instanceAt(cursor, start); at != 0; cursor.next(), at = instanceAt(cursor, start)) {
            if (--left == 0) {
                return TOO_MANY;
            }
            if (at >= from && at < end) {
                found.add(Map.entry(at, cursor.value()));
            }
        }
        found.forEach(entry -> addTo(instances, entry.getKey(), entry.getValue()));
        return found.size();
    }

    /** Adds the next instances of a name before an end, and returns the instance before which none is missing. */
    private long gather(Cursor cursor, StreamFilter.Pattern pattern, long from, long end,
            Map<Long, ValuePlaces> instances) throws IOException {
        // A step to the next entry of a name costs far less than a seek.
        int left = CANDIDATES_MAX;
        for (long segment : segments.tailSet(Objects.requireNonNullElse(segments.floor(from), from))) {
            byte[] start = start(segment, pattern.name(), 1).array();
            if (segment >= end) {
                break;
            }
            cursor.seek(entry(segment, pattern.name(), from));
            for (long found = instanceAt(cursor, start); found != 0; found = instanceAt(cursor, start)) {
                if (found >= end) {
                    return end;
                }
                addTo(instances, found, cursor.value());
                if (--left == 0) {
                    return found + 1;
                }
                cursor.next();
            }
        }
        return end;
    }

    /** Opens the names of each segment from a name on, as they were at an instance. The caller closes them. */
    List<SegmentNames> names(Bytes start, long lastInstance) {
        return segments.headSet(lastInstance, true).stream()
                .map(segment -> new SegmentNames(engine.cursor(), segment, start, lastInstance)).toList();
    }

    /**
     * Gives the name and the instance of each entry from one instance through another.
     *
     * @return false if the table lacks some of those instances, or could not read them
     */
    boolean forEachEntryIn(long first, long last, ObjLongConsumer<Bytes> consumer) throws IOException {
        Long segment = segments.floor(first);
        if (segment == null || lastDamagedUpTo(last) >= first) {
            return false;
        }
        try (Cursor cursor = engine.cursor()) {
            for (cursor.seek(key(ENTRY, segment)); isAt(cursor, ENTRY) && numberAt(cursor) <= last; cursor.next()) {
                byte[] key = Objects.requireNonNull(cursor.key());
                long instance = ByteBuffer.wrap(key).getLong(key.length - Long.BYTES);
                if (instance >= first && instance <= last) {
                    consumer.accept(Bytes.wrap(key).slice(HEAD_BYTES, key.length - HEAD_BYTES - 1 - Long.BYTES),
                            instance);
                }
            }
        }
        // The writer may have dropped the segment meanwhile.
        return segments.contains(segment);
    }

    /** Returns the last instance up to one that could not be read when it was indexed; 0 if there is none. */
    long lastDamagedUpTo(long instance) throws IOException {
        if (!hasDamaged) {
            return 0;
        }
        try (Cursor cursor = engine.cursor()) {
            return seekLast(cursor, DAMAGED.name(), instance);
        }
    }

    /** As {@link #candidates}, backwards: it returns the last ones up to an instance, and none before a first one. */
    Candidates candidatesUpTo(StreamFilter filter, long first, long instance) throws IOException {
        NavigableMap<Long, ValuePlaces> instances = new TreeMap<>();
        try (Cursor cursor = engine.cursor()) {
            long complete = hasDamaged ? gatherLast(cursor, DAMAGED.name(), instance, instances) : 0;
            for (StreamFilter.Pattern pattern : filter.patterns()) {
                complete = Math.max(complete, pattern.isPrefix()
                        ? gatherLastOfPrefix(cursor, pattern.name(), instance, instances)
                        : gatherLast(cursor, pattern.name(), instance, instances));
            }
            return new Candidates(Math.max(complete, coveredFrom(first)), instance + 1, instances);
        }
    }

    /** Adds the last instance of a name up to one, and returns it; 0 if there is none. */
    private long gatherLast(Cursor cursor, Bytes name, long instance, Map<Long, ValuePlaces> instances)
            throws IOException {
        long found = seekLast(cursor, name, instance);
        if (found != 0) {
            addTo(instances, found, cursor.value());
        }
        return found;
    }

    /** Adds what the last segment with any has of a prefix, and returns the instance from which none is missing. */
    private long gatherLastOfPrefix(Cursor cursor, Bytes prefix, long instance, Map<Long, ValuePlaces> instances)
            throws IOException {
        long last = instance;
        for (long segment : segments.headSet(instance, true).descendingSet()) {
            int found = gatherIn(cursor, start(segment, prefix, 0).array(), segment, last + 1, instances);
            if (found == TOO_MANY) {
                instances.put(last, ValuePlaces.ANYWHERE);
                return last;
            }
            if (found > 0) {
                return segment;
            }
            last = segment - 1;
        }
        return 0;
    }

    /** Moves a cursor to the last entry of a name up to an instance, and returns its instance; 0 if there is none. */
    private long seekLast(Cursor cursor, Bytes name, long instance) throws IOException {
        for (long segment : segments.headSet(instance, true).descendingSet()) {
            cursor.seekForPrev(entry(segment, name, instance));
            long found = instanceAt(cursor, start(segment, name, 1).array());
            if (found != 0) {
                return found;
            }
        }
        return 0;
    }

    /** Returns the instance of the entry at which a cursor is; 0 unless that entry's key begins so. */
    private static long instanceAt(Cursor cursor, byte[] start) throws IOException {
        byte[] key = cursor.key();
        return key != null && continues(key, start) ? ByteBuffer.wrap(key).getLong(key.length - Long.BYTES) : 0;
    }

    static boolean continues(byte[] key, byte[] start) {
        return key.length > start.length && Arrays.equals(key, 0, start.length, start, 0, start.length);
    }

    /** Returns the totals before the first instance from one on that has any; null if there are none. */
    @Nullable
    Totals totalsFrom(long instance) throws IOException {
        try (Cursor cursor = engine.cursor()) {
            cursor.seek(key(TOTALS, instance));
            if (!isAt(cursor, TOTALS)) {
                return null;
            }
            ByteBuffer in = ByteBuffer.wrap(cursor.value());
            return new Totals(numberAt(cursor), in.getLong(), in.getLong());
        }
    }
}
