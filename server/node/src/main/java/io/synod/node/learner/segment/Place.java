package io.synod.node.learner.segment;

import org.jspecify.annotations.Nullable;

/**
 * Where a record lies in its file.
 *
 * @param offset the offset of the record's head
 * @param length how many bytes the record has, without its head and checksums
 */
record Place(int offset, int length) {

    /** Reads what {@link #packed} has returned; null for 0, which stands for no record. */
    static @Nullable Place of(long packed) {
        return packed == 0 ? null : new Place((int) (packed >>> Integer.SIZE), (int) packed);
    }

    long packed() {
        return (long) offset << Integer.SIZE | length;
    }

    /** Returns the offset of the chunk that has a byte of the record. */
    long chunkOf(int at) {
        return (long) offset + SegmentFormat.HEAD_BYTES
                + (long) (at / SegmentFormat.CHUNK_BYTES) * SegmentFormat.STORED_CHUNK_BYTES;
    }

    /** Returns the offset after the record. */
    long end() {
        return (long) offset + SegmentFormat.HEAD_BYTES + length
                + (long) Integer.BYTES * Math.ceilDiv(length, SegmentFormat.CHUNK_BYTES);
    }
}
