package io.synod.node.acceptor.wal;

/**
 * Where a commit or an accept begins.
 *
 * @param segment the number of a segment, from 1
 * @param offset the bytes before it in that segment
 */
record Place(long segment, int offset) {

    /** Returns a positive number that stands for this place. It serves 2^32 segments, or 80 PB. */
    long packed() {
        return segment << (Integer.SIZE - 1) | offset;
    }

    static Place unpack(long packed) {
        return new Place(packed >>> (Integer.SIZE - 1), (int) packed & Integer.MAX_VALUE);
    }
}
