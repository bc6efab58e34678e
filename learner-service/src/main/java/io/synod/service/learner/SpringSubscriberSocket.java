package io.synod.service.learner;

import io.synod.boot.http.SocketTokens;
import io.synod.node.reading.ReaderBudget;
import io.synod.node.reading.subscription.SubscriberSocket;
import jakarta.websocket.RemoteEndpoint;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.WebSocketSession;

/** A subscriber's WebSocket in Spring and Tomcat. */
final class SpringSubscriberSocket implements SubscriberSocket {

    private final WebSocketSession socket;
    private final RemoteEndpoint.Basic remote;
    /** The subscriber's thread, which pings before it sends anything else. */
    private volatile @Nullable Thread sender;

    SpringSubscriberSocket(WebSocketSession socket, RemoteEndpoint.Basic remote) {
        this.socket = socket;
        this.remote = remote;
    }

    /** Ends a send that waits for the client. Any thread may call it. */
    void interruptSender() {
        Thread thread = sender;
        if (thread != null) {
            thread.interrupt();
        }
    }

    @Override
    public String id() {
        return socket.getId();
    }

    @Override
    public Object application() {
        InetSocketAddress from = socket.getRemoteAddress();
        return ReaderBudget.applicationOf(SocketTokens.callerOf(socket), from == null ? "" : from.getHostString());
    }

    @Override
    public boolean isOpen() {
        return socket.isOpen();
    }

    @Override
    public void sendText(String frame) throws IOException {
        remote.sendText(frame);
    }

    @Override
    public void sendBinary(ByteBuffer frame) throws IOException {
        remote.sendBinary(frame);
    }

    @Override
    public void flush() throws IOException {
        remote.flushBatch();
    }

    @Override
    public void ping() throws IOException {
        sender = Thread.currentThread();
        remote.sendPing(ByteBuffer.allocate(0));
        // Where frames are batched the ping would stay with them, and the answer would be waited for in vain.
        remote.flushBatch();
    }

    @Override
    public void close(int code, String reason) throws IOException {
        socket.close(new CloseStatus(code, reason));
    }
}
