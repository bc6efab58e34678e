package io.synod.protocol.codec;

import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.message.Message;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The encoding of a message that does not fit into a datagram and is sent in fragments. One object is reused for
 * successive messages. A message that goes to several destinations is encoded only once. Not thread-safe.
 */
public final class LargeMessage {

    /** Buffers up to this size are kept for the next message. */
    private static final int KEPT_BYTES_MAX = 2 << 20;

    private final ContentHash contentHash = new ContentHash();

    private byte[] array = new byte[0];
    private int length;
    private long hash;
    private @Nullable Message encoded;
    private long sendings;

    /**
     * Encodes a message as its type byte followed by its body.
     *
     * @param size the size of the message's body, from {@link MessageSize}
     * @throws IllegalArgumentException if the message is larger than {@link ProtocolLimits#MESSAGE_BYTES_MAX}, which
     *     would be a bug in the role that made it
     */
    @SuppressWarnings("ReferenceEquality") // detects the same message object, sent to another destination
    public void encode(Message message, int size, int level) {
        if (message == encoded) {
            return;
        }
        requireAllowed(message, size);
        length = 1 + size;
        if (array.length < length) {
            array = new byte[length];
        }
        ByteBuffer out = ByteBuffer.wrap(array);
        out.put((byte) MessageType.of(message).code());
        MessageEncoder.encode(message, level, out);
        hash = contentHash.of(array, length);
        encoded = message;
    }

    static void requireAllowed(Message message, int size) {
        if (size > ProtocolLimits.MESSAGE_BYTES_MAX) {
            throw new IllegalArgumentException("a " + MessageType.of(message) + " of " + size
                    + " bytes is larger than the largest message, " + ProtocolLimits.MESSAGE_BYTES_MAX + " bytes");
        }
    }

    /** Forgets the message, and releases its buffer if the buffer is large. */
    public void clear() {
        encoded = null;
        if (array.length > KEPT_BYTES_MAX) {
            array = new byte[0];
        }
    }

    /**
     * Returns the index of the fragment with which the next transmission begins. Each transmission begins at a
     * different fragment, so that a receiver whose buffer overflows does not lose the same fragments each time.
     * Multiples of the golden ratio spread the starting points evenly.
     */
    public int nextStart(int fragmentCount) {
        long spread = (sendings++ * 0x9E3779B97F4A7C15L) >>> 32;
        return (int) ((spread * fragmentCount) >>> 32);
    }

    int length() {
        return length;
    }

    long hash() {
        return hash;
    }

    void writeTo(ByteBuffer out, int from, int count) {
        out.put(array, from, count);
    }
}
