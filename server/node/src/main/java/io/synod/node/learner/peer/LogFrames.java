package io.synod.node.learner.peer;

import io.synod.protocol.Bytes;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.entry.RewrittenBatch;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Encodes decided batches for transfer between learners. A frame holds the instance (8 bytes), a check (8), the length
 * (4), all big-endian, and then the batch. The check covers the instance and the batch, so the receiver detects a frame
 * that is cut, garbled or out of place.
 */
public final class LogFrames {

    /** The size of a frame without its batch. */
    static final int HEADER_BYTES = 2 * Long.BYTES + Integer.BYTES;

    private LogFrames() {}

    private static long check(long instance, Bytes batch) {
        return batch.checksum() ^ Long.rotateLeft(instance, 40);
    }

    public static void write(long instance, Bytes batch, OutputStream out) throws IOException {
        // DataOutputStream is synchronized, and on Java 21 would pin a virtual thread's carrier while the peer does not
        // read.
        out.write(ByteBuffer.allocate(HEADER_BYTES).putLong(instance).putLong(check(instance, batch))
                .putInt(batch.length()).array());
        out.write(batch.toByteArray());
    }

    /**
     * Reads the next batch.
     *
     * @param instance the instance that must come next
     * @return the batch; null at the end of the stream
     * @throws IOException if the frame is cut, garbled or of another instance
     */
    public static @Nullable Bytes read(long instance, DataInputStream in) throws IOException {
        in.mark(1);
        if (in.read() < 0) {
            return null;
        }
        in.reset();
        long named = in.readLong();
        long check = in.readLong();
        int length = in.readInt();
        if (named != instance || length < 0
                || length > ProtocolLimits.MESSAGE_BYTES_MAX + RewrittenBatch.HEAD_BYTES_MAX) {
            throw new IOException("a frame of instance " + named + " and " + length + " bytes came where instance "
                    + instance + " was due");
        }
        byte[] bytes = new byte[length];
        if (in.readNBytes(bytes, 0, length) < length) {
            throw new EOFException("instance " + instance + " was cut off");
        }
        Bytes batch = Bytes.wrap(bytes);
        if (check(instance, batch) != check) {
            throw new IOException("instance " + instance + " was damaged in transit");
        }
        return batch;
    }
}
