package io.synod.boot.http;

import io.synod.node.problem.ProblemException;
import io.synod.node.sharing.Holds;
import java.util.Objects;
import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.WebSocketHandler;
import org.springframework.web.socket.WebSocketSession;
import org.springframework.web.socket.handler.WebSocketHandlerDecorator;

/**
 * Has a WebSocket hold what its request held. The request cannot hand that over, because Tomcat does not tell if a
 * WebSocket fails to begin after its handshake.
 */
final class HoldingHandler extends WebSocketHandlerDecorator {

    /** The attribute that has the {@link Holds}. */
    static final String HOLDS = "synod.holds";

    HoldingHandler(WebSocketHandler handler) {
        super(handler);
    }

    @Override
    public void afterConnectionEstablished(WebSocketSession socket) throws Exception {
        try {
            socket.getAttributes().put(HOLDS, holdsOf(socket).takeAgain());
        } catch (ProblemException _) {
            socket.close(CloseStatus.SERVICE_OVERLOAD.withReason("the token has used up its share of this node"));
            return;
        }
        super.afterConnectionEstablished(socket);
    }

    @Override
    public void afterConnectionClosed(WebSocketSession socket, CloseStatus status) throws Exception {
        holdsOf(socket).close();
        super.afterConnectionClosed(socket, status);
    }

    private static Holds holdsOf(WebSocketSession socket) {
        return (Holds) Objects.requireNonNull(socket.getAttributes().get(HOLDS));
    }
}
