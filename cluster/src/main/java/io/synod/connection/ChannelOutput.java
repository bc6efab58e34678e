package io.synod.connection;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Sends the body of a request or an answer through a channel. It has no buffer. One thread writes it. */
public final class ChannelOutput extends OutputStream {

    private final Channel channel;
    private final long waitNanosMax;
    private long written;

    /** @param waitNanosMax the longest wait for room at the other end */
    public ChannelOutput(Channel channel, long waitNanosMax) {
        this.waitNanosMax = waitNanosMax;
        this.channel = channel;
    }

    /** Returns how many bytes were sent. */
    public long written() {
        return written;
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        try {
            for (int at = 0; at < length; at += Multiplexer.PART_BYTES_MAX) {
                if (!channel.awaitRoom(waitNanosMax)) {
                    throw new SocketTimeoutException("the other end takes no more of a body");
                }
                channel.send(ByteBuffer.wrap(Arrays.copyOfRange(bytes, from + at,
                        from + Math.min(length, at + Multiplexer.PART_BYTES_MAX))));
            }
            written += length;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while sending a body");
        }
    }
}
