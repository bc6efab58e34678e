package io.synod.learner.state;

import io.synod.learner.session.ConsumerPosition;
import io.synod.learner.session.EntryKey;
import io.synod.learner.session.RememberedKeys.Remembered;
import io.synod.learner.session.Session;
import io.synod.learner.session.SessionTable;
import io.synod.learner.session.StreamTable;
import io.synod.learner.setup.LearnerRules;
import io.synod.protocol.Bytes;
import io.synod.protocol.Digest;
import io.synod.protocol.LogPosition;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.SessionId;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.message.PrefixHash;
import io.synod.protocol.stream.StreamLimits;
import io.synod.protocol.stream.ValueDigests;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a {@link LogState} in big-endian order. The format depends on the log. Format 3, which earlier versions can
 * read, is written until the log announces a protocol level above 2. Format 4 adds the level, and is written from then
 * on. Format 5 adds the streams, and is written once the log contains an append. Format 6 adds the replicated objects
 * and the last erasure, and is written from protocol level 4 on. Format 7 adds the policy of retention, and is written
 * from level 5 on. Format 2 can be read but is never written. It lacks the field "buffered since instance". In the
 * following layout, each field's size in bytes is given in parentheses:
 *
 * <pre>
 *   format number (4)
 *   from format 4 on: level (1), next level (1), first instance of the next level (8)
 *   only in format 7:
 *     instance of the last change of retention (8), the policy (48), the log was formed (1: 0 below level 5,
 *     1 or 2 at a higher level; plus 4 if the next field is there), the log is dropped through instance (8)
 *   from format 6 on:
 *     last instance with an erasure (8)
 *     has streams (1; the value is 0 or 1), objects are unknown through instance (8), that past is confirmed (1)
 *     objects: count (4), each:
 *       hash of the name (8), first changed at instance (8), last changed at instance (8), time of that instance (8)
 *   values delivered (8), rolling hash (8)
 *   kept hashes: count (4), each: instance (8), hash (8)
 *   limits: sessions (4), window (4), expiry (8), keys (4)
 *   sessions: count (4), each:
 *     opened at instance (8), ordinal (4), nonce (16), window (4), next number (8), last used at instance (8),
 *     buffered since instance (8)
 *     buffered pieces: count (4), each:
 *       first number (8), count of values (4), length (4), kind of key (1: 0 none, 1 a key, 2 the key of an erased
 *       value), digest of the key (16; from kind 1 on), the value's two original digests (32; only with kind 2),
 *       the values (as many bytes as the length says)
 *   keys, least recently used first: count (4), each:
 *     digest of the key (16), digest of the value (16), delivered at instance (8), index (4), last used at instance (8)
 *   in format 5, and from format 6 on if it has streams:
 *     floor (12)
 *     consumers: count (4), each: length of the name (1), name, position (12), time of the last move (8)
 *     only in format 7: the owners of consumers, as {@code docs/internals/wire-format.md} lays them out
 *     streams, least recently written first: count (4), each: hash (8), last position (12)
 * </pre>
 */
final class SnapshotCodec {

    private static final int FORMAT_WITH_RETENTION = 7;
    private static final int FORMAT_WITH_OBJECTS = 6;
    private static final int FORMAT_WITH_STREAMS = 5;
    private static final int FORMAT_WITH_LEVEL = 4;
    private static final int FORMAT = 3;
    private static final int FORMAT_WITHOUT_SINCE = 2;
    private static final byte NO_KEY = 0;
    private static final byte PLAIN_KEY = 1;
    private static final byte KEY_OF_ERASED = 2;

    private static final int HEADER_BYTES_MAX = 2 * Integer.BYTES + 2 + 3 * Long.BYTES;
    private static final int HASH_BYTES = 2 * Long.BYTES;
    private static final int LIMITS_BYTES = 4 * Integer.BYTES + Long.BYTES;
    static final int SESSION_BYTES = 6 * Long.BYTES + 3 * Integer.BYTES;
    private static final int BUFFERED_BYTES = Long.BYTES + 2 * Integer.BYTES + 1;
    private static final int DIGEST_BYTES = 2 * Long.BYTES;
    static final int KEY_BYTES = 2 * DIGEST_BYTES + 2 * Long.BYTES + Integer.BYTES;

    static final int STREAM_BYTES = Long.BYTES + LogPosition.BYTES;
    private static final int CONSUMER_BYTES_MIN = 1 + LogPosition.BYTES + Long.BYTES;

    /** The decoded contents of a snapshot. */
    record Content(
            ProtocolLevels level,
            @Nullable ObjectTable objects,
            long lastErasure,
            LogRetention retention,
            long values,
            long hash,
            List<PrefixHash> kept,
            SessionLimits limits,
            List<Session> sessions,
            List<Remembered> keys,
            @Nullable StreamTable streams) {}

    /** The sessions of a snapshot, and the offsets at which their bytes begin and end. */
    record Sessions(List<Session> sessions, int start, int end) {}

    /** The part of a snapshot that precedes its sessions. */
    private record Head(
            int format,
            ProtocolLevels level,
            long lastErasure,
            LogRetention retention,
            boolean hasStreams,
            @Nullable ObjectTable objects,
            long values,
            long hash,
            List<PrefixHash> kept,
            SessionLimits limits) {}

    private SnapshotCodec() {}

    /** Returns an upper bound on the size of a snapshot, without visiting each session. */
    static long lengthMax(@Nullable ObjectTable objects, RollingHash hash, SessionTable table) {
        StreamTable streams = table.streams();
        // bufferedCost() counts more overhead for buffered values than a snapshot needs. So it is an upper bound on the
        // size of those values in the snapshot.
        return headLength(objects, hash) + (long) SESSION_BYTES * table.size() + table.bufferedCost()
                + Integer.BYTES + (long) KEY_BYTES * table.keys().size()
                + (streams == null ? 0 : streamsHeadLengthMax(streams) + (long) STREAM_BYTES * streams.ends().size());
    }

    static int headLength(@Nullable ObjectTable objects, RollingHash hash) {
        return HEADER_BYTES_MAX + (objects == null ? 0 : LogRetention.BYTES_MAX + Long.BYTES + 1 + objects.length())
                + HASH_BYTES * hash.kept().size()
                + LIMITS_BYTES;
    }

    static int length(Session.Buffered buffered) {
        EntryKey key = buffered.key();
        int digests = key == null ? 0 : key.original() == null ? 1 : 3;
        return BUFFERED_BYTES + digests * DIGEST_BYTES + buffered.values().body().length();
    }

    /** Writes everything that precedes the sessions, and the number of sessions. */
    static void writeHead(ProtocolLevels level, @Nullable ObjectTable objects, long lastErasure,
            LogRetention retention, long values, RollingHash hash, SessionTable table, ByteBuffer out) {
        if (level.equals(ProtocolLevels.FIRST)) {
            out.putInt(FORMAT);
        } else {
            int withoutObjects = table.streams() == null ? FORMAT_WITH_LEVEL : FORMAT_WITH_STREAMS;
            int withObjects = retention.isInLog() ? FORMAT_WITH_RETENTION : FORMAT_WITH_OBJECTS;
            out.putInt(objects == null ? withoutObjects : withObjects).put((byte) level.present())
                    .put((byte) level.next()).putLong(level.start());
        }
        if (retention.isInLog()) {
            retention.writeTo(out);
        }
        if (objects != null) {
            objects.writeTo(out.putLong(lastErasure).put((byte) (table.streams() == null ? 0 : 1)));
        }
        out.putLong(values).putLong(hash.current());
        List<PrefixHash> kept = hash.kept();
        out.putInt(kept.size());
        for (PrefixHash prefix : kept) {
            out.putLong(prefix.instance()).putLong(prefix.hash());
        }
        SessionLimits limits = table.limits();
        out.putInt(limits.sessionsMax()).putInt(limits.windowMax()).putLong(limits.expiryInstances());
        out.putInt(limits.keysMax());
        out.putInt(table.size());
    }

    /** Writes a session, and how many pieces of buffered values follow. */
    static void write(Session session, ByteBuffer out) {
        out.putLong(session.id.instance()).putInt(session.id.ordinal());
        out.putLong(session.nonceHigh).putLong(session.nonceLow);
        out.putInt(session.window).putLong(session.next).putLong(session.used).putLong(session.bufferedSince);
        out.putInt(session.buffered().size());
    }

    static void write(Session.Buffered buffered, ByteBuffer out) {
        LogEntry.Values values = buffered.values();
        out.putLong(values.firstNumber()).putInt(values.count()).putInt(values.body().length());
        EntryKey key = buffered.key();
        ValueDigests original = key == null ? null : key.original();
        out.put(key == null ? NO_KEY : original == null ? PLAIN_KEY : KEY_OF_ERASED);
        if (key != null) {
            write(key.digest(), out);
        }
        if (original != null) {
            write(original.essence(), out);
            write(original.verbatim(), out);
        }
        values.body().writeTo(out);
    }

    static void write(Remembered key, ByteBuffer out) {
        write(key.key, out);
        write(key.value, out);
        out.putLong(key.instance).putInt(key.index).putLong(key.used);
    }

    static int streamsHeadLengthMax(StreamTable streams) {
        return LogPosition.BYTES + 2 * Integer.BYTES + streams.ownerships().lengthMax()
                + streams.consumers().size() * (CONSUMER_BYTES_MIN + StreamLimits.NAME_BYTES_MAX);
    }

    /** Writes the floor and the consumers of a {@link StreamTable}, and the number of streams that follow. */
    static void writeHead(StreamTable streams, boolean withOwners, ByteBuffer out) {
        streams.floor().writeTo(out);
        out.putInt(streams.consumers().size());
        for (ConsumerPosition consumer : streams.consumers()) {
            Bytes name = Bytes.ofUtf8(consumer.name());
            name.writeTo(out.put((byte) name.length()));
            consumer.position().writeTo(out);
            out.putLong(consumer.movedMillis());
        }
        if (withOwners) {
            streams.ownerships().writeTo(out);
        }
        out.putInt(streams.ends().size());
    }

    private static StreamTable streams(ByteBuffer in, Head head, LearnerRules rules) {
        StreamTable streams = new StreamTable(rules.restoredFloor(LogPosition.read(in)), head.limits(), rules);
        for (int left = count(in, CONSUMER_BYTES_MIN, StreamLimits.CONSUMERS_MAX); left > 0; left--) {
            byte[] name = new byte[Byte.toUnsignedInt(in.get())];
            in.get(name);
            streams.move(new ConsumerPosition(Bytes.wrap(name).utf8(), LogPosition.read(in), in.getLong()));
        }
        if (head.format() >= FORMAT_WITH_RETENTION) {
            streams.ownerships().readFrom(in);
        }
        for (int left = count(in, STREAM_BYTES, streams.capacity()); left > 0; left--) {
            streams.end(in.getLong(), LogPosition.read(in));
        }
        return streams;
    }

    private static void write(Digest digest, ByteBuffer out) {
        out.putLong(digest.high()).putLong(digest.low());
    }

    /**
     * Decodes a snapshot that {@link SnapshotWriter} wrote.
     *
     * @throws IllegalArgumentException if the snapshot is damaged or of another format
     */
    static Content read(Bytes bytes, LearnerRules rules) {
        ByteBuffer in = bytes.buffer();
        try {
            Head head = head(in);
            SessionLimits limits = head.limits();
            List<Session> sessions = sessions(in, head);
            List<Remembered> keys = new ArrayList<>();
            for (int left = count(in, KEY_BYTES, limits.keysMax()); left > 0; left--) {
                keys.add(new Remembered(digest(in), digest(in), in.getLong(), in.getInt(), in.getLong()));
            }
            StreamTable streams = head.hasStreams() ? streams(in, head, rules) : null;
            if (in.hasRemaining()) {
                throw new IllegalArgumentException("a snapshot with " + in.remaining() + " bytes too many");
            }
            return new Content(head.level(), head.objects(), head.lastErasure(), head.retention(), head.values(),
                    head.hash(), head.kept(), limits, sessions, keys, streams);
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("a snapshot that is too short", e);
        }
    }

    /**
     * Decodes only the sessions of a snapshot. A snapshot of format 2 is from before streams, and counts as having no
     * sessions, because sessions are never written in that format.
     *
     * @throws IllegalArgumentException if the snapshot is damaged or of another format
     */
    static Sessions sessionsIn(Bytes bytes) {
        ByteBuffer in = bytes.buffer();
        int origin = in.position();
        try {
            Head head = head(in);
            int start = in.position() - origin + Integer.BYTES;
            List<Session> sessions = sessions(in, head);
            return new Sessions(head.format() == FORMAT_WITHOUT_SINCE ? List.of() : sessions, start,
                    in.position() - origin);
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("a snapshot that is too short", e);
        }
    }

    private static Head head(ByteBuffer in) {
        int format = in.getInt();
        if (format < FORMAT_WITHOUT_SINCE || format > FORMAT_WITH_RETENTION) {
            throw new IllegalArgumentException("a snapshot of format " + format + "; this build reads "
                    + FORMAT_WITHOUT_SINCE + " to " + FORMAT_WITH_RETENTION);
        }
        ProtocolLevels level = format >= FORMAT_WITH_LEVEL ? new ProtocolLevels(in.get(), in.get(), in.getLong())
                : ProtocolLevels.FIRST;
        LogRetention retention = format >= FORMAT_WITH_RETENTION ? LogRetention.read(in) : LogRetention.NONE;
        long lastErasure = format >= FORMAT_WITH_OBJECTS ? in.getLong() : 0;
        boolean hasStreams = format >= FORMAT_WITH_OBJECTS ? in.get() != 0 : format == FORMAT_WITH_STREAMS;
        ObjectTable objects = format >= FORMAT_WITH_OBJECTS ? objects(in) : null;
        long values = in.getLong();
        long hash = in.getLong();
        List<PrefixHash> kept = new ArrayList<>();
        for (int left = count(in, HASH_BYTES, ProtocolLimits.HASHES_MAX); left > 0; left--) {
            kept.add(new PrefixHash(in.getLong(), in.getLong()));
        }
        return new Head(format, level, lastErasure, retention, hasStreams, objects, values, hash, kept,
                new SessionLimits(in.getInt(), in.getInt(), in.getLong(), in.getInt()));
    }

    private static List<Session> sessions(ByteBuffer in, Head head) {
        List<Session> sessions = new ArrayList<>();
        for (int left = count(in, SESSION_BYTES - Long.BYTES, head.limits().sessionsMax()); left > 0; left--) {
            sessions.add(session(in, head.format()));
        }
        return sessions;
    }

    private static ObjectTable objects(ByteBuffer in) {
        ObjectTable objects = new ObjectTable(in.getLong(), in.get() != 0);
        for (int left = count(in, ObjectTable.OBJECT_BYTES, ObjectTable.OBJECTS_MAX); left > 0; left--) {
            objects.put(in.getLong(), in.getLong(), in.getLong(), in.getLong());
        }
        return objects;
    }

    private static Session session(ByteBuffer in, int format) {
        SessionId id = new SessionId(in.getLong(), in.getInt());
        long nonceHigh = in.getLong();
        long nonceLow = in.getLong();
        int window = in.getInt();
        long next = in.getLong();
        Session session = new Session(id, nonceHigh, nonceLow, window, in.getLong());
        session.next = next;
        session.bufferedSince = format == FORMAT_WITHOUT_SINCE ? 0 : in.getLong();
        for (int left = count(in, BUFFERED_BYTES, Integer.MAX_VALUE); left > 0; left--) {
            long firstNumber = in.getLong();
            int count = in.getInt();
            int length = count(in, 1, SessionLimits.BUFFERED_BYTES_MAX);
            byte kind = in.get();
            EntryKey key = kind == NO_KEY
                    ? null
                    : new EntryKey(digest(in), kind == KEY_OF_ERASED ? new ValueDigests(digest(in), digest(in)) : null);
            session.buffer(new Session.Buffered(
                    new LogEntry.Values(id, firstNumber, count, Bytes.read(in, length)), key));
        }
        return session;
    }

    private static Digest digest(ByteBuffer in) {
        return new Digest(in.getLong(), in.getLong());
    }

    /**
     * Reads a count of items, and throws if the count exceeds {@code max} or the remaining bytes cannot hold the items.
     */
    private static int count(ByteBuffer in, int bytesEach, int max) {
        int count = in.getInt();
        if (count < 0 || count > max || (long) count * bytesEach > in.remaining()) {
            throw new IllegalArgumentException("a snapshot that announces " + count + " entries, and has "
                    + in.remaining() + " bytes left");
        }
        return count;
    }
}
