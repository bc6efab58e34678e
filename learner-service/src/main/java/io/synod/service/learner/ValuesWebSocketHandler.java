package io.synod.service.learner;

import io.synod.boot.http.Handshakes;
import io.synod.boot.http.SocketTokens;
import io.synod.node.access.TokenWatch;
import io.synod.node.http.PageProtocols;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.reading.subscription.Frames;
import io.synod.node.reading.subscription.Subscriber;
import io.synod.node.reading.subscription.Subscribers;
import io.synod.node.reading.subscription.Subscription;
import io.synod.node.reading.subscription.SubscriptionEnd;
import jakarta.websocket.Session;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.web.socket.BinaryMessage;
import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.PongMessage;
import org.springframework.web.socket.SubProtocolCapable;
import org.springframework.web.socket.TextMessage;
import org.springframework.web.socket.WebSocketSession;
import org.springframework.web.socket.handler.AbstractWebSocketHandler;

/**
 * {@code /ws/values}: every delivered value in order, as one JSON text frame each, or with a subprotocol of
 * {@link Frames#PROTOCOLS} as binary frames of many. The handler of the call has read what is asked for.
 */
final class ValuesWebSocketHandler extends AbstractWebSocketHandler implements SubProtocolCapable {

    /** The attribute that holds the {@link Subscription}. */
    static final String SUBSCRIPTION = "synod.subscription";

    /** The attribute that holds the {@link Subscriber}. */
    private static final String SUBSCRIBER = "synod.subscriber";

    /** The attribute that holds the {@link TokenWatch}. */
    private static final String WATCH = "synod.watch";
    /** How long Tomcat lets a send wait, in milliseconds. */
    static final String SEND_TIMEOUT = "org.apache.tomcat.websocket.BLOCKING_SEND_TIMEOUT";

    private final DeliveredLog delivered;
    private final Subscribers subscribers;
    private final long silenceNanosMax;

    /** @param silenceNanosMax after how long without a sign of life a client is let go */
    ValuesWebSocketHandler(DeliveredLog delivered, Subscribers subscribers, long silenceNanosMax) {
        this.delivered = delivered;
        this.subscribers = subscribers;
        this.silenceNanosMax = silenceNanosMax;
    }

    @Override
    public List<String> getSubProtocols() {
        return Stream.concat(Frames.PROTOCOLS.stream(), Stream.of(PageProtocols.JSON)).toList();
    }

    @Override
    public void afterConnectionEstablished(WebSocketSession socket) throws IOException {
        Session session = Handshakes.sessionOf(socket);
        if (!(socket.getAttributes().get(SUBSCRIPTION) instanceof Subscription subscription)) {
            throw new IllegalStateException("a WebSocket that came by no handshake of ours");
        }
        session.getUserProperties().put(SEND_TIMEOUT, TimeUnit.NANOSECONDS.toMillis(silenceNanosMax));
        SpringSubscriberSocket connection = new SpringSubscriberSocket(socket, session.getBasicRemote());
        String protocol = String.valueOf(socket.getAcceptedProtocol());
        boolean binary = Frames.PROTOCOLS.contains(protocol);
        session.getBasicRemote().setBatchingAllowed(!binary);
        subscribers.subscribe(subscription, connection,
                binary ? new Frames.Binary(connection, delivered, protocol)
                        : new Frames.Json(connection, delivered),
                silenceNanosMax, subscriber -> {
                    socket.getAttributes().put(SUBSCRIBER, subscriber);
                    socket.getAttributes().put(WATCH,
                            SocketTokens.watch(socket, () -> subscriber.stop(SubscriptionEnd.Kind.TOKEN_ENDED),
                                    connection::interruptSender));
                });
    }

    private static @Nullable Subscriber subscriber(WebSocketSession socket) {
        return socket.getAttributes().get(SUBSCRIBER) instanceof Subscriber subscriber ? subscriber : null;
    }

    private static void stop(WebSocketSession socket, SubscriptionEnd.Kind why) {
        Subscriber subscriber = subscriber(socket);
        if (subscriber != null) {
            subscriber.stop(why);
        }
    }

    @Override
    protected void handleTextMessage(WebSocketSession socket, TextMessage message) {
        stop(socket, SubscriptionEnd.Kind.PROTOCOL_ERROR);
    }

    @Override
    protected void handleBinaryMessage(WebSocketSession socket, BinaryMessage message) {
        stop(socket, SubscriptionEnd.Kind.PROTOCOL_ERROR);
    }

    @Override
    protected void handlePongMessage(WebSocketSession socket, PongMessage message) {
        Subscriber subscriber = subscriber(socket);
        if (subscriber != null) {
            subscriber.ponged();
        }
    }

    @Override
    public void afterConnectionClosed(WebSocketSession socket, CloseStatus status) {
        stop(socket, SubscriptionEnd.Kind.DISCONNECTED);
        if (socket.getAttributes().get(WATCH) instanceof TokenWatch watch) {
            watch.close();
        }
    }
}
