package io.synod.protocol.entry;

import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.SessionId;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Makes the envelopes of a batch. The envelopes are a copy of the batch without the bytes of its values and keys. Each
 * block of values is replaced by an envelope that gives the session, the values' sequence numbers and their total
 * length. All other entries are unchanged. The envelopes are enough to tell a client the outcomes of its values, so a
 * client that only appends does not need whole batches.
 */
public final class Envelopes {

    /** The placeholder for an idempotency key that an envelope omits. */
    static final Bytes ANY_KEY = Bytes.ofUtf8("-");

    /** A batch shorter than this is sent whole, because that costs less than making its envelopes. */
    private static final int BATCH_BYTES_MIN = 256;

    private static final Bytes ZEROS = Bytes.wrap(new byte[64 << 10]);

    private Envelopes() {}

    /**
     * Returns the envelopes of a batch, for an {@link EntryReader}.
     *
     * @return null if the batch itself is to be sent. That is the case if the envelopes would save little. A malformed
     *     batch is also sent whole, because every reader must stop at the same malformed byte
     */
    public static @Nullable Bytes of(Bytes batch) {
        if (batch.length() < BATCH_BYTES_MIN) {
            return null;
        }
        EntryReader reader = new EntryReader(batch, Levels.ENVELOPES);
        EntryWriter writer = writeAll(batch, reader);
        return reader.isMalformed() || writer.length() > batch.length() / 2 ? null : writer.take();
    }

    /**
     * Returns the envelopes of a batch, however little they save. The batch may be {@linkplain RewrittenBatch
     * rewritten}. The envelopes of a malformed batch end where every reader of that batch stops.
     */
    public static Bytes withoutValues(Bytes batch) {
        Bytes entries = RewrittenBatch.entriesOf(batch);
        return writeAll(entries, new EntryReader(entries, Levels.OWN.highest())).take();
    }

    private static EntryWriter writeAll(Bytes batch, EntryReader reader) {
        EntryWriter writer = new EntryWriter(BATCH_BYTES_MIN);
        int start = 0;
        for (LogEntry entry = reader.next(); entry != null; entry = reader.next()) {
            Bytes encoded = batch.slice(start, reader.position() - start);
            switch (entry) {
                case LogEntry.Values block -> write(block, false, encoded, writer);
                case LogEntry.KeyedValue keyed -> write(keyed.value(), true, encoded, writer);
                default -> writer.encoded(encoded);
            }
            start = reader.position();
        }
        return writer;
    }

    /**
     * Writes the envelope of a block. If the lengths of the block's values do not add up to the length of its body, the
     * block is copied unchanged instead.
     */
    static void write(LogEntry.Values block, boolean keyed, Bytes encoded, EntryWriter writer) {
        if (ValueBlocks.isWellFormed(block)) {
            writer.envelope(block, keyed);
        } else {
            writer.encoded(encoded);
        }
    }

    /**
     * Returns whether an {@link LogEntry.OtherSessions} summary includes any of the client's own sessions. If so, the
     * client cannot learn the outcomes of its values from these envelopes.
     */
    public static boolean hideAny(Bytes envelopes, List<SessionId> own) {
        EntryReader reader = new EntryReader(envelopes, Levels.ENVELOPES, true);
        for (LogEntry entry = reader.next(); entry != null; entry = reader.next()) {
            if (entry instanceof LogEntry.OtherSessions others && !Collections.disjoint(others.sessions(), own)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the body of a block of {@code count} empty values. */
    static Bytes emptyValues(int count) {
        int length = count * EntryLayout.VALUE_LENGTH_BYTES;
        return length <= ZEROS.length() ? ZEROS.slice(0, length) : Bytes.wrap(new byte[length]);
    }
}
