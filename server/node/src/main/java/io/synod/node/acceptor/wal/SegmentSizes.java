package io.synod.node.acceptor.wal;

/**
 * The sizes of a write-ahead log's files and commits, in bytes. Each is a multiple of the size of a block.
 *
 * @param first the size of the first segment, which must hold a commit without batches
 * @param largest the size to which segments grow, and from which they are used again. A commit that needs more gets a
 *     segment of its own size
 * @param commit a group of writes is split into commits with at most this many bytes of batches, or with one batch
 */
public record SegmentSizes(int first, int largest, int commit) {

    /** The first segment is small, so that a new node starts at once. The largest segment holds any batch. */
    public static final SegmentSizes USUAL = new SegmentSizes(256 << 10, 20 << 20, 1 << 20);
}
