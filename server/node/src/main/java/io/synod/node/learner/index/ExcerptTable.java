package io.synod.node.learner.index;

import io.synod.learner.output.Delivered;
import io.synod.node.learner.index.IndexEngine.Cursor;
import io.synod.node.learner.log.Excerpts;
import io.synod.node.learner.record.LogRecords;
import io.synod.node.policy.erasure.Erasures;
import io.synod.protocol.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The records of {@link StreamExcerpts}. One thread writes, and any may read until the table is closed.
 *
 * <table>
 * <caption>Records</caption>
 * <tr><th>key</th><th>value</th></tr>
 * <tr><td>{@code e}, the first instance of its segment, the length of a stream's name, the name, an instance</td>
 *     <td>the excerpt, in the form of a {@linkplain LogRecords record of the log}</td></tr>
 * <tr><td>{@code p}</td><td>the {@link ExcerptExtent}</td></tr>
 * </table>
 */
final class ExcerptTable implements AutoCloseable {

    private static final byte EXCERPT = 'e';
    private static final byte[] EXTENT = {'p'};
    private static final int PAGE_BYTES = 128 << 10;
    private static final long COMMIT_BYTES = 1 << 20;

    /** An erasure that reaches more streams of a segment purges the whole segment. */
    private static final int PURGED_STREAMS_MAX = 1_000;

    private final IndexEngine engine;
    private long uncommittedBytes;
    /** The first instance of the first segment that is not being dropped. */
    private volatile long keptFrom;

    ExcerptTable(IndexEngine engine) {
        this.engine = engine;
    }

    private static byte[] key(long segment) {
        return ByteBuffer.allocate(1 + Long.BYTES).put(EXCERPT).putLong(segment).array();
    }

    private static byte[] key(long segment, Bytes stream, long instance) {
        ByteBuffer key = ByteBuffer.allocate(2 + 2 * Long.BYTES + stream.length()).put(EXCERPT).putLong(segment)
                .put((byte) stream.length());
        stream.writeTo(key);
        return key.putLong(instance).array();
    }

    /** Returns the instance at which a cursor is; 0 unless it is in the segment and the stream of a key. */
    private static long instanceAt(Cursor cursor, byte[] sought) throws IOException {
        byte[] key = cursor.key();
        int at = sought.length - Long.BYTES;
        return key != null && key.length == sought.length && Arrays.equals(key, 0, at, sought, 0, at)
                ? ByteBuffer.wrap(key).getLong(at)
                : 0;
    }

    /** Returns what the table covers; null if it is empty. */
    @Nullable
    ExcerptExtent extent() throws IOException {
        byte[] stored = engine.get(EXTENT);
        return stored == null ? null : ExcerptExtent.of(stored);
    }

    /** Adds the excerpts of an instance to the next commit, and returns their bytes. */
    long add(long segment, Delivered delivered) throws IOException {
        long before = uncommittedBytes;
        for (Map.Entry<Bytes, Delivered> excerpt : ExcerptRecords.allIn(delivered).entrySet()) {
            put(key(segment, excerpt.getKey(), delivered.instance()), excerpt.getValue());
        }
        return uncommittedBytes - before;
    }

    private void put(byte[] key, Delivered excerpt) throws IOException {
        byte[] record = LogRecords.record(excerpt);
        engine.put(key, record);
        uncommittedBytes += key.length + record.length;
    }

    void commit(ExcerptExtent extent) throws IOException {
        engine.put(EXTENT, extent.toBytes());
        commit();
    }

    private void commit() throws IOException {
        engine.commit();
        uncommittedBytes = 0;
    }

    /** As {@link Excerpts#page}, within one segment. */
    Excerpts.Page page(ExcerptExtent.Segment segment, Bytes stream, long from, int valuesWanted, boolean isBackwards)
            throws IOException {
        NavigableMap<Long, Optional<Delivered>> found = new TreeMap<>();
        long reached = isBackwards ? segment.first() : segment.last();
        long values = 0;
        long bytes = 0;
        byte[] sought = key(segment.first(), stream, from);
        try (Cursor cursor = engine.cursor()) {
            Consumer<byte[]> seek = isBackwards ? cursor::seekForPrev : cursor::seek;
            Runnable move = isBackwards ? cursor::prev : cursor::next;
            seek.accept(sought);
            for (long at = instanceAt(cursor, sought); segment.covers(at); at = instanceAt(cursor, sought)) {
                byte[] record = cursor.value();
                Delivered excerpt = LogRecords.read(at, record);
                found.put(at, Optional.of(excerpt).filter(ExcerptRecords::isWhole));
                values += Math.max(1, excerpt.values());
                bytes += sought.length + record.length;
                // One value more tells the read where the next one begins.
                if (values > valuesWanted || bytes >= PAGE_BYTES) {
                    reached = at;
                    break;
                }
                move.run();
            }
        }
        return segment.first() < keptFrom ? Excerpts.Page.NONE
                : new Excerpts.Page(Math.min(from, reached), Math.max(from, reached), found);
    }

    /** Removes the segments before an instance from the files. The committed extent must be without them. */
    void dropBefore(long instance) throws IOException {
        keptFrom = instance;
        // No crash may bring back an extent whose files are gone.
        engine.flush();
        engine.reclaim(key(0), key(instance));
        engine.deleteRange(key(0), key(instance));
        engine.purge(key(0), key(instance));
    }

    /** Erases values in a segment, under each of their streams, and purges the former records. */
    void erase(long segment, Erasures erasures, BooleanSupplier goesOn) throws IOException {
        Set<Bytes> changed = new HashSet<>();
        try (Cursor cursor = engine.cursor()) {
            for (Bytes stream : erasures.streams()) {
                byte[] sought = key(segment, stream, 0);
                cursor.seek(sought);
                for (long at = instanceAt(cursor, sought); at != 0; cursor.next(), at = instanceAt(cursor, sought)) {
                    require(goesOn);
                    eraseCopies(segment, LogRecords.read(at, cursor.value()), erasures, changed);
                }
            }
        }
        commit();
        if (changed.size() > PURGED_STREAMS_MAX) {
            engine.purge(key(segment), key(segment + 1));
            return;
        }
        for (Bytes stream : changed) {
            require(goesOn);
            engine.purge(key(segment, stream, 0), key(segment, stream, Long.MAX_VALUE));
        }
    }

    private static void require(BooleanSupplier goesOn) throws IOException {
        if (!goesOn.getAsBoolean()) {
            throw new IOException("an erasure was broken off, since the node ends or the disk is short");
        }
    }

    private void eraseCopies(long segment, Delivered excerpt, Erasures erasures, Set<Bytes> changed)
            throws IOException {
        for (Bytes stream : StreamEnd.allIn(excerpt).keySet()) {
            byte[] key = key(segment, stream, excerpt.instance());
            Delivered stored = LogRecords.read(excerpt.instance(),
                    Objects.requireNonNull(engine.get(key), "a value is missing under one of its streams"));
            Delivered erased = erasures.mask(stored);
            if (!erased.equals(stored)) {
                put(key, erased);
                if (changed.size() <= PURGED_STREAMS_MAX) {
                    changed.add(Bytes.wrap(stream.toByteArray()));
                }
            }
        }
        if (uncommittedBytes >= COMMIT_BYTES) {
            commit();
        }
    }

    @Override
    public void close() {
        engine.close();
    }
}
