package io.synod.node.learner.index;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Holds the records of a {@link KeyTable} on the heap. A map of objects would take several times the memory of the log
 * that it indexes, so each segment is a hash table over packed records, of about 60 bytes a key. It has no cursors, and
 * deletes only whole segments, which is all that a {@code KeyTable} needs.
 */
final class MemoryKeyEngine implements IndexEngine {

    /** A key begins with its kind and its segment. */
    private static final int PREFIX_BYTES = 1 + Long.BYTES;
    private static final int CHUNK_BYTES = 1 << 16;

    /** A record is the length of its key's rest, the length of its value, that rest, and the value. */
    private static final class Segment {
        private final List<byte[]> chunks = new ArrayList<>();
        private int usedOfLast = CHUNK_BYTES;
        /** The offset of each record in the chunks plus 1, by linear probing; 0 marks a free slot. */
        private long[] slots = new long[16];
        private int size;

        private byte[] chunkOf(long slot) {
            return chunks.get((int) ((slot - 1) / CHUNK_BYTES));
        }

        private static int startOf(long slot) {
            return (int) ((slot - 1) % CHUNK_BYTES);
        }

        /** Returns the slot that has a key's rest, or the free slot for it. */
        private int probe(byte[] bytes, int from, int end) {
            int hash = ByteBuffer.wrap(bytes, from, end - from).hashCode() * 0x9E3779B9;
            int at = hash >>> Integer.numberOfLeadingZeros(slots.length - 1);
            for (; slots[at] != 0; at = (at + 1) % slots.length) {
                byte[] chunk = chunkOf(slots[at]);
                int start = startOf(slots[at]);
                if (Arrays.equals(chunk, start + 2, start + 2 + chunk[start], bytes, from, end)) {
                    break;
                }
            }
            return at;
        }

        byte @Nullable [] get(byte[] key) {
            long slot = slots[probe(key, PREFIX_BYTES, key.length)];
            if (slot == 0) {
                return null;
            }
            byte[] chunk = chunkOf(slot);
            int start = startOf(slot);
            int value = start + 2 + chunk[start];
            return Arrays.copyOfRange(chunk, value, value + chunk[start + 1]);
        }

        void put(byte[] key, byte[] value) {
            int rest = key.length - PREFIX_BYTES;
            int bytes = 2 + rest + value.length;
            if (usedOfLast + bytes > CHUNK_BYTES) {
                chunks.add(new byte[CHUNK_BYTES]);
                usedOfLast = 0;
            }
            ByteBuffer.wrap(chunks.getLast(), usedOfLast, bytes).put((byte) rest).put((byte) value.length)
                    .put(key, PREFIX_BYTES, rest).put(value);
            int at = probe(key, PREFIX_BYTES, key.length);
            size += slots[at] == 0 ? 1 : 0;
            slots[at] = (chunks.size() - 1L) * CHUNK_BYTES + usedOfLast + 1;
            usedOfLast += bytes;
            if (size > slots.length / 4 * 3) {
                grow();
            }
        }

        private void grow() {
            long[] former = slots;
            slots = new long[2 * former.length];
            for (long slot : former) {
                if (slot != 0) {
                    byte[] chunk = chunkOf(slot);
                    int start = startOf(slot);
                    slots[probe(chunk, start + 2, start + 2 + chunk[start])] = slot;
                }
            }
        }
    }

    private final NavigableMap<byte[], Segment> segments = new TreeMap<>(Arrays::compareUnsigned);
    /** The records that belong to no segment. */
    private final NavigableMap<byte[], byte[]> others = new TreeMap<>(Arrays::compareUnsigned);
    private final List<Map.Entry<byte[], byte[]>> added = new ArrayList<>();

    @Override
    public synchronized byte @Nullable [] get(byte[] key) {
        if (key.length <= PREFIX_BYTES) {
            return others.get(key);
        }
        Segment segment = segments.get(Arrays.copyOf(key, PREFIX_BYTES));
        return segment == null ? null : segment.get(key);
    }

    @Override
    public Cursor cursor() {
        throw new UnsupportedOperationException("the keys in memory have no order");
    }

    @Override
    public synchronized void put(byte[] key, byte[] value) {
        if (key.length > PREFIX_BYTES && Math.max(key.length, value.length) > Byte.MAX_VALUE) {
            throw new IllegalArgumentException("a record has " + key.length + " and " + value.length + " bytes");
        }
        added.add(Map.entry(key, value));
    }

    @Override
    public synchronized void commit() {
        for (Map.Entry<byte[], byte[]> record : added) {
            byte[] key = record.getKey();
            byte[] value = record.getValue();
            if (key.length <= PREFIX_BYTES) {
                others.put(key, value);
            } else {
                segments.computeIfAbsent(Arrays.copyOf(key, PREFIX_BYTES), any -> new Segment()).put(key, value);
            }
        }
        added.clear();
    }

    @Override
    public synchronized void deleteRange(byte[] from, byte[] end) {
        if (from.length != PREFIX_BYTES || end.length != PREFIX_BYTES) {
            throw new IllegalArgumentException("only whole segments can be deleted");
        }
        segments.subMap(from, end).clear();
    }

    @Override
    public void reclaim(byte[] from, byte[] end) {}

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
