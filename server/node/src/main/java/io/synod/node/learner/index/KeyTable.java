package io.synod.node.learner.index;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.ValueRun;
import io.synod.protocol.Digest;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.SessionId;
import io.synod.protocol.entry.EntryReader;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.entry.QuotedKey;
import io.synod.protocol.entry.RewrittenBatch;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.retention.Retention.Mark;
import io.synod.role.Invariant;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The records of a {@link KeyIndex}. They have nothing of a value's bytes, so erasures need not reach them. One thread
 * writes, and any may read until the engine is closed.
 *
 * <table>
 * <caption>Records</caption>
 * <tr><th>key</th><th>value</th></tr>
 * <tr><td>{@code k}, the first instance of its segment, the digest of a key</td><td>a {@link Place}</td></tr>
 * <tr><td>{@code k}, the first instance of its segment, a session, a number</td><td>the digest of the key, the
 *     instance and the ordinal of an entry that its own instance has not delivered</td></tr>
 * <tr><td>{@code p}</td><td>what the table covers</td></tr>
 * </table>
 */
final class KeyTable {

    private static final byte KEY = 'k';
    private static final byte[] PROGRESS = {'p'};
    private static final int SEGMENTS_A_WINDOW = 3;

    /**
     * Where the value of a key was delivered, and where its entry lies.
     *
     * @param ordinal the place of the entry in its batch
     * @param uses how often earlier instances had a key, or delivered one that had waited for its turn
     */
    record Place(long instance, int index, long entryInstance, int ordinal, long uses) {}

    /**
     * Keys are dropped by whole segments.
     *
     * @param millis the log's time at the first instance, before which all earlier segments were filled; or
     *     {@link Mark#UNDATED}
     */
    private record Segment(long first, long millis) {}

    private record Numbered(SessionId session, long number) {}

    private record Entry(Digest key, long instance, int ordinal) {}

    final LogId log;
    /** The first instance if the learner lacked or has dropped the earlier ones, and otherwise 0. */
    volatile long cutAt;
    /** The first instance that could not be read; 0 if there is none. */
    volatile long hole;

    private final IndexEngine engine;
    private final List<Segment> segments = new CopyOnWriteArrayList<>();
    private final AtomicLong uses = new AtomicLong();
    private volatile long next;

    /** Continues the stored table. The other arguments count only if the engine is empty. */
    KeyTable(IndexEngine engine, LogId present, long first, boolean isCut) throws IOException {
        byte[] stored = engine.get(PROGRESS);
        ByteBuffer in = ByteBuffer.wrap(stored != null ? stored : progress(present, isCut ? first : 0, first));
        this.engine = engine;
        this.log = new LogId(in.getLong());
        this.cutAt = in.getLong();
        this.next = in.getLong();
        this.hole = in.getLong();
        uses.set(in.getLong());
        while (in.hasRemaining()) {
            segments.add(new Segment(in.getLong(), in.getLong()));
        }
    }

    private byte[] progress(LogId of, long cut, long end) {
        ByteBuffer out = ByteBuffer.allocate((5 + 2 * segments.size()) * Long.BYTES);
        out.putLong(of.value()).putLong(cut).putLong(end).putLong(hole).putLong(uses.get());
        segments.forEach(segment -> out.putLong(segment.first).putLong(segment.millis));
        return out.array();
    }

    /** Returns the first instance that is not committed. */
    long next() {
        return next;
    }

    long uses() {
        return uses.get();
    }

    private static ByteBuffer key(long segment, int moreBytes) {
        return ByteBuffer.allocate(1 + Long.BYTES + moreBytes).put(KEY).putLong(segment);
    }

    private static byte[] key(long segment, Digest key) {
        return key(segment, 2 * Long.BYTES).putLong(key.high()).putLong(key.low()).array();
    }

    private static byte[] key(long segment, Numbered value) {
        return key(segment, 2 * Long.BYTES + Integer.BYTES).putLong(value.session.instance())
                .putInt(value.session.ordinal()).putLong(value.number).array();
    }

    private @Nullable ByteBuffer newest(LongFunction<byte[]> keyInSegment) throws IOException {
        for (Segment segment : List.copyOf(segments).reversed()) {
            byte[] found = engine.get(keyInSegment.apply(segment.first));
            if (found != null) {
                return ByteBuffer.wrap(found);
            }
        }
        return null;
    }

    /** Returns the last delivery under a key; null if the table has none. */
    @Nullable
    Place find(Digest key) throws IOException {
        ByteBuffer in = newest(segment -> key(segment, key));
        return in == null ? null : new Place(in.getLong(), in.getInt(), in.getLong(), in.getInt(), in.getLong());
    }

    /**
     * Takes the times of the segments from the log, since versions before 0.8.0 have stored their wall clock's time.
     *
     * @param timestampFrom gives the first timestamp from an instance on, or {@link LogEntry.Timestamp#NONE}
     */
    void date(LongUnaryOperator timestampFrom) {
        segments.replaceAll(one -> new Segment(one.first, Mark.timeOf(timestampFrom.applyAsLong(one.first))));
    }

    /**
     * Begins a segment if one is due, and drops those that are older than the window or than the retained log. A
     * segment also ends if its time is unknown or the log's time was set back, so that it cannot grow for ever.
     *
     * @param millis the log's time at the next instance, or {@link LogEntry.Timestamp#NONE}, at which nothing ages
     */
    void turnOver(long millis, long windowMillis, long retainedFrom) throws IOException {
        Segment open = segments.isEmpty() ? null : segments.getLast();
        if (open == null || open.first < next && (open.first < retainedFrom || millis != LogEntry.Timestamp.NONE
                && Math.abs(millis - open.millis) > windowMillis / SEGMENTS_A_WINDOW)) {
            segments.add(new Segment(next, Mark.timeOf(millis)));
        }
        while (segments.stream().skip(1)
                .anyMatch(later -> later.first <= retainedFrom || millis - later.millis > windowMillis)) {
            segments.removeFirst();
            if (segments.stream().noneMatch(later -> millis - later.millis > windowMillis)) {
                // These keys are needed again if the learner takes the beginning of the log back.
                cutAt = Math.max(cutAt, segments.getFirst().first);
            }
            byte[] end = key(segments.getFirst().first, 0).array();
            engine.deleteRange(key(0, 0).array(), end);
            engine.reclaim(key(0, 0).array(), end);
        }
    }

    /** Adds the keys of the next instance to the next commit. */
    void add(Delivered delivered) throws IOException {
        Invariant.check(delivered.instance() >= next, "U6", "the keys of %d are indexed twice", delivered.instance());
        // The other keys of the same instance may already have pushed a key out of the log's table.
        long usesBefore = uses.get();
        Map<Numbered, Entry> entries = entriesOf(delivered);
        long segment = segments.getLast().first;
        Numbered before = null;
        for (ValueRun run : delivered.runs()) {
            Numbered value = new Numbered(run.session(), run.firstNumber());
            Entry entry = entries.remove(value);
            // The values of an append share one number. A value outside the batch has waited for its turn.
            if (entry == null && !value.equals(before) && run.body().offsetIn(delivered.batch()) < 0) {
                entry = waiting(value);
                uses.addAndGet(entry == null ? 0 : 1);
            }
            if (entry != null) {
                engine.put(key(segment, entry.key), ByteBuffer.allocate(4 * Long.BYTES).putLong(delivered.instance())
                        .putInt(run.firstIndex()).putLong(entry.instance).putInt(entry.ordinal).putLong(usesBefore)
                        .array());
            }
            before = value;
        }
        for (Map.Entry<Numbered, Entry> undelivered : entries.entrySet()) {
            Entry entry = undelivered.getValue();
            engine.put(key(segment, undelivered.getKey()), ByteBuffer.allocate(3 * Long.BYTES + Integer.BYTES)
                    .putLong(entry.key.high()).putLong(entry.key.low()).putLong(entry.instance).putInt(entry.ordinal)
                    .array());
        }
    }

    private Map<Numbered, Entry> entriesOf(Delivered delivered) {
        Map<Numbered, Entry> entries = new HashMap<>();
        forEachKeyed(delivered, (keyed, ordinal) -> entries.putIfAbsent(
                new Numbered(keyed.value().session(), keyed.value().firstNumber()),
                new Entry(QuotedKey.digest(keyed.key()), delivered.instance(), ordinal)));
        uses.addAndGet(entries.size());
        return entries;
    }

    private @Nullable Entry waiting(Numbered value) throws IOException {
        engine.commit();
        ByteBuffer in = newest(segment -> key(segment, value));
        return in == null ? null : new Entry(new Digest(in.getLong(), in.getLong()), in.getLong(), in.getInt());
    }

    /** Gives each entry with an idempotency key, and its ordinal. */
    static void forEachKeyed(Delivered delivered, ObjIntConsumer<LogEntry.KeyedValue> consumer) {
        EntryReader reader = new EntryReader(RewrittenBatch.entriesOf(delivered.batch()), Levels.OWN.highest());
        for (LogEntry entry = reader.next(); entry != null; entry = reader.next()) {
            if (entry instanceof LogEntry.KeyedValue keyed && !keyed.key().equals(AtomicAppend.STAND_IN_KEY)) {
                consumer.accept(keyed, reader.ordinal());
            }
        }
    }

    /** Commits the instances before an end. */
    void commit(long end) throws IOException {
        engine.put(PROGRESS, progress(log, cutAt, end));
        engine.commit();
        next = end;
    }

    void flush() throws IOException {
        engine.flush();
    }
}
