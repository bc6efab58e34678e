package io.synod.node.learner.log;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Holds growing sequences of bytes as chains of small blocks. The blocks lie in large arrays that are reused, so a
 * cache that replaces its contents leaves the collector nothing to copy. Not thread-safe.
 */
final class BlockPool {

    static final int BLOCK_BYTES = 512;

    private static final int SLAB_BLOCKS = 256;

    /** A sequence of bytes in a pool. */
    static final class Chain {

        private int first;
        private int last;
        private int length;

        int length() {
            return length;
        }
    }

    private static final class Slab {

        final byte[] bytes = new byte[SLAB_BLOCKS * BLOCK_BYTES];
        final int[] successors = new int[SLAB_BLOCKS];
    }

    private final List<Slab> slabs = new ArrayList<>();
    private final long blocksMax;
    private int made;
    private int used;
    private int firstFree;

    BlockPool(long bytesMax) {
        blocksMax = bytesMax / BLOCK_BYTES;
    }

    boolean hasRoomFor(int bytes) {
        return used + Math.ceilDiv(bytes, BLOCK_BYTES) <= blocksMax;
    }

    /** Appends the remaining bytes of a buffer, for which there must be room. */
    void append(Chain chain, ByteBuffer bytes) {
        while (bytes.hasRemaining()) {
            int at = chain.length % BLOCK_BYTES;
            if (at == 0) {
                int block = take();
                if (chain.length == 0) {
                    chain.first = block;
                } else {
                    link(chain.last, block);
                }
                chain.last = block;
            }
            int count = Math.min(bytes.remaining(), BLOCK_BYTES - at);
            bytes.get(slabOf(chain.last).bytes, offsetOf(chain.last) + at, count);
            chain.length += count;
        }
    }

    byte[] copyOf(Chain chain) {
        byte[] copy = new byte[chain.length];
        for (int at = 0, block = chain.first; at < copy.length; at += BLOCK_BYTES, block = successorOf(block)) {
            System.arraycopy(slabOf(block).bytes, offsetOf(block), copy, at, Math.min(BLOCK_BYTES, copy.length - at));
        }
        return copy;
    }

    /** Empties a chain. */
    void free(Chain chain) {
        if (chain.length > 0) {
            link(chain.last, firstFree);
            firstFree = chain.first;
            used -= Math.ceilDiv(chain.length, BLOCK_BYTES);
            chain.length = 0;
        }
    }

    private int take() {
        if (used < made) {
            int block = firstFree;
            firstFree = successorOf(block);
            used++;
            return block;
        }
        if (made % SLAB_BLOCKS == 0) {
            slabs.add(new Slab());
        }
        used++;
        return made++;
    }

    private void link(int block, int successor) {
        slabOf(block).successors[block % SLAB_BLOCKS] = successor;
    }

    private int successorOf(int block) {
        return slabOf(block).successors[block % SLAB_BLOCKS];
    }

    private Slab slabOf(int block) {
        return slabs.get(block / SLAB_BLOCKS);
    }

    private static int offsetOf(int block) {
        return block % SLAB_BLOCKS * BLOCK_BYTES;
    }
}
