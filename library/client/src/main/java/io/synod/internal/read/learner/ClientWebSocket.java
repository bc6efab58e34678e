package io.synod.internal.read.learner;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The client's end of a WebSocket that carries only binary messages (RFC 6455), without extensions. The JDK's client
 * would not do: it completes each handshake in the common pool, which an application may have occupied. This class has
 * no thread. The reader's own thread reads the socket, so what a slow reader has not taken waits in the network.
 */
public final class ClientWebSocket implements FrameSource {

    private static final int NORMAL = 1_000;
    private static final int MALFORMED = 1_002;
    private static final int NO_STATUS = 1_005;

    private static final int MESSAGE_BYTES_MAX = 1 << 30;
    private static final int KEPT_BYTES_MAX = 1 << 20;
    /** A connection that gets little keeps a small buffer, because a process may have thousands. */
    private static final int BUFFER_BYTES_MIN = 1 << 10;
    private static final int BUFFER_BYTES_MAX = 1 << 17;

    private final Closeable line;
    private final Socket socket;
    private final InputStream carried;
    private final InputStream in;
    private final OutputStream out;
    /** Holds the bytes that were read and not parsed yet. */
    private ByteBuffer unparsed = ByteBuffer.allocate(BUFFER_BYTES_MIN).flip();
    /** Holds the present message. It serves the next one too, since allocating costs more than reading the bytes. */
    private byte[] message = new byte[0];
    private int messageBytes;
    private boolean isInMessage;
    /** So many bytes of the present frame are still to come, and the next field says whether it ends the message. */
    private int lackingBytes;
    private boolean isLastFrame;
    private boolean hasNewLife;
    private boolean hasNewPart;
    private volatile boolean hasFailedToSend;
    private final ReentrantLock sending = new ReentrantLock();
    private ByteBuffer outgoing = ByteBuffer.allocate(0);
    private final AtomicBoolean isCloseSent = new AtomicBoolean();
    private volatile @Nullable LearnerException end;

    /**
     * @param line the connection, whose handshake is complete
     * @param socket the same socket, or TLS on top of it
     */
    ClientWebSocket(Socket line, Socket socket) throws IOException {
        this.line = line;
        this.socket = socket;
        this.carried = line.getInputStream();
        this.in = socket.getInputStream();
        this.out = socket.getOutputStream();
    }

    @Override
    public @Nullable ByteBuffer receive(long nanos) throws LearnerException, InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        if (!isInMessage && message.length > KEPT_BYTES_MAX) {
            message = new byte[0];
        }
        long begunNanos = System.nanoTime();
        try {
            while (end == null) {
                if (parse()) {
                    hasNewPart = false;
                    return ByteBuffer.wrap(message, 0, messageBytes);
                }
                // After a control frame the caller is told at once, so that it knows when the learner was heard.
                long left = hasNewLife && !isInMessage ? 0 : Math.max(0, nanos) - (System.nanoTime() - begunNanos);
                if (end == null && !read(left)) {
                    return null;
                }
            }
        } catch (IOException e) {
            if (e instanceof ProtocolException) {
                sendClose(MALFORMED);
            }
            end(LearnerException.broken(e.toString()));
            // An interrupt ends a read by closing the socket.
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }
        throw Objects.requireNonNull(end);
    }

    /** Returns false if nothing has come in time. */
    private boolean read(long nanos) throws IOException {
        // Only a read shows that the other end has closed, which a failure to send suggests.
        if (nanos <= 0 && !hasFailedToSend && in.available() == 0 && carried.available() == 0) {
            return false;
        }
        boolean grows = unparsed.limit() == unparsed.capacity() && unparsed.capacity() < BUFFER_BYTES_MAX;
        unparsed = grows ? ByteBuffer.allocate(2 * unparsed.capacity()).put(unparsed) : unparsed.compact();
        try {
            socket.setSoTimeout(Math.clamp(TimeUnit.NANOSECONDS.toMillis(nanos) + 1, 1, Integer.MAX_VALUE));
            int count = in.read(unparsed.array(), unparsed.position(), unparsed.remaining());
            if (count < 0) {
                throw new EOFException("the learner has closed the connection");
            }
            unparsed.position(unparsed.position() + count);
            hasNewLife = true;
            return true;
        } catch (SocketTimeoutException e) {
            return false;
        } finally {
            unparsed.flip();
        }
    }

    /** Parses what was read, and returns true as soon as a message is whole. */
    private boolean parse() throws ProtocolException {
        do {
            int count = Math.min(lackingBytes, unparsed.remaining());
            if (count > 0) {
                append(count);
            }
            if (isInMessage && isLastFrame && lackingBytes == 0) {
                isInMessage = false;
                return true;
            }
        } while (lackingBytes == 0 && end == null && parseHeader());
        return false;
    }

    private void append(int count) {
        if (messageBytes + count > message.length) {
            // Memory follows the bytes that have come, and not only the length that a header claims.
            long wanted = Math.max(2L * message.length, messageBytes + Math.min(lackingBytes, KEPT_BYTES_MAX));
            message = Arrays.copyOf(message, (int) Math.min(wanted, MESSAGE_BYTES_MAX));
        }
        unparsed.get(message, messageBytes, count);
        messageBytes += count;
        lackingBytes -= count;
        hasNewPart = true;
    }

    /** Parses the header of a frame with data, or a whole control frame. Returns false if more bytes are needed. */
    private boolean parseHeader() throws ProtocolException {
        if (unparsed.remaining() < 2) {
            return false;
        }
        var frame = new WebSocketFrame(unparsed.get(unparsed.position()), unparsed.get(unparsed.position() + 1));
        int expected = isInMessage ? WebSocketFrame.CONTINUATION : WebSocketFrame.BINARY;
        if (!frame.isValid(false) || (!frame.isControl() && frame.opcode() != expected)) {
            throw new ProtocolException(
                    String.format("no frame of the log begins with %02x %02x", frame.first(), frame.second()));
        }
        int more = frame.isControl() ? frame.second() : frame.lengthBytes();
        if (unparsed.remaining() < 2 + more) {
            return false;
        }
        unparsed.position(unparsed.position() + 2);
        if (frame.isControl()) {
            byte[] payload = new byte[more];
            unparsed.get(payload);
            onControl(frame.opcode(), payload);
        } else {
            beginFrame(frame.readLength(unparsed), frame.isFinal());
        }
        return true;
    }

    private void beginFrame(long bytes, boolean isLast) throws ProtocolException {
        messageBytes = isInMessage ? messageBytes : 0;
        if (bytes < 0 || bytes > MESSAGE_BYTES_MAX - messageBytes) {
            throw new ProtocolException("a message has more than " + MESSAGE_BYTES_MAX + " bytes");
        }
        isInMessage = true;
        isLastFrame = isLast;
        lackingBytes = (int) bytes;
    }

    private void onControl(int opcode, byte[] payload) {
        if (opcode == WebSocketFrame.PING) {
            send(WebSocketFrame.PONG, payload);
        } else if (opcode == WebSocketFrame.CLOSE) {
            boolean hasCode = payload.length >= Short.BYTES;
            int code = hasCode ? ByteBuffer.wrap(payload).getChar() : 0;
            // The answer does not repeat the code, since some codes must never be sent (RFC 6455, 7.4.1).
            sendClose(payload.length == 1 || hasCode && code < NORMAL ? MALFORMED : NORMAL);
            end(hasCode
                    ? new LearnerException(code,
                            new String(payload, Short.BYTES, payload.length - Short.BYTES, StandardCharsets.UTF_8))
                    : new LearnerException(NO_STATUS, ""));
        }
    }

    private void sendClose(int code) {
        send(WebSocketFrame.CLOSE, ByteBuffer.allocate(Short.BYTES).putShort((short) code).array());
    }

    /**
     * Sends a control frame, unless a message is being sent, which may take long. A reader sends only a few small
     * frames, so its socket always has room for one more.
     */
    private void send(int opcode, byte[] payload) {
        if ((opcode == WebSocketFrame.CLOSE ? isCloseSent.getAndSet(true) : isCloseSent.get()) || !sending.tryLock()) {
            return;
        }
        try {
            // A mask keeps scripts from choosing the bytes on the wire. No application chooses these payloads.
            write(opcode, ByteBuffer.wrap(payload), ThreadLocalRandom.current().nextInt());
        } catch (IOException e) {
            // What has arrived is still read, and may include the reason why the learner has closed.
            hasFailedToSend = true;
        } finally {
            sending.unlock();
        }
    }

    /**
     * Sends a binary message, and waits while the other end does not read. Another thread may receive meanwhile.
     *
     * @param mask a number that nobody can predict
     */
    public void sendBinary(ByteBuffer payload, int mask) throws IOException {
        sending.lock();
        try {
            write(WebSocketFrame.BINARY, payload, mask);
        } finally {
            sending.unlock();
        }
    }

    private void write(int opcode, ByteBuffer payload, int mask) throws IOException {
        int length = payload.remaining();
        int frameBytes = WebSocketFrame.HEADER_BYTES_MAX + length;
        outgoing = outgoing.capacity() < frameBytes ? ByteBuffer.allocate(frameBytes) : outgoing.clear();
        ByteBuffer frame = WebSocketFrame.putHeader(outgoing, opcode, length, true).putInt(mask);
        WebSocketFrame.putMasked(frame, payload, mask);
        out.write(frame.array(), frame.arrayOffset(), frame.position());
    }

    /** Breaks the connection off without a word, which ends the waits of all threads. */
    public void abort(String why) {
        end(LearnerException.broken(why));
    }

    @Override
    public void ping() {
        send(WebSocketFrame.PING, new byte[0]);
    }

    @Override
    public boolean pollBytesReceived() {
        boolean had = hasNewLife;
        hasNewLife = false;
        return had;
    }

    @Override
    public boolean pollPartReceived() {
        boolean had = hasNewPart;
        hasNewPart = false;
        return had;
    }

    private void end(LearnerException why) {
        if (end == null) {
            end = why;
        }
        abort(line);
    }

    /** Closes the connection below TLS, because closing TLS would wait for the other end. */
    static void abort(Closeable line) {
        try {
            line.close();
        } catch (IOException ignored) {
            // The socket is given up either way.
        }
    }

    @Override
    public void close() {
        if (end == null) {
            // The reason comes first, since the learner's answer may reach a waiting reader at once.
            end = LearnerException.broken("closed");
            sendClose(NORMAL);
        }
        abort(line);
    }
}
