package io.synod.protocol.entry;

import io.synod.protocol.Bytes;
import io.synod.protocol.Digest;
import io.synod.protocol.Levels;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.stream.ValueDigests;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The form in which learners keep a decided batch once values in it are erased (rule E4). A <i>head</i> has what a
 * replay would otherwise compute from the erased bytes: the checksum of the decided batch, and the digests of keyed
 * values. The decided entries follow with their original lengths, because the limits of sessions count bytes.
 *
 * <p>The head has the layout of an entry, of a kind that {@link EntryReader} does not know. So a proposer refuses a
 * submission that begins like a head.
 */
public final class RewrittenBatch {

    private static final int DIGESTS_AT = EntryLayout.HEADER_BYTES + Long.BYTES;

    /** The size of the ordinal of a keyed value's entry, and of its two digests. */
    private static final int DIGESTS_BYTES = Integer.BYTES + 4 * Long.BYTES;

    /** How much longer than the decided batch a rewritten batch is at most, in bytes. */
    public static final int HEAD_BYTES_MAX = DIGESTS_AT + ProtocolLimits.ENTRIES_MAX * DIGESTS_BYTES;

    private RewrittenBatch() {}

    /** Returns the length of a batch's head; 0 if the batch is not rewritten. */
    public static int headLength(Bytes batch) {
        if (batch.length() < DIGESTS_AT || batch.at(0) != EntryLayout.KIND_REWRITTEN) {
            return 0;
        }
        long length = EntryLayout.HEADER_BYTES + (long) batch.intAt(1);
        return length >= DIGESTS_AT && length <= batch.length() && (length - DIGESTS_AT) % DIGESTS_BYTES == 0
                ? (int) length
                : 0;
    }

    /** Returns the entries of any batch, without a head. */
    public static Bytes entriesOf(Bytes batch) {
        int head = headLength(batch);
        return head == 0 ? batch : batch.slice(head, batch.length() - head);
    }

    /** Returns the checksum that any batch had when it was decided. */
    public static long checksumOf(Bytes batch) {
        return headLength(batch) == 0
                ? batch.checksum()
                : batch.slice(EntryLayout.HEADER_BYTES, Long.BYTES).buffer().getLong();
    }

    /** Returns the original digests of the keyed values that have erased parts, by the ordinals of their entries. */
    public static Map<Integer, ValueDigests> digestsOf(Bytes batch) {
        int head = headLength(batch);
        if (head == 0) {
            return Collections.emptyNavigableMap();
        }
        Map<Integer, ValueDigests> digests = new TreeMap<>();
        for (ByteBuffer in = batch.slice(DIGESTS_AT, head - DIGESTS_AT).buffer(); in.hasRemaining();) {
            digests.put(in.getInt(),
                    new ValueDigests(new Digest(in.getLong(), in.getLong()), new Digest(in.getLong(), in.getLong())));
        }
        return digests;
    }

    /**
     * Erases copies of values in a batch, which may have been rewritten before.
     *
     * @return the rewritten batch; null if no copy is to be erased
     */
    public static @Nullable Bytes erase(Bytes batch, Predicate<LabeledCopy> erases) {
        return rewrite(batch, LabeledCopy.erasing(erases));
    }

    /** As {@link #erase}, for any edit. */
    public static @Nullable Bytes rewrite(Bytes batch, LabeledCopy.Edit edit) {
        Bytes entries = entriesOf(batch);
        TreeMap<Integer, ValueDigests> digests = new TreeMap<>(digestsOf(batch));
        byte @Nullable [] rewritten = null;
        EntryReader reader = new EntryReader(entries, Levels.BOUND);
        for (LogEntry entry = reader.next(); entry != null; entry = reader.next()) {
            LogEntry.Values block = blockOf(entry);
            if (block == null) {
                continue;
            }
            boolean isKeyed = entry instanceof LogEntry.KeyedValue;
            for (LabeledCopy copy : LabeledCopy.allIn(block, isKeyed)) {
                Bytes replacement = edit.of(copy);
                if (replacement != null) {
                    rewritten = rewritten == null ? entries.toByteArray() : rewritten;
                    replacement.copyTo(rewritten, copy.value().whole().offsetIn(entries));
                    if (isKeyed) {
                        digests.computeIfAbsent(reader.ordinal(), ordinal -> digestsOfKeyed(block));
                    }
                }
            }
        }
        return rewritten == null ? null : withHead(checksumOf(batch), digests, rewritten);
    }

    /** Returns the digests of the one value of a keyed block, which may be an append. */
    public static ValueDigests digestsOfKeyed(LogEntry.Values single) {
        return ValueDigests.ofAny(ValueBlocks.valuesIn(single.body()).iterator().next());
    }

    private static LogEntry.@Nullable Values blockOf(LogEntry entry) {
        if (entry instanceof LogEntry.KeyedValue keyed) {
            return keyed.value();
        }
        return entry instanceof LogEntry.Values block ? block : null;
    }

    private static Bytes withHead(long checksum, Map<Integer, ValueDigests> digests, byte[] entries) {
        int head = DIGESTS_AT + digests.size() * DIGESTS_BYTES;
        ByteBuffer out = ByteBuffer.allocate(head + entries.length);
        out.put((byte) EntryLayout.KIND_REWRITTEN).putInt(head - EntryLayout.HEADER_BYTES).putLong(checksum);
        digests.forEach((ordinal, kept) -> out.putInt(ordinal).putLong(kept.essence().high())
                .putLong(kept.essence().low()).putLong(kept.verbatim().high()).putLong(kept.verbatim().low()));
        return Bytes.wrap(out.put(entries).array());
    }
}
