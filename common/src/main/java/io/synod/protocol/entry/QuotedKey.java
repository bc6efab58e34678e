package io.synod.protocol.entry;

import io.synod.protocol.Bytes;
import io.synod.protocol.Digest;

/**
 * Marks idempotency keys that were submitted in quotes. {@code "k"} and {@code k} count as the same key, so a log entry
 * stores the key without its quotes. The mark is the byte 0x01 in front of the key.
 *
 * <p>The mark is needed because a log may hold older values whose keys were stored with the quotes. It tells a learner
 * to look up the quoted form as well, so that duplicates of those values are still recognized.
 */
public final class QuotedKey {

    private static final byte MARK = 1;

    private QuotedKey() {}

    /**
     * Prepends the byte that marks a key as submitted in quotes, as a log entry requires. The caller must have removed
     * the quotes from {@code key}.
     */
    public static Bytes mark(Bytes key) {
        return join(new byte[] {MARK}, key, new byte[0]);
    }

    /** Whether the key of an entry came in quotes. */
    public static boolean isMarked(Bytes key) {
        return key.length() > 1 && key.at(0) == MARK;
    }

    /**
     * Returns an entry's key without the leading byte that marks a quoted key. An unmarked key is returned unchanged.
     */
    public static Bytes bare(Bytes key) {
        return isMarked(key) ? key.slice(1, key.length() - 1) : key;
    }

    /** Returns the digest by which an entry's key is looked up. */
    public static Digest digest(Bytes key) {
        return Digest.of(bare(key));
    }

    /** Returns a marked key as it was submitted, in quotes. */
    public static Bytes quoted(Bytes key) {
        return join(new byte[] {'"'}, bare(key), new byte[] {'"'});
    }

    private static Bytes join(byte[] before, Bytes key, byte[] after) {
        byte[] joined = new byte[before.length + key.length() + after.length];
        System.arraycopy(before, 0, joined, 0, before.length);
        key.copyTo(joined, before.length);
        System.arraycopy(after, 0, joined, before.length + key.length(), after.length);
        return Bytes.wrap(joined);
    }
}
