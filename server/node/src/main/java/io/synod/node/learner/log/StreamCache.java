package io.synod.node.learner.log;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogPosition;
import java.lang.ref.SoftReference;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the values of the streams that were last read from their beginning, so that the next such read takes from the
 * log only what is new. An entry has all values of its stream within a range of instances. No append can make that
 * wrong; an erasure can, and the log then begins another cache. Thread-safe.
 */
final class StreamCache {

    private static final int STREAM_BYTES_MAX = 512 << 10;

    /** The cache has at most one entry for so many of its bytes, since entries take memory beside the pool. */
    private static final int BYTES_AN_ENTRY = 4 * BlockPool.BLOCK_BYTES;

    private static final class Entry {

        final BlockPool.Chain records = new BlockPool.Chain();
        final long from;
        long end;
        long firstWithValue = Long.MAX_VALUE;
        int count;

        Entry(long from) {
            this.from = from;
            this.end = from;
        }

        /** Returns whether the values are those from an instance on. Retention may have dropped some of them. */
        boolean beginsAt(long instance) {
            return from <= instance && instance <= Math.min(end, firstWithValue);
        }
    }

    /** The values of a stream before an instance. */
    private record Known(Bytes records, int count, long end) {}

    private static final class Contents {

        final BlockPool pool;

        /** The entry that was read longest ago comes first. */
        final LinkedHashMap<Bytes, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);

        Contents(long bytesMax) {
            pool = new BlockPool(bytesMax);
        }
    }

    private final DeliveredLog log;
    private final long poolBytes;
    private final long entriesMax;
    private final int streamBytesMax;

    /** Readers hold the contents only within the monitor, so that a full heap can take them from a busy learner too. */
    @GuardedBy("this")
    private SoftReference<@Nullable Contents> contents = new SoftReference<>(null);

    StreamCache(DeliveredLog log, long bytesMax) {
        long bytes = Math.max(bytesMax, BYTES_AN_ENTRY);
        this.log = log;
        this.poolBytes = bytes;
        this.entriesMax = bytes / BYTES_AN_ENTRY;
        this.streamBytesMax = (int) Math.min(STREAM_BYTES_MAX, bytes / 4);
    }

    /** Reads as {@link DeliveredLog#read} does, from the log's first instance, for a selection of one stream. */
    LogPosition read(Bytes stream, long first, int valuesMax, long bytesMax, Selection selection,
            DeliveredLog.ValueConsumer consumer) {
        Known known = find(stream, first, valuesMax, bytesMax);
        RecordedValues.replay(known.records, consumer);
        RecordedValues added = new RecordedValues(consumer, streamBytesMax - known.records.length());
        LogPosition next = LogPosition.atStartOf(known.end);
        try {
            next = LogSearch.readForwards(log, next, valuesMax - known.count,
                    bytesMax - known.records.length() + (long) known.count * RecordedValues.HEAD_BYTES, selection,
                    added);
        } catch (PositionGoneException | RecordDamagedException e) {
            if (known.count == 0) {
                throw e;
            }
            // The consumer has values, so the next read reports the failure.
            return next;
        }
        // Each reader must meet erased values itself, to be told of the loss (rule T10).
        if (next.instance() > known.end && next.index() == 0 && added.isComplete() && !selection.hasOmittedErased()) {
            extend(stream, first, known.end, next.instance(), added);
        }
        return next;
    }

    @GuardedBy("this")
    private Contents contents() {
        Contents held = contents.get();
        if (held == null) {
            held = new Contents(poolBytes);
            contents = new SoftReference<>(held);
        }
        return held;
    }

    /** Finds nothing for a read that may end among the cached values, since only the log knows where appends end. */
    private synchronized Known find(Bytes stream, long first, int valuesMax, long bytesMax) {
        Contents held = contents();
        Entry entry = held.entries.get(stream);
        if (entry != null && !entry.beginsAt(first)) {
            held.entries.remove(stream);
            held.pool.free(entry.records);
        } else if (entry != null && entry.count < valuesMax && entry.records.length() < bytesMax) {
            return new Known(Bytes.wrap(held.pool.copyOf(entry.records)), entry.count, entry.end);
        }
        return new Known(Bytes.EMPTY, 0, first);
    }

    private synchronized void extend(Bytes stream, long first, long from, long end, RecordedValues added) {
        try {
            add(stream, first, from, end, added);
        } catch (OutOfMemoryError e) {
            // The entry may have a part of the new records, which the next reader would get twice.
            contents.clear();
        }
    }

    @GuardedBy("this")
    private void add(Bytes stream, long first, long from, long end, RecordedValues added) {
        Contents held = contents();
        Entry entry = held.entries.get(stream);
        if (entry == null && from == first) {
            entry = new Entry(first);
            held.entries.put(Bytes.wrap(stream.toByteArray()), entry);
        }
        ByteBuffer records = added.records();
        // Another reader may have extended or displaced the entry meanwhile.
        if (entry == null || entry.end != from || entry.records.length() + records.remaining() > streamBytesMax) {
            return;
        }
        while (held.entries.size() > entriesMax || !held.pool.hasRoomFor(records.remaining())) {
            held.pool.free(Objects.requireNonNull(held.entries.pollFirstEntry()).getValue().records);
        }
        held.pool.append(entry.records, records);
        entry.count += added.count();
        entry.firstWithValue = Math.min(entry.firstWithValue, added.firstInstance());
        entry.end = end;
    }
}
