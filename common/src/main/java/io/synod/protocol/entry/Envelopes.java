package io.synod.protocol.entry;

import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import org.jspecify.annotations.Nullable;

/**
 * A batch without the bytes of its values and keys: it still says which numbers of which session stand where, and how
 * long they are. A client that only appends needs no more to find its outcomes. All other entries stay as they are.
 */
public final class Envelopes {

    /** Stands for a key that was left out. */
    static final Bytes ANY_KEY = Bytes.ofUtf8("-");

    /** A shorter batch costs less to send than to take apart. */
    private static final int BATCH_BYTES_MIN = 256;

    private static final Bytes ZEROS = Bytes.wrap(new byte[64 << 10]);

    private Envelopes() {}

    /**
     * Returns the envelopes of a batch, for an {@link EntryReader}.
     *
     * @return null where the batch itself is to be sent: if its envelopes save little, or if it does not fit the layout,
     *     so that every reader ends at the same byte
     */
    public static @Nullable Bytes of(Bytes batch) {
        if (batch.length() < BATCH_BYTES_MIN) {
            return null;
        }
        EntryReader reader = new EntryReader(batch, Levels.LINKS);
        EntryWriter writer = new EntryWriter(BATCH_BYTES_MIN);
        int start = 0;
        for (LogEntry entry = reader.next(); entry != null; entry = reader.next()) {
            switch (entry) {
                case LogEntry.Values block when ValueBlocks.isWellFormed(block) -> writer.envelope(block, false);
                case LogEntry.KeyedValue keyed -> writer.envelope(keyed.value(), true);
                default -> writer.encoded(batch.slice(start, reader.position() - start));
            }
            start = reader.position();
        }
        return reader.isMalformed() || writer.length() > batch.length() / 2 ? null : writer.take();
    }

    /** Returns the body of a block of so many empty values. */
    static Bytes emptyValues(int count) {
        int length = count * EntryLayout.VALUE_LENGTH_BYTES;
        return length <= ZEROS.length() ? ZEROS.slice(0, length) : Bytes.wrap(new byte[length]);
    }
}
