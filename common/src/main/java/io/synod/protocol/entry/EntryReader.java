package io.synod.protocol.entry;

import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.LogPosition;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.SessionId;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.stream.StreamLimits;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the entries of a batch in order. It never throws. It stops at the first byte that does not fit the layout, and
 * reports the batch as malformed. Where the reader stops depends only on the bytes, so every learner stops at the same
 * place.
 */
public final class EntryReader {

    private final Bytes batch;
    private final int level;
    private final ByteBuffer in;
    private final boolean ofEnvelopes;
    private int leftOutBytes;

    /**
     * The remaining allowance for omitted bytes. Each envelope states how many bytes of values it omits, and the sum
     * over all envelopes must not exceed the size of the largest batch.
     */
    private int envelopedBytesLeft = ProtocolLimits.BATCH_BYTES_MAX;

    private int ordinal = -1;
    private boolean malformed;

    /**
     * Creates a reader of a whole batch.
     *
     * @param level the protocol level of the membership that governs the instance. The meaning of an entry depends on
     *     this level, not on the build that reads it
     */
    public EntryReader(Bytes batch, int level) {
        this(batch, level, false);
    }

    /**
     * Creates a reader of a batch or of its envelopes.
     *
     * @param ofEnvelopes whether the bytes are the {@link Envelopes} of a batch; the values are then read as empty
     *     values
     */
    public EntryReader(Bytes batch, int level, boolean ofEnvelopes) {
        this.ofEnvelopes = ofEnvelopes;
        this.level = level;
        this.batch = batch;
        this.in = batch.buffer();
    }

    /** The index of the entry that was returned last. The first entry of the batch has index 0. */
    public int ordinal() {
        return ordinal;
    }

    /** Whether reading stopped before the end of the batch because the bytes do not fit the layout. */
    public boolean isMalformed() {
        return malformed;
    }

    /** Returns how many bytes of the batch were read, which is the offset just after the entry last returned. */
    public int position() {
        return in.position();
    }

    /**
     * Returns how many bytes of values were omitted from the entry that was returned last. The result is 0 unless the
     * reader reads {@link Envelopes}.
     */
    public int leftOutBytes() {
        return leftOutBytes;
    }

    /** Returns the next entry, or null if the batch has ended or the next entry is malformed. */
    public @Nullable LogEntry next() {
        if (malformed || !in.hasRemaining()) {
            return null;
        }
        int start = in.position();
        leftOutBytes = 0;
        LogEntry entry = read();
        if (entry == null || ordinal + 1 >= ProtocolLimits.ENTRIES_MAX) {
            malformed = true;
            in.position(start);
            return null;
        }
        ordinal++;
        return entry;
    }

    private @Nullable LogEntry read() {
        if (in.remaining() < EntryLayout.HEADER_BYTES) {
            return null;
        }
        int kind = in.get();
        int length = in.getInt();
        if (length < 0 || length > in.remaining()) {
            return null;
        }
        return switch (kind) {
            case EntryLayout.KIND_GENESIS -> length == EntryLayout.GENESIS_BODY_BYTES ? genesis() : null;
            case EntryLayout.KIND_OPEN -> length == EntryLayout.OPEN_BODY_BYTES ? open() : null;
            case EntryLayout.KIND_RENEW ->
                    length == EntryLayout.SESSION_BODY_BYTES ? new LogEntry.RenewSession(session()) : null;
            case EntryLayout.KIND_CLOSE ->
                    length == EntryLayout.SESSION_BODY_BYTES ? new LogEntry.CloseSession(session()) : null;
            case EntryLayout.KIND_VALUES -> length >= EntryLayout.VALUES_PREFIX_BYTES ? values(length) : null;
            case EntryLayout.KIND_KEYED_VALUE -> length >= EntryLayout.KEYED_PREFIX_BYTES ? keyedValue(length) : null;
            case EntryLayout.KIND_MEMBERS -> members(length);
            case EntryLayout.KIND_ERASURE -> level >= Levels.BOUND ? erasure(length) : null;
            case EntryLayout.KIND_RETENTION ->
                    level >= Levels.RETENTION ? LogEntry.RetentionChange.of(Bytes.read(in, length)) : null;
            case EntryLayout.KIND_TIMESTAMP ->
                    length == Long.BYTES && level >= Levels.TIMESTAMPS ? new LogEntry.Timestamp(in.getLong()) : null;
            case EntryLayout.KIND_LEVEL_MARK -> levelMark(length);
            case EntryLayout.KIND_ENVELOPE, EntryLayout.KIND_KEYED_ENVELOPE -> envelope(kind, length);
            case EntryLayout.KIND_OTHER_SESSIONS -> otherSessions(length);
            default -> null;
        };
    }

    private @Nullable LogEntry levelMark(int length) {
        boolean isKnown = length == 0 ? level >= Levels.LEVEL_MARKS
                : length == Integer.BYTES && level >= Levels.BARE_CHECKPOINTS && in.getInt() <= level;
        return isKnown ? new LogEntry.LevelMark() : null;
    }

    private @Nullable LogEntry genesis() {
        int sessionsMax = in.getInt();
        int windowMax = in.getInt();
        long expiryInstances = in.getLong();
        int keysMax = in.getInt();
        return sessionsMax < 1 || windowMax < 1 || expiryInstances < 1 || keysMax < 1
                ? null
                : new LogEntry.Genesis(new SessionLimits(sessionsMax, windowMax, expiryInstances, keysMax));
    }

    private @Nullable LogEntry open() {
        long nonceHigh = in.getLong();
        long nonceLow = in.getLong();
        int window = in.getInt();
        return window < 1 ? null : new LogEntry.OpenSession(nonceHigh, nonceLow, window);
    }

    /**
     * Reads a block of values without looking into its body. {@link ValueBlocks} checks the lengths inside the body
     * later.
     */
    private @Nullable LogEntry values(int length) {
        SessionId session = session();
        long firstNumber = in.getLong();
        int count = in.getInt();
        int bodyBytes = length - EntryLayout.VALUES_PREFIX_BYTES;
        if (!isNumber(firstNumber)
                || count < 1
                || count > ProtocolLimits.VALUES_MAX
                || (long) count * EntryLayout.VALUE_LENGTH_BYTES > bodyBytes) {
            return null;
        }
        Bytes body = batch.slice(in.position(), bodyBytes);
        in.position(in.position() + bodyBytes);
        return new LogEntry.Values(session, firstNumber, count, body);
    }

    /** Reads a keyed value and validates all of it. The entry holds one value, so there is only one length to check. */
    private @Nullable LogEntry keyedValue(int length) {
        SessionId session = session();
        long number = in.getLong();
        int keyBytes = Byte.toUnsignedInt(in.get());
        int bodyBytes = length - EntryLayout.KEYED_PREFIX_BYTES - keyBytes;
        if (!isNumber(number)
                || keyBytes < 1
                || keyBytes > ProtocolLimits.KEY_BYTES_MAX
                || bodyBytes < EntryLayout.VALUE_LENGTH_BYTES) {
            return null;
        }
        Bytes key = batch.slice(in.position(), keyBytes);
        Bytes body = batch.slice(in.position() + keyBytes, bodyBytes);
        in.position(in.position() + keyBytes + bodyBytes);
        return body.intAt(0) == bodyBytes - EntryLayout.VALUE_LENGTH_BYTES
                ? new LogEntry.KeyedValue(key, new LogEntry.Values(session, number, 1, body))
                : null;
    }

    private @Nullable LogEntry envelope(int kind, int length) {
        if (!ofEnvelopes || length != EntryLayout.ENVELOPE_BODY_BYTES) {
            return null;
        }
        SessionId session = session();
        long firstNumber = in.getLong();
        int count = in.getInt();
        int bodyBytes = in.getInt();
        boolean keyed = kind == EntryLayout.KIND_KEYED_ENVELOPE;
        if (!isNumber(firstNumber) || count < 1 || count > (keyed ? 1 : ProtocolLimits.VALUES_MAX)
                || bodyBytes < count * EntryLayout.VALUE_LENGTH_BYTES || bodyBytes > envelopedBytesLeft) {
            return null;
        }
        envelopedBytesLeft -= bodyBytes;
        LogEntry.Values empty = new LogEntry.Values(session, firstNumber, count, Envelopes.emptyValues(count));
        leftOutBytes = bodyBytes - empty.body().length();
        return keyed ? new LogEntry.KeyedValue(Envelopes.ANY_KEY, empty) : empty;
    }

    private @Nullable LogEntry otherSessions(int length) {
        int setBytes = length - EntryLayout.OTHERS_PREFIX_BYTES;
        if (!ofEnvelopes || setBytes < 0) {
            return null;
        }
        int blocks = in.getInt();
        int bytes = in.getInt();
        if (blocks > ProtocolLimits.ENTRIES_MAX || bytes < 0 || bytes > envelopedBytesLeft) {
            return null;
        }
        envelopedBytesLeft -= bytes;
        List<SessionId> sessions = SessionSets.decode(batch.slice(in.position(), setBytes), blocks);
        in.position(in.position() + setBytes);
        return sessions == null ? null : new LogEntry.OtherSessions(sessions, blocks, bytes);
    }

    private @Nullable LogEntry members(int length) {
        int start = in.position();
        in.position(start + length);
        return LogEntry.Members.read(batch.slice(start, length).buffer());
    }

    private @Nullable LogEntry erasure(int length) {
        int nameBytes = length - LogPosition.BYTES;
        if (nameBytes < 1 || nameBytes > StreamLimits.NAME_BYTES_MAX) {
            return null;
        }
        LogPosition before = LogPosition.read(in);
        return new LogEntry.Erasure(Bytes.read(in, nameBytes), before);
    }

    private static boolean isNumber(long number) {
        return number >= 1 && number <= Long.MAX_VALUE - ProtocolLimits.VALUES_MAX;
    }

    private SessionId session() {
        long instance = in.getLong();
        return new SessionId(instance, in.getInt());
    }
}
