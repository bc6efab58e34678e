package io.synod.boot.http;

import io.synod.node.access.Caller;
import io.synod.node.access.TokenWatch;
import jakarta.websocket.Session;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.WebSocketSession;
import org.springframework.web.socket.adapter.NativeWebSocketSession;

/** Ties a WebSocket of Spring to the token that opened it. Thread-safe. */
public final class SocketTokens {

    /** Closes a WebSocket whose token has ended. */
    public static final CloseStatus ENDED = new CloseStatus(TokenWatch.CLOSE_CODE, TokenWatch.REASON);

    private static final Logger LOG = LoggerFactory.getLogger(SocketTokens.class);
    private static final String SEND_TIMEOUT = "org.apache.tomcat.websocket.BLOCKING_SEND_TIMEOUT";
    private static final long LAST_SEND_MILLIS = 50;

    private SocketTokens() {}

    /** Returns who opened a WebSocket; null where no tokens are in force. */
    public static @Nullable Caller callerOf(WebSocketSession socket) {
        // Any other principal must fail here, because null stands for all rights.
        return (Caller) socket.getPrincipal();
    }

    /**
     * Watches the token of a WebSocket. Close the watch when the WebSocket has ended.
     *
     * @param end begins an orderly end, without blocking. If that end takes too long, the WebSocket is closed anyway
     * @param afterAbort must then interrupt the thread that sends, which Tomcat leaves waiting on the closed socket
     */
    public static TokenWatch watch(WebSocketSession socket, Runnable end, Runnable afterAbort) {
        return watch(socket, callerOf(socket), end, afterAbort);
    }

    /** Watches the caller of a WebSocket whose token can be renewed. */
    public static TokenWatch watch(WebSocketSession socket, @Nullable Caller caller, Runnable end,
            Runnable afterAbort) {
        return TokenWatch.start(caller, end,
                () -> Thread.ofVirtual().name("closing-" + socket.getId()).start(() -> {
                    close(socket);
                    afterAbort.run();
                }));
    }

    private static void close(WebSocketSession socket) {
        try {
            if (socket instanceof NativeWebSocketSession owner && owner.getNativeSession() instanceof Session session) {
                // Tomcat flushes before it closes, and would wait for the client as long as any send does.
                session.getUserProperties().put(SEND_TIMEOUT, LAST_SEND_MILLIS);
            }
            socket.close(ENDED);
        } catch (IOException | IllegalStateException e) {
            LOG.debug("WebSocket {} is gone: {}", socket.getId(), e.toString());
        }
    }
}
