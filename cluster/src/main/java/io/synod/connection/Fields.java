package io.synod.connection;

import io.synod.protocol.ProtocolLimits;
import java.net.ProtocolException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.Function;

/** Writes and reads the fields of a channel's message. Numbers are big-endian, and a text has its length before it. */
final class Fields {

    private ByteBuffer out = ByteBuffer.allocate(128);

    /** Reads a whole message, and turns each way in which bytes can be wrong into one exception. */
    static <T> T read(ByteBuffer message, String what, Function<ByteBuffer, T> reader) throws ProtocolException {
        try {
            return reader.apply(message);
        } catch (BufferUnderflowException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw (ProtocolException) new ProtocolException(what + " is malformed").initCause(e);
        }
    }

    static String text(ByteBuffer in) {
        return new String(bytes(in), StandardCharsets.UTF_8);
    }

    static byte[] bytes(ByteBuffer in) {
        int length = in.getInt();
        byte[] bytes = new byte[Objects.checkIndex(length, in.remaining() + 1)];
        in.get(bytes);
        return bytes;
    }

    /** Reads an instance, or the number of a value. */
    static long counter(ByteBuffer in) {
        long number = in.getLong();
        if (number < 0 || number > ProtocolLimits.INSTANCE_MAX) {
            throw new IllegalArgumentException(number + " is out of range");
        }
        return number;
    }

    /** Returns a buffer into which so many bytes can be put. */
    ByteBuffer room(int bytes) {
        if (out.remaining() < bytes) {
            out = ByteBuffer.allocate(2 * out.position() + bytes).put(out.flip());
        }
        return out;
    }

    void putText(String text) {
        putBytes(text.getBytes(StandardCharsets.UTF_8));
    }

    void putBytes(byte[] bytes) {
        room(Integer.BYTES + bytes.length).putInt(bytes.length).put(bytes);
    }

    ByteBuffer take() {
        return out.flip();
    }
}
