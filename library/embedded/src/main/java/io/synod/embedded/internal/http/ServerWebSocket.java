package io.synod.embedded.internal.http;

import io.synod.connection.Multiplexer;
import io.synod.node.access.TokenWatch;
import io.synod.node.connection.ApplicationConnection;
import io.synod.node.connection.Connections;
import io.synod.node.http.Request;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.problem.ProblemException;
import io.synod.node.reading.subscription.Frames;
import io.synod.node.reading.subscription.Subscriber;
import io.synod.node.reading.subscription.SubscriberSocket;
import io.synod.node.reading.subscription.Subscribers;
import io.synod.node.reading.subscription.Subscription;
import io.synod.node.reading.subscription.SubscriptionEnd;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The server's end of a WebSocket (RFC 6455), without extensions. From a subscriber it takes only control frames, and
 * from an application's connection binary messages too. The connection's thread reads, and another thread writes.
 */
final class ServerWebSocket implements SubscriberSocket {

    private static final String ACCEPT_SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
    private static final int FINAL = 0x80;
    private static final int MASKED = 0x80;
    private static final int CONTINUATION = 0;
    private static final int TEXT = 1;
    private static final int BINARY = 2;
    private static final int CLOSE = 8;
    private static final int PING = 9;
    private static final int PONG = 10;
    private static final int SHORT_BYTES_MAX = 125;
    private static final int LENGTH_IN_2_BYTES = 126;
    private static final int LENGTH_IN_8_BYTES = 127;
    private static final int MASK_BYTES = 4;
    private static final int MALFORMED = 1_002;
    private static final int NO_UTF_8 = 1_007;
    private static final int TOO_LARGE = 1_009;

    private final Connection connection;
    private final Object application;
    /**
     * Is no {@code DataOutputStream}, which on Java 21 would pin the thread's carrier while the client does not read.
     */
    private final OutputStream out;
    private final ReentrantLock writing = new ReentrantLock();
    private volatile @Nullable Subscriber subscriber;
    private volatile boolean closeSent;

    private ServerWebSocket(Connection connection, Object application) {
        this.application = application;
        this.connection = connection;
        this.out = connection.out();
    }

    /**
     * Answers a handshake, and returns when the subscription has ended.
     *
     * @throws ProblemException if the query is refused
     */
    static void serve(Request request, Subscribers subscribers, DeliveredLog log, long silenceNanosMax)
            throws IOException, InterruptedException {
        SocketExchange exchange = (SocketExchange) request.exchange();
        Subscription subscription = subscribers.admit(request.query(), exchange::setHeader);
        String protocol = Stream.of(String.valueOf(exchange.requestHeader("Sec-WebSocket-Protocol")).split(","))
                .map(String::strip).filter(Frames.PROTOCOLS::contains).findFirst().orElse(null);
        ServerWebSocket socket = upgrade(request, protocol);
        subscribers.subscribe(subscription, socket,
                protocol != null ? new Frames.Binary(socket, log, protocol)
                        : new Frames.Json(socket, log),
                silenceNanosMax, started -> socket.subscriber = started);
        Subscriber started = socket.subscriber;
        if (started != null) {
            TokenWatch watch = TokenWatch.start(request.caller(), () -> started.stop(SubscriptionEnd.Kind.TOKEN_ENDED),
                    exchange::abort);
            try (watch) {
                socket.listen(started, silenceNanosMax);
            }
        }
    }

    /**
     * Answers the handshake of an application's connection, and returns when that connection has ended.
     *
     * @throws ProblemException if the request is refused
     */
    static void serve(Request request, Connections connections) throws IOException, InterruptedException {
        Connections.Handshake handshake = connections.admit(request);
        ServerWebSocket socket = upgrade(request, Multiplexer.PROTOCOL);
        ApplicationConnection application = connections.start(handshake, socket);
        TokenWatch token = TokenWatch.start(request.caller(), application::endWithToken, socket.connection::abort);
        try (token) {
            socket.listen(() -> {}, application::receive, application::end);
            application.awaitEnd(connections.silenceNanosMax());
        }
    }

    private static ServerWebSocket upgrade(Request request, @Nullable String protocol) throws IOException {
        SocketExchange exchange = (SocketExchange) request.exchange();
        if (protocol != null) {
            exchange.setHeader("Sec-WebSocket-Protocol", protocol);
        }
        exchange.setHeader("Sec-WebSocket-Accept",
                acceptOf(Objects.requireNonNull(exchange.requestHeader("Sec-WebSocket-Key"))));
        exchange.upgrade("websocket");
        exchange.connection().allowSilence();
        return new ServerWebSocket(exchange.connection(), request.application());
    }

    private static String acceptOf(String key) {
        try {
            return Base64.getEncoder().encodeToString(MessageDigest.getInstance("SHA-1")
                    .digest((key + ACCEPT_SUFFIX).getBytes(StandardCharsets.US_ASCII)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-1", e);
        }
    }

    private void listen(Subscriber started, long endNanosMax) throws InterruptedException {
        listen(started::ponged, null, started::stop);
        started.awaitEnd(endNanosMax);
    }

    /** @param messages takes each binary message; null if the client may send none */
    private void listen(Runnable onPong, @Nullable Consumer<ByteBuffer> messages, Consumer<SubscriptionEnd.Kind> end) {
        SubscriptionEnd.Kind why = SubscriptionEnd.Kind.DISCONNECTED;
        try {
            why = readFrames(onPong, messages);
        } catch (IOException e) {
            connection.abort();
        } finally {
            end.accept(why);
        }
    }

    /** Returns how the client has ended the WebSocket. */
    private SubscriptionEnd.Kind readFrames(Runnable onPong, @Nullable Consumer<ByteBuffer> messages)
            throws IOException {
        DataInputStream in = new DataInputStream(connection.in());
        ByteBuffer message = ByteBuffer.allocate(messages == null ? 0 : Multiplexer.MESSAGE_BYTES_MAX);
        int expected = BINARY;
        while (true) {
            int first = in.readUnsignedByte();
            int opcode = first - FINAL;
            int length = in.readUnsignedByte() - MASKED;
            if (length >= 0 && messages != null && (first & ~FINAL) == expected) {
                long bytes = length == LENGTH_IN_8_BYTES ? in.readLong()
                        : length == LENGTH_IN_2_BYTES ? in.readUnsignedShort() : length;
                if (bytes < 0 || bytes > message.remaining()) {
                    return fail(TOO_LARGE, "a message has more than " + message.capacity() + " bytes");
                }
                readPayload(in, message, (int) bytes);
                expected = first >= FINAL ? BINARY : CONTINUATION;
                if (first >= FINAL) {
                    messages.accept(message.flip());
                    message.clear();
                }
                continue;
            }
            if (length >= 0 && ((first & ~FINAL) == TEXT || (first & ~FINAL) == BINARY)) {
                return SubscriptionEnd.Kind.PROTOCOL_ERROR;
            }
            if (opcode < CLOSE || opcode > PONG || length < 0 || length > SHORT_BYTES_MAX) {
                return fail(MALFORMED, "a frame breaks RFC 6455");
            }
            byte[] payload = new byte[length];
            readPayload(in, ByteBuffer.wrap(payload), length);
            switch (opcode) {
                case PING -> send(PONG, payload, true);
                case PONG -> onPong.run();
                default -> {
                    return closedBy(payload);
                }
            }
        }
    }

    private static void readPayload(DataInputStream in, ByteBuffer into, int length) throws IOException {
        byte[] mask = new byte[MASK_BYTES];
        byte[] bytes = into.array();
        int from = into.arrayOffset() + into.position();
        in.readFully(mask);
        in.readFully(bytes, from, length);
        for (int i = 0; i < length; i++) {
            bytes[from + i] ^= mask[i % MASK_BYTES];
        }
        into.position(into.position() + length);
    }

    /** Judges the client's Close frame (RFC 6455, 5.5.1 and 7.4). The subscriber answers a sound one. */
    private SubscriptionEnd.Kind closedBy(byte[] payload) throws IOException {
        if (payload.length == 0) {
            return SubscriptionEnd.Kind.DISCONNECTED;
        }
        ByteBuffer body = ByteBuffer.wrap(payload);
        int code = payload.length < Short.BYTES ? 0 : body.getChar();
        if (!(code >= 1_000 && code <= 1_003 || code >= 1_007 && code <= 1_014 || code >= 3_000 && code <= 4_999)) {
            return fail(MALFORMED, "that is no code of a Close frame");
        }
        try {
            var unused = StandardCharsets.UTF_8.newDecoder().decode(body);
            return SubscriptionEnd.Kind.DISCONNECTED;
        } catch (CharacterCodingException e) {
            return fail(NO_UTF_8, "the reason of a Close frame must be UTF-8");
        }
    }

    private SubscriptionEnd.Kind fail(int code, String reason) throws IOException {
        close(code, reason);
        return SubscriptionEnd.Kind.PROTOCOL_ERROR;
    }

    private void send(int opcode, byte[] payload, boolean atOnce) throws IOException {
        writing.lock();
        try {
            if (closeSent) {
                return;
            }
            closeSent = opcode == CLOSE;
            out.write(FINAL | opcode);
            if (payload.length <= SHORT_BYTES_MAX) {
                out.write(payload.length);
            } else if (payload.length <= Character.MAX_VALUE) {
                out.write(LENGTH_IN_2_BYTES);
                out.write(ByteBuffer.allocate(Short.BYTES).putShort((short) payload.length).array());
            } else {
                out.write(LENGTH_IN_8_BYTES);
                out.write(ByteBuffer.allocate(Long.BYTES).putLong(payload.length).array());
            }
            out.write(payload);
            if (atOnce) {
                out.flush();
            }
        } finally {
            writing.unlock();
        }
    }

    @Override
    public String id() {
        return connection.source();
    }

    @Override
    public Object application() {
        return application;
    }

    @Override
    public boolean isOpen() {
        return connection.isOpen() && !closeSent;
    }

    /** The connection's thread calls this method, and the port has chosen that thread's kind. */
    @Override
    public Thread.Builder sendingThread() {
        return Thread.currentThread().isVirtual() ? Thread.ofVirtual() : Thread.ofPlatform().daemon();
    }

    @Override
    public void sendText(String frame) throws IOException {
        send(TEXT, frame.getBytes(StandardCharsets.UTF_8), false);
    }

    @Override
    public void sendBinary(ByteBuffer frame) throws IOException {
        byte[] payload = new byte[frame.remaining()];
        frame.get(payload);
        send(BINARY, payload, true);
    }

    @Override
    public void flush() throws IOException {
        out.flush();
    }

    @Override
    public void ping() throws IOException {
        send(PING, new byte[0], true);
    }

    @Override
    public void close(int code, String reason) throws IOException {
        byte[] text = reason.replaceAll("[^ -~]", "?").getBytes(StandardCharsets.US_ASCII);
        try {
            send(CLOSE, ByteBuffer.allocate(Short.BYTES + text.length).putShort((short) code).put(text).array(), true);
        } finally {
            connection.expectEnd();
        }
    }
}
