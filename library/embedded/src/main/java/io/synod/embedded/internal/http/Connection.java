package io.synod.embedded.internal.http;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * One TCP connection, with its deadlines. A socket has no timeout for writes, and one for reads would let a caller send
 * a header byte by byte for hours, so another thread closes a connection that is overdue.
 */
final class Connection {

    private static final long NEVER = Long.MAX_VALUE;
    private static final int BUFFER_BYTES = 8 << 10;
    /** How long a caller may take for the handshake of TLS and the head of its request. */
    private static final long HEAD_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);
    private static final int BODY_SILENCE_MILLIS_MAX = 30_000;
    private static final long LINGER_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

    private final Socket tcp;
    private volatile long writeNanosMax;
    private final long openedNanos = System.nanoTime();
    private Socket socket;
    private InputStream in = InputStream.nullInputStream();
    private OutputStream out = OutputStream.nullOutputStream();
    /** When the connection is overdue, counted from {@link #openedNanos}. */
    private volatile long dueNanos = HEAD_NANOS_MAX;

    /** @param writeNanosMax how long a write may wait for a caller that does not read */
    Connection(Socket tcp, long writeNanosMax) {
        this.tcp = tcp;
        this.socket = tcp;
        this.writeNanosMax = writeNanosMax;
    }

    /** Opens the streams, on the connection's own thread. */
    void begin(@Nullable SSLContext tls) throws IOException {
        tcp.setTcpNoDelay(true);
        if (tls != null) {
            socket = tls.getSocketFactory().createSocket(tcp, null, true);
        }
        socket.setSoTimeout(BODY_SILENCE_MILLIS_MAX);
        in = new BufferedInputStream(socket.getInputStream(), BUFFER_BYTES);
        out = new BufferedOutputStream(new FilterOutputStream(socket.getOutputStream()) {
            @Override
            public void write(byte[] bytes, int from, int length) throws IOException {
                dueIn(writeNanosMax);
                out.write(bytes, from, length);
                dueNanos = NEVER;
            }
        }, BUFFER_BYTES);
    }

    private void dueIn(long nanos) {
        dueNanos = System.nanoTime() - openedNanos + nanos;
    }

    InputStream in() {
        return in;
    }

    OutputStream out() {
        return out;
    }

    /** The caller's address, by number. */
    String source() {
        return tcp.getInetAddress().getHostAddress();
    }

    /** Sets how long a write may wait from now on. */
    void limitWrites(long nanosMax) {
        writeNanosMax = nanosMax;
    }

    void headWasRead() {
        dueNanos = NEVER;
    }

    /** Lets reads wait for ever, on a connection whose caller need send nothing. */
    void allowSilence() throws IOException {
        socket.setSoTimeout(0);
    }

    /** Sets whether {@link #abort} shows the caller a reset, instead of an orderly end. */
    void resetOnAbort(boolean resets) throws IOException {
        tcp.setSoLinger(resets, 0);
    }

    boolean isOpen() {
        return !tcp.isClosed();
    }

    /** Has the connection closed soon, whether or not the caller closes it first. */
    void expectEnd() {
        dueIn(LINGER_NANOS_MAX);
    }

    /**
     * Reads what the caller still sends after the response. To close with unread bytes would reset the connection, and
     * lose the response.
     */
    void end() throws IOException {
        out.flush();
        expectEnd();
        socket.shutdownOutput();
        in.transferTo(OutputStream.nullOutputStream());
    }

    void closeIfOverdue() {
        if (System.nanoTime() - openedNanos > dueNanos) {
            abort();
        }
    }

    /** Closes the connection at once. Any thread may call it, also while another reads or writes. */
    void abort() {
        try {
            tcp.close();
        } catch (IOException e) {
            // The descriptor is released all the same.
        }
    }
}
