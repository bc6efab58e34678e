package io.synod.embedded.internal.http;

import io.synod.connection.Multiplexer;
import io.synod.internal.read.learner.WebSocketFrame;
import io.synod.node.access.TokenWatch;
import io.synod.node.connection.ApplicationConnection;
import io.synod.node.connection.Connections;
import io.synod.node.http.PageProtocols;
import io.synod.node.http.Request;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.problem.ProblemException;
import io.synod.node.reading.subscription.Frames;
import io.synod.node.reading.subscription.Subscriber;
import io.synod.node.reading.subscription.SubscriberSocket;
import io.synod.node.reading.subscription.Subscribers;
import io.synod.node.reading.subscription.Subscription;
import io.synod.node.reading.subscription.SubscriptionEnd;
import io.synod.node.sharing.Resource;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The server's end of a WebSocket (RFC 6455), without extensions. From a subscriber it takes only control frames, and
 * from an application's connection binary messages too. The connection's thread reads, and another thread writes.
 */
final class ServerWebSocket implements SubscriberSocket {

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
    private final byte[] header = new byte[WebSocketFrame.HEADER_BYTES_MAX];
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
        request.take(Resource.SUBSCRIPTIONS, 1);
        String protocol = PageProtocols.offered(exchange).stream()
                .filter(one -> Frames.PROTOCOLS.contains(one) || one.equals(PageProtocols.JSON)).findFirst()
                .orElse(null);
        ServerWebSocket socket = upgrade(request, protocol);
        subscribers.subscribe(subscription, socket,
                protocol != null && Frames.PROTOCOLS.contains(protocol) ? new Frames.Binary(socket, log, protocol)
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
        TokenWatch token = TokenWatch.start(application.caller(), application::endWithToken, socket.connection::abort);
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
                WebSocketFrame.acceptOf(Objects.requireNonNull(exchange.requestHeader("Sec-WebSocket-Key"))));
        exchange.upgrade("websocket");
        exchange.connection().allowSilence();
        return new ServerWebSocket(exchange.connection(), request.application());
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
        byte[] lengthBytes = new byte[Long.BYTES];
        int expected = WebSocketFrame.BINARY;
        while (true) {
            var frame = new WebSocketFrame(in.readByte(), in.readByte());
            int opcode = frame.opcode();
            if (!frame.isValid(true) || (opcode == WebSocketFrame.CONTINUATION && opcode != expected)) {
                return fail(MALFORMED, "a frame breaks RFC 6455");
            }
            if (!frame.isControl() && (messages == null || opcode != expected)) {
                return SubscriptionEnd.Kind.PROTOCOL_ERROR;
            }
            in.readFully(lengthBytes, 0, frame.lengthBytes());
            long length = frame.readLength(ByteBuffer.wrap(lengthBytes));
            if (messages != null && opcode == expected) {
                if (length < 0 || length > message.remaining()) {
                    return fail(TOO_LARGE, "a message has more than " + message.capacity() + " bytes");
                }
                readPayload(in, message, (int) length);
                expected = frame.isFinal() ? WebSocketFrame.BINARY : WebSocketFrame.CONTINUATION;
                if (frame.isFinal()) {
                    messages.accept(message.flip());
                    message.clear();
                }
                continue;
            }
            byte[] payload = new byte[(int) length];
            readPayload(in, ByteBuffer.wrap(payload), payload.length);
            switch (opcode) {
                case WebSocketFrame.PING -> send(WebSocketFrame.PONG, payload, true);
                case WebSocketFrame.PONG -> onPong.run();
                default -> {
                    return closedBy(payload);
                }
            }
        }
    }

    private static void readPayload(DataInputStream in, ByteBuffer into, int length) throws IOException {
        int mask = in.readInt();
        in.readFully(into.array(), into.arrayOffset() + into.position(), length);
        WebSocketFrame.putMasked(into, into.slice(into.position(), length), mask);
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
            closeSent = opcode == WebSocketFrame.CLOSE;
            out.write(header, 0,
                    WebSocketFrame.putHeader(ByteBuffer.wrap(header), opcode, payload.length, false).position());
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
        send(WebSocketFrame.TEXT, frame.getBytes(StandardCharsets.UTF_8), false);
    }

    @Override
    public void sendBinary(ByteBuffer frame) throws IOException {
        byte[] payload = new byte[frame.remaining()];
        frame.get(payload);
        send(WebSocketFrame.BINARY, payload, true);
    }

    @Override
    public void flush() throws IOException {
        out.flush();
    }

    @Override
    public void ping() throws IOException {
        send(WebSocketFrame.PING, new byte[0], true);
    }

    @Override
    public void close(int code, String reason) throws IOException {
        byte[] text = reason.replaceAll("[^ -~]", "?").getBytes(StandardCharsets.US_ASCII);
        try {
            send(WebSocketFrame.CLOSE,
                    ByteBuffer.allocate(Short.BYTES + text.length).putShort((short) code).put(text).array(), true);
        } finally {
            connection.expectEnd();
        }
    }
}
