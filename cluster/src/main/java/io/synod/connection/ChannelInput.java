package io.synod.connection;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;

/** The body of a request or an answer that comes through a channel. One thread reads it. */
public final class ChannelInput extends InputStream {

    private final Channel channel;
    private final long silenceNanosMax;
    private ByteBuffer part = ByteBuffer.allocate(0);
    private long leftBytes;

    /** @param bytes the body's length; -1 if the body ends with the channel */
    public ChannelInput(Channel channel, long bytes, long silenceNanosMax) {
        this.channel = channel;
        this.leftBytes = bytes;
        this.silenceNanosMax = silenceNanosMax;
    }

    @Override
    public int read() throws IOException {
        return fill() ? Byte.toUnsignedInt(part.get()) : -1;
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
        if (length > 0 && !fill()) {
            return -1;
        }
        int count = Math.min(length, part.remaining());
        part.get(bytes, from, count);
        return count;
    }

    @Override
    public long transferTo(OutputStream out) throws IOException {
        long count = 0;
        for (; fill(); part.position(part.limit())) {
            out.write(part.array(), part.position(), part.remaining());
            count += part.remaining();
        }
        return count;
    }

    /** Returns false at the end of the body. */
    private boolean fill() throws IOException {
        try {
            while (!part.hasRemaining() && leftBytes != 0) {
                ByteBuffer next = channel.take(silenceNanosMax);
                if (next == null) {
                    throw new SocketTimeoutException("the rest of a body does not come");
                }
                if (leftBytes > 0 && next.remaining() > leftBytes) {
                    throw new ProtocolException("a body is longer than its head says");
                }
                part = next;
                leftBytes -= next.remaining();
            }
        } catch (ChannelEndedException e) {
            if (leftBytes > 0 || e.code() != Channel.NORMAL) {
                throw e;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while reading a body");
        }
        return part.hasRemaining();
    }
}
