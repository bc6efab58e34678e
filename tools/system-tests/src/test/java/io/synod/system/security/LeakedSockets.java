package io.synod.system.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Begins requests with one token at a port of this host, and leaves their connections open. */
final class LeakedSockets implements AutoCloseable {

    private static final String UPGRADE = """
            Connection: Upgrade\r
            Upgrade: websocket\r
            Sec-WebSocket-Version: 13\r
            Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r
            Sec-WebSocket-Protocol: synod.connection.v1\r
            """;

    private final int port;
    private final String token;
    private final List<Socket> sockets = new ArrayList<>();

    LeakedSockets(int port, String token) {
        this.port = port;
        this.token = token;
    }

    /** Sends the head of a request. Each header ends with a line break. */
    Socket begin(String line, String headers) throws IOException {
        Socket socket = new Socket();
        sockets.add(socket);
        socket.setReceiveBufferSize(4_096);
        socket.setSoTimeout(30_000);
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        socket.getOutputStream().write((line + " HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer " + token + "\r\n"
                + headers + "\r\n").getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    /** Also waits until the answer begins. */
    Socket call(String line, String headers) throws IOException {
        Socket socket = begin(line, headers);
        assertThat(socket.getInputStream().read()).isEqualTo('H');
        return socket;
    }

    Socket upgrade(String target) throws IOException {
        return call("GET " + target, UPGRADE);
    }

    /** Sends a binary frame, with a mask of zeros. */
    static void sendFrame(Socket socket, ByteBuffer payload, boolean isWhole) throws IOException {
        socket.getOutputStream().write(ByteBuffer.allocate(14 + payload.remaining()).put((byte) (isWhole ? 0x82 : 2))
                .put((byte) 0xFF).putLong(payload.remaining()).putInt(0).put(payload).array());
    }

    @Override
    public void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
