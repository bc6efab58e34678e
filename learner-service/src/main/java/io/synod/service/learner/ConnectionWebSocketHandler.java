package io.synod.service.learner;

import io.synod.boot.http.Handshakes;
import io.synod.boot.http.SocketTokens;
import io.synod.connection.Multiplexer;
import io.synod.node.access.TokenWatch;
import io.synod.node.api.ConnectionApi;
import io.synod.node.connection.ApplicationConnection;
import io.synod.node.connection.Connections;
import io.synod.node.reading.subscription.SubscriptionEnd;
import jakarta.websocket.Session;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.springframework.web.socket.BinaryMessage;
import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.SubProtocolCapable;
import org.springframework.web.socket.TextMessage;
import org.springframework.web.socket.WebSocketSession;
import org.springframework.web.socket.handler.AbstractWebSocketHandler;

/** Passes the messages of {@link ConnectionApi#WEB_SOCKET} to their {@link ApplicationConnection}. */
final class ConnectionWebSocketHandler extends AbstractWebSocketHandler implements SubProtocolCapable {

    /** The attribute that holds the {@link Connections.Handshake}. */
    static final String HANDSHAKE = "synod.handshake";

    private static final String CONNECTION = "synod.connection";
    private static final String TOKEN = "synod.token";

    private final Connections connections;

    ConnectionWebSocketHandler(Connections connections) {
        this.connections = connections;
    }

    @Override
    public List<String> getSubProtocols() {
        return List.of(Multiplexer.PROTOCOL);
    }

    @Override
    public void afterConnectionEstablished(WebSocketSession socket) {
        Session session = Handshakes.sessionOf(socket);
        if (!(socket.getAttributes().get(HANDSHAKE) instanceof Connections.Handshake handshake)) {
            throw new IllegalStateException("a WebSocket that came by no handshake of ours");
        }
        session.getUserProperties().put(ValuesWebSocketHandler.SEND_TIMEOUT,
                TimeUnit.NANOSECONDS.toMillis(connections.silenceNanosMax()));
        socket.setBinaryMessageSizeLimit(Multiplexer.MESSAGE_BYTES_MAX);
        ApplicationConnection connection =
                connections.start(handshake, new SpringSubscriberSocket(socket, session.getBasicRemote()));
        socket.getAttributes().put(CONNECTION, connection);
        socket.getAttributes().put(TOKEN,
                SocketTokens.watch(socket, connection.caller(), connection::endWithToken, connection::interrupt));
    }

    private static void tell(WebSocketSession socket, Consumer<ApplicationConnection> news) {
        if (socket.getAttributes().get(CONNECTION) instanceof ApplicationConnection connection) {
            news.accept(connection);
        }
    }

    @Override
    protected void handleBinaryMessage(WebSocketSession socket, BinaryMessage message) {
        tell(socket, connection -> connection.receive(message.getPayload()));
    }

    @Override
    protected void handleTextMessage(WebSocketSession socket, TextMessage message) {
        tell(socket, connection -> connection.end(SubscriptionEnd.Kind.PROTOCOL_ERROR));
    }

    @Override
    public void afterConnectionClosed(WebSocketSession socket, CloseStatus status) {
        tell(socket, connection -> connection.end(SubscriptionEnd.Kind.DISCONNECTED));
        if (socket.getAttributes().get(TOKEN) instanceof TokenWatch watch) {
            watch.close();
        }
    }
}
