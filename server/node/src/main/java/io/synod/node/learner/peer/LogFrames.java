package io.synod.node.learner.peer;

import io.synod.protocol.Bytes;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/**
 * Encodes decided batches for a learner of version 0.7.0. A frame holds the instance (8 bytes), a check (8), the length
 * (4), all big-endian, and then the batch. The check covers the instance and the batch, so the receiver detects a frame
 * that is cut, garbled or out of place.
 */
final class LogFrames {

    /** The size of a frame without its batch. */
    static final int HEADER_BYTES = 2 * Long.BYTES + Integer.BYTES;

    private LogFrames() {}

    private static long check(long instance, Bytes batch) {
        return batch.checksum() ^ Long.rotateLeft(instance, 40);
    }

    static void write(long instance, Bytes batch, OutputStream out) throws IOException {
        // DataOutputStream is synchronized, and on Java 21 would pin a virtual thread's carrier while the peer does not
        // read.
        out.write(ByteBuffer.allocate(HEADER_BYTES).putLong(instance).putLong(check(instance, batch))
                .putInt(batch.length()).array());
        out.write(batch.toByteArray());
    }
}
