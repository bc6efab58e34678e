package io.synod.service.client.socket;

import io.synod.boot.http.Handshakes;
import io.synod.boot.submit.AppendRequest;
import io.synod.node.http.PageProtocols;
import io.synod.node.problem.ProblemException;
import io.synod.node.sharing.Pool;
import io.synod.node.sharing.Resource;
import io.synod.protocol.Bytes;
import jakarta.websocket.Session;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.web.socket.BinaryMessage;
import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.PongMessage;
import org.springframework.web.socket.SubProtocolCapable;
import org.springframework.web.socket.TextMessage;
import org.springframework.web.socket.WebSocketSession;
import org.springframework.web.socket.handler.AbstractWebSocketHandler;

/**
 * {@code /ws/submit}: takes frames of numbered values, as JSON or binary, and sends their outcomes in the same form.
 * Long frames come in parts, which are joined here, so that idle connections need only small buffers.
 */
final class SubmitWebSocketHandler extends AbstractWebSocketHandler implements SubProtocolCapable {

    private static final int BUFFER_BYTES = 8 << 10;
    private static final String INCOMING = "synod.incoming";
    private static final int REASON_CHARS_MAX = 120;
    private static final SubmitFormat BINARY = new BinarySubmitFormat();
    private static final SubmitFormat JSON = new JsonSubmitFormat();

    /**
     * A connection, and what has come of a frame. Only for the thread that reads, but for what is held: any may close
     * the connection.
     */
    private static final class Incoming {
        private final Submitter submitter;
        private final Pool.Hold parts;
        private final StringBuilder text = new StringBuilder();
        private ByteArrayOutputStream bytes = new ByteArrayOutputStream(0);
        private long held;
        private boolean closed;

        Incoming(Submitter submitter, Pool.Hold parts) {
            this.parts = parts;
            this.submitter = submitter;
        }
    }

    private final Submitters submitters;
    private final int valueBytesMax;

    /** @param valueBytesMax the largest value, in bytes */
    SubmitWebSocketHandler(Submitters submitters, int valueBytesMax) {
        this.submitters = submitters;
        this.valueBytesMax = valueBytesMax;
    }

    @Override
    public List<String> getSubProtocols() {
        return List.of(PageProtocols.JSON);
    }

    @Override
    public boolean supportsPartialMessages() {
        return true;
    }

    @Override
    public void afterConnectionEstablished(WebSocketSession socket) {
        Session session = Handshakes.sessionOf(socket);
        // A replica's container has small buffers, which suit the WebSockets that only read.
        session.setMaxTextMessageBufferSize(BUFFER_BYTES);
        session.setMaxBinaryMessageBufferSize(BUFFER_BYTES);
        String keys = socket.getAttributes().get(SubmitHandshake.KEYS) instanceof String given ? given : null;
        Submitter submitter = new Submitter(socket, session.getBasicRemote(), submitters, keys);
        socket.getAttributes().put(INCOMING,
                new Incoming(submitter, Handshakes.shareOf(socket).open(Resource.FRAME_BYTES)));
        submitter.start();
    }

    private static @Nullable Incoming incoming(WebSocketSession socket) {
        return socket.getAttributes().get(INCOMING) instanceof Incoming incoming ? incoming : null;
    }

    @Override
    protected void handleTextMessage(WebSocketSession socket, TextMessage message) throws InterruptedException {
        Incoming incoming = incoming(socket);
        if (incoming == null) {
            return;
        }
        String text = message.getPayload();
        if (!message.isLast() || !incoming.text.isEmpty()) {
            if (!hold(incoming, text.length())) {
                return;
            }
            incoming.text.append(text);
            if (!message.isLast()) {
                return;
            }
            text = incoming.text.toString();
            incoming.text.setLength(0);
            incoming.text.trimToSize();
        }
        try {
            incoming.submitter.submit(JsonSubmitFormat.read(text), JSON);
        } catch (BadFrameException e) {
            incoming.submitter.end(status(CloseStatus.BAD_DATA, e));
        } finally {
            giveBack(incoming, false);
        }
    }

    @Override
    protected void handleBinaryMessage(WebSocketSession socket, BinaryMessage message) throws InterruptedException {
        Incoming incoming = incoming(socket);
        if (incoming == null) {
            return;
        }
        ByteBuffer part = message.getPayload();
        Bytes frame = Bytes.read(part, part.remaining());
        if (!message.isLast() || incoming.bytes.size() > 0) {
            if (!hold(incoming, frame.length())) {
                return;
            }
            incoming.bytes.writeBytes(frame.toByteArray());
            if (!message.isLast()) {
                return;
            }
            frame = Bytes.wrap(incoming.bytes.toByteArray());
            incoming.bytes = new ByteArrayOutputStream(0);
        }
        try {
            incoming.submitter.submit(BinarySubmitFormat.read(frame), BINARY);
        } catch (BadFrameException e) {
            incoming.submitter.end(status(CloseStatus.BAD_DATA, e));
        } finally {
            giveBack(incoming, false);
        }
    }

    /** Takes room for a part of a frame; ends the connection if there is none, or the frame is too long. */
    private boolean hold(Incoming incoming, int length) {
        long max = AppendRequest.jsonBytesMax(valueBytesMax);
        CloseStatus why;
        synchronized (incoming) {
            if (incoming.closed) {
                // The rest of a frame still comes after the connection was closed here.
                return false;
            }
            why = incoming.held + length > max
                    ? CloseStatus.TOO_BIG_TO_PROCESS.withReason("a frame has at most " + max + " bytes")
                    : takeRoom(incoming, length);
        }
        if (why != null) {
            incoming.submitter.end(why);
        }
        return why == null;
    }

    /** Returns why there is no room; null if it is taken. */
    private @Nullable CloseStatus takeRoom(Incoming incoming, int length) {
        try {
            incoming.parts.take(length);
        } catch (ProblemException e) {
            return status(CloseStatus.SERVICE_OVERLOAD, e);
        }
        if (!submitters.frames().tryTake(length)) {
            incoming.parts.give(length);
            return CloseStatus.SERVICE_OVERLOAD
                    .withReason("too many bytes of values wait here (paxos.client.queue-bytes-max)");
        }
        incoming.held += length;
        return null;
    }

    private void giveBack(Incoming incoming, boolean closed) {
        synchronized (incoming) {
            submitters.frames().give(incoming.held);
            incoming.parts.give(incoming.held);
            incoming.held = 0;
            incoming.closed |= closed;
        }
    }

    private static CloseStatus status(CloseStatus code, Exception e) {
        String why = String.valueOf(e.getMessage()).replaceAll("[^ -~]", "?");
        return code.withReason(why.length() <= REASON_CHARS_MAX ? why : why.substring(0, REASON_CHARS_MAX));
    }

    @Override
    protected void handlePongMessage(WebSocketSession socket, PongMessage message) {
        Incoming incoming = incoming(socket);
        if (incoming != null) {
            incoming.submitter.heard();
        }
    }

    @Override
    public void afterConnectionClosed(WebSocketSession socket, CloseStatus status) {
        Incoming incoming = incoming(socket);
        if (incoming != null) {
            giveBack(incoming, true);
            incoming.parts.close();
            incoming.submitter.disconnected();
        }
    }
}
