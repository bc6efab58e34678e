package io.synod.internal.read.learner;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;

/**
 * The framing of a WebSocket without extensions (RFC 6455, section 5), for both of its ends. An instance holds the
 * first two bytes of a frame. Each end reads the rest into its own buffers, so that framing copies no payload.
 */
public record WebSocketFrame(byte first, byte second) {

    public static final int CONTINUATION = 0;
    public static final int TEXT = 1;
    public static final int BINARY = 2;
    public static final int CLOSE = 8;
    public static final int PING = 9;
    public static final int PONG = 10;
    public static final int HEADER_BYTES_MAX = 2 + Long.BYTES + Integer.BYTES;

    private static final String ACCEPT_SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
    private static final int FINAL = 0x80;
    private static final int MASKED = 0x80;
    private static final int RESERVED = 0x70;
    private static final int LENGTH_IN_2_BYTES = 126;
    private static final int LENGTH_IN_8_BYTES = 127;

    public int opcode() {
        return first & 0x0F;
    }

    public boolean isControl() {
        return opcode() >= CLOSE;
    }

    public boolean isFinal() {
        return (first & FINAL) != 0;
    }

    /** Returns whether the standard allows this frame. Clients must mask their frames, and servers must not. */
    public boolean isValid(boolean isFromClient) {
        return (first & RESERVED) == 0 && (second & MASKED) == (isFromClient ? MASKED : 0)
                && (isControl() ? opcode() <= PONG && isFinal() && lengthBytes() == 0 : opcode() <= BINARY);
    }

    /** Returns how many further bytes hold the payload's length. */
    public int lengthBytes() {
        int code = second & 0x7F;
        return code == LENGTH_IN_2_BYTES ? Short.BYTES : code == LENGTH_IN_8_BYTES ? Long.BYTES : 0;
    }

    /** Takes {@link #lengthBytes} from the buffer, and returns the payload's length. A false one may be negative. */
    public long readLength(ByteBuffer in) {
        return lengthBytes() == 0 ? second & 0x7F : lengthBytes() == Short.BYTES ? in.getChar() : in.getLong();
    }

    /** Writes the header of a frame that is a whole message. A client adds its mask. */
    public static ByteBuffer putHeader(ByteBuffer out, int opcode, int length, boolean isFromClient) {
        int masked = isFromClient ? MASKED : 0;
        out.put((byte) (FINAL | opcode));
        if (length < LENGTH_IN_2_BYTES) {
            return out.put((byte) (masked | length));
        }
        return length <= Character.MAX_VALUE ? out.put((byte) (masked | LENGTH_IN_2_BYTES)).putShort((short) length)
                : out.put((byte) (masked | LENGTH_IN_8_BYTES)).putLong(length);
    }

    /** Masks or unmasks a payload. Both buffers may be views of the same bytes. */
    public static void putMasked(ByteBuffer out, ByteBuffer payload, int mask) {
        long wide = (long) mask << Integer.SIZE | Integer.toUnsignedLong(mask);
        while (payload.remaining() >= Long.BYTES) {
            out.putLong(payload.getLong() ^ wide);
        }
        while (payload.hasRemaining()) {
            wide = Long.rotateLeft(wide, Byte.SIZE);
            out.put((byte) (payload.get() ^ wide));
        }
    }

    /** Returns the {@code Sec-WebSocket-Accept} that answers the key of a handshake. */
    public static String acceptOf(String key) {
        try {
            return Base64.getEncoder().encodeToString(MessageDigest.getInstance("SHA-1")
                    .digest((key + ACCEPT_SUFFIX).getBytes(StandardCharsets.US_ASCII)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-1", e);
        }
    }
}
