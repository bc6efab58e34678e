package io.synod.protocol.entry;

import io.synod.protocol.Bytes;
import java.util.Iterator;
import java.util.NoSuchElementException;

/**
 * Reads and slices blocks of values. The body of a block holds each value as a 32-bit length followed by its bytes.
 * Slices share the block's array.
 *
 * <p>Check a block with {@link #longest} first, because the other methods assume that the lengths of its values add up
 * to the length of its body.
 */
public final class ValueBlocks {

    /** The result of {@link #longest} if the lengths of a block's values do not add up to the length of its body. */
    public static final int MALFORMED = -1;

    private ValueBlocks() {}

    /** Returns the length of the longest value of a block in bytes, or {@link #MALFORMED}. */
    public static int longest(LogEntry.Values block) {
        Bytes body = block.body();
        int longest = 0;
        int position = 0;
        for (int i = 0; i < block.count(); i++) {
            if (body.length() - position < EntryLayout.VALUE_LENGTH_BYTES) {
                return MALFORMED;
            }
            int length = body.intAt(position);
            position += EntryLayout.VALUE_LENGTH_BYTES;
            if (length < 0 || length > body.length() - position) {
                return MALFORMED;
            }
            position += length;
            longest = Math.max(longest, length);
        }
        return position == body.length() ? longest : MALFORMED;
    }

    /** Returns whether a block holds exactly as many values as its count says. */
    public static boolean isWellFormed(LogEntry.Values block) {
        return longest(block) != MALFORMED;
    }

    /**
     * Returns the size up to which a sender puts several values into one block. A block is never repeated in parts, and
     * the leader's queue may be as small as the largest value (rule L2). Below 1 KiB, headers would cost too much.
     */
    public static int bytesMax(int valueBytesMax) {
        return Math.max(valueBytesMax, 1 << 10);
    }

    /**
     * Returns how many values from the start of a block fit into an entry of {@code bytesMax} bytes. The result is at
     * least 1, even if the first value is too large.
     */
    public static int countWithin(LogEntry.Values block, int bytesMax) {
        int position = 0;
        int count = 0;
        while (count < block.count()) {
            position = endOf(block.body(), position);
            if (count > 0 && EntryWriter.VALUES_OVERHEAD_BYTES + position > bytesMax) {
                return count;
            }
            count++;
        }
        return count;
    }

    /**
     * Returns the values of a block from index {@code from} (inclusive) to index {@code to} (exclusive), counted from
     * 0.
     */
    public static LogEntry.Values cut(LogEntry.Values block, int from, int to) {
        if (from == 0 && to == block.count()) {
            return block;
        }
        int start = skip(block.body(), 0, from);
        int end = to == block.count() ? block.body().length() : skip(block.body(), start, to - from);
        return new LogEntry.Values(
                block.session(), block.firstNumber() + from, to - from, block.body().slice(start, end - start));
    }

    /** Returns the values in the body of a block, one after the other. */
    public static Iterable<Bytes> valuesIn(Bytes body) {
        return () -> new Iterator<>() {
            private int next;

            @Override
            public boolean hasNext() {
                return next < body.length();
            }

            @Override
            public Bytes next() {
                if (!hasNext()) {
                    throw new NoSuchElementException("the block has no more values");
                }
                int start = next + EntryLayout.VALUE_LENGTH_BYTES;
                next = endOf(body, next);
                return body.slice(start, next - start);
            }
        };
    }

    /** Returns the offset after the given number of values, the first of which begins at {@code position}. */
    private static int skip(Bytes body, int position, int values) {
        int end = position;
        for (int i = 0; i < values; i++) {
            end = endOf(body, end);
        }
        return end;
    }

    /** Returns the offset after the value whose length field is at {@code position}. */
    private static int endOf(Bytes body, int position) {
        return position + EntryLayout.VALUE_LENGTH_BYTES + body.intAt(position);
    }
}
