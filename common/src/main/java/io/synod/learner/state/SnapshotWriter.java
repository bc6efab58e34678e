package io.synod.learner.state;

import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.session.RememberedKeys.Remembered;
import io.synod.learner.session.Session;
import io.synod.learner.session.SessionTable;
import io.synod.learner.session.StreamTable;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes a snapshot in slices, so that no round of the event loop takes long. If a snapshot has two million keys,
 * writing it in one round would take longer than the leader timeout. Nothing may be applied to the state until the
 * snapshot is complete.
 */
public final class SnapshotWriter {

    /**
     * The largest size of an array that holds a part of the snapshot. It is small enough that no garbage collector
     * treats such an array as a large object.
     */
    private static final int PART_BYTES = 256 << 10;

    private final List<Bytes> parts = new ArrayList<>();
    private final Iterator<Session> sessions;
    private final Iterator<Remembered> keys;
    private final int keyCount;
    private final boolean withOwners;
    /** A small state gets a small part, since the snapshot stays on the heap until the store has committed it. */
    private final int partBytes;
    private ByteBuffer out;
    private Iterator<Session.Buffered> buffered = Collections.emptyIterator();
    private boolean inKeys;

    /** The table of streams; null if the log has no such table, or once its floor and consumers are written. */
    private @Nullable StreamTable streams;

    private Iterator<Map.Entry<Long, LogPosition>> ends = Collections.emptyIterator();

    SnapshotWriter(ProtocolLevels level, @Nullable ObjectTable objects, long lastErasure, LogRetention retention,
            long values, RollingHash hash, SessionTable table) {
        sessions = table.open().iterator();
        keys = table.keys().all().iterator();
        keyCount = table.keys().size();
        streams = table.streams();
        withOwners = retention.isInLog();
        partBytes = (int) Math.min(PART_BYTES, SnapshotCodec.lengthMax(objects, hash, table));
        out = ByteBuffer.allocate(SnapshotCodec.headLength(objects, hash));
        SnapshotCodec.writeHead(level, objects, lastErasure, retention, values, hash, table, out);
    }

    /**
     * Writes at least {@code bytes} more bytes, or the rest of the snapshot.
     *
     * @return whether the snapshot is complete
     */
    public boolean write(int bytes) {
        long written = 0;
        while (written < bytes && !isComplete()) {
            written += writeNext();
        }
        return isComplete();
    }

    /** Writes the next item of the snapshot, and returns how many bytes were written. */
    private int writeNext() {
        if (buffered.hasNext()) {
            Session.Buffered next = buffered.next();
            int length = SnapshotCodec.length(next);
            SnapshotCodec.write(next, roomFor(length));
            return length;
        }
        if (sessions.hasNext()) {
            Session session = sessions.next();
            SnapshotCodec.write(session, roomFor(SnapshotCodec.SESSION_BYTES));
            buffered = session.buffered().iterator();
            return SnapshotCodec.SESSION_BYTES;
        }
        if (inKeys && !keys.hasNext()) {
            return writeOfStreams();
        }
        if (inKeys) {
            SnapshotCodec.write(keys.next(), roomFor(SnapshotCodec.KEY_BYTES));
            return SnapshotCodec.KEY_BYTES;
        }
        inKeys = true;
        roomFor(Integer.BYTES).putInt(keyCount);
        return Integer.BYTES;
    }

    private int writeOfStreams() {
        StreamTable table = streams;
        if (table != null) {
            int length = SnapshotCodec.streamsHeadLengthMax(table);
            SnapshotCodec.writeHead(table, withOwners, roomFor(length));
            ends = table.ends().entrySet().iterator();
            streams = null;
            return length;
        }
        Map.Entry<Long, LogPosition> end = ends.next();
        end.getValue().writeTo(roomFor(SnapshotCodec.STREAM_BYTES).putLong(end.getKey()));
        return SnapshotCodec.STREAM_BYTES;
    }

    private ByteBuffer roomFor(int length) {
        if (out.remaining() < length) {
            endPart();
            out = ByteBuffer.allocate(Math.max(partBytes, length));
        }
        return out;
    }

    private void endPart() {
        parts.add(Bytes.wrap(out.array(), 0, out.position()));
    }

    private boolean isComplete() {
        return inKeys && !keys.hasNext() && streams == null && !ends.hasNext();
    }

    /** Returns the finished snapshot. Call this only once, after {@link #write} has returned true. */
    public LearnerSnapshot snapshot(long instance, LogId logId) {
        endPart();
        return new LearnerSnapshot(instance, logId, parts);
    }
}
