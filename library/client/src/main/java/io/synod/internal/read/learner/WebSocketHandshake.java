package io.synod.internal.read.learner;

import io.synod.cluster.http.ProblemDetails;
import io.synod.cluster.http.ServiceCalls;
import io.synod.udp.address.PeerAddress;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** Opens a {@link ClientWebSocket} on the calling thread (RFC 6455, 4.1). */
public final class WebSocketHandshake {

    private static final int SILENT_MILLIS_MAX = 5_000;
    private static final int SWITCHING_PROTOCOLS = 101;
    private static final int KEY_BYTES = 16;
    private static final int HEADERS_MAX = 100;
    private static final int INTERIM_ANSWERS_MAX = 10;
    private static final int TEXT_BYTES_MAX = 16 << 10;

    /** The beginning of a response. The names of its headers are in lower case. */
    private record Head(int status, Map<String, String> headers) {}

    /** Makes the connections that carry WebSockets. */
    @FunctionalInterface
    public interface Dialer {

        /** Connects by TCP, through the JVM's HTTP proxy if that applies to the learner. */
        Dialer TCP = WebSocketHandshake::dial;

        /** @param scheme {@code http} or {@code https} */
        Socket connect(PeerAddress learner, String scheme, int timeoutMillis) throws IOException;
    }

    /**
     * What a handshake asks for.
     *
     * @param authorization the value of that header; null for none
     * @param silentMillisMax the longest wait for each step
     */
    public record Request(String target, List<String> protocols, @Nullable String authorization, int silentMillisMax) {

        /** The header has the token. */
        @Override
        public String toString() {
            return target;
        }
    }

    private WebSocketHandshake() {}

    /**
     * Connects to a learner, through the JVM's HTTP proxy if that applies to the learner.
     *
     * @param target the path with its query
     * @param protocols the subprotocols, of which the learner must choose one
     * @throws LearnerException if the learner refuses, cannot be reached, or is silent for 5 s
     * @throws IOException if the token cannot be read
     */
    static ClientWebSocket open(ServiceCalls calls, PeerAddress learner, String target, List<String> protocols)
            throws IOException, InterruptedException {
        return open(Dialer.TCP, calls, learner,
                new Request(target, protocols, calls.authorization(), SILENT_MILLIS_MAX));
    }

    /**
     * Connects to a learner.
     *
     * @param security says whether and how TLS is used
     * @throws LearnerException if the learner refuses, cannot be reached, or is silent
     */
    public static ClientWebSocket open(Dialer dialer, ServiceCalls security, PeerAddress learner, Request request)
            throws LearnerException, InterruptedException {
        Socket line = null;
        try {
            line = dialer.connect(learner, security.scheme(), request.silentMillisMax);
            line.setSoTimeout(request.silentMillisMax);
            Socket socket = security.secure(line, learner);
            upgrade(socket, learner, request.target, request.protocols, request.authorization);
            ClientWebSocket opened = new ClientWebSocket(line, socket);
            line = null;
            return opened;
        } catch (LearnerException e) {
            throw e;
        } catch (IOException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            throw LearnerException.broken(
                    learner + (e instanceof SocketTimeoutException ? " does not answer" : " cannot be reached: " + e));
        } finally {
            if (line != null) {
                ClientWebSocket.abort(line);
            }
        }
    }

    private static @Nullable InetSocketAddress proxyFor(URI learner) {
        ProxySelector selector = ProxySelector.getDefault();
        List<Proxy> proxies = selector == null ? List.of() : selector.select(learner);
        return !proxies.isEmpty() && proxies.getFirst().type() == Proxy.Type.HTTP
                ? (InetSocketAddress) proxies.getFirst().address() : null;
    }

    private static Socket dial(PeerAddress learner, String scheme, int timeoutMillis) throws IOException {
        URI address = URI.create(scheme + "://" + learner);
        // A name with an underscore is no host to a URI, and the selector of proxies would refuse it.
        InetSocketAddress proxy = address.getHost() == null ? null : proxyFor(address);
        Socket line = proxy == null ? TcpConnections.open(learner.host(), learner.port(), timeoutMillis)
                : TcpConnections.open(proxy.getHostString(), proxy.getPort(), timeoutMillis);
        try {
            prepare(line, learner, proxy, timeoutMillis);
            return line;
        } catch (IOException | RuntimeException e) {
            ClientWebSocket.abort(line);
            throw e;
        }
    }

    private static void prepare(Socket line, PeerAddress learner, @Nullable InetSocketAddress proxy, int timeoutMillis)
            throws IOException {
        line.setSoTimeout(timeoutMillis);
        line.setTcpNoDelay(true);
        if (proxy != null) {
            int status = ask(line, "CONNECT " + learner + " HTTP/1.1\r\nHost: " + learner + "\r\n").status;
            if (status < HttpURLConnection.HTTP_OK || status >= HttpURLConnection.HTTP_MULT_CHOICE) {
                throw new IOException("the proxy " + proxy + " answers " + status);
            }
        }
    }

    private static void upgrade(Socket socket, PeerAddress learner, String target, List<String> protocols,
            @Nullable String authorization) throws IOException {
        byte[] nonce = new byte[KEY_BYTES];
        ThreadLocalRandom.current().nextBytes(nonce);
        String key = Base64.getEncoder().encodeToString(nonce);
        Head head = ask(socket, "GET " + target + " HTTP/1.1\r\nHost: " + learner
                + "\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: "
                + key + "\r\nSec-WebSocket-Protocol: " + String.join(", ", protocols) + "\r\n"
                + (authorization == null ? "" : "Authorization: " + authorization + "\r\n"));
        if (head.status != SWITCHING_PROTOCOLS) {
            String body = body(socket.getInputStream(), head);
            throw new LearnerException(head.status,
                    learner + " answers " + head.status + (body.isBlank() ? "" : ": " + body),
                    ProblemDetails.parse(body.getBytes(StandardCharsets.UTF_8)).type());
        }
        if (!WebSocketFrame.acceptOf(key).equals(head.headers.get("sec-websocket-accept"))
                || !"websocket".equalsIgnoreCase(head.headers.get("upgrade"))
                || !head.headers.getOrDefault("connection", "").matches("(?i)(.*,)?\\s*upgrade\\s*(,.*)?")
                || !head.headers.getOrDefault("sec-websocket-extensions", "").isEmpty()
                || !protocols.contains(head.headers.getOrDefault("sec-websocket-protocol", ""))) {
            throw new ProtocolException("it opens no WebSocket with one of the subprotocols " + protocols);
        }
    }

    private static Head ask(Socket socket, String request) throws IOException {
        socket.getOutputStream().write((request + "\r\n").getBytes(StandardCharsets.UTF_8));
        for (int i = 0; i <= INTERIM_ANSWERS_MAX; i++) {
            Head head = head(socket.getInputStream());
            // Interim answers, such as a proxy's 103, may come first (RFC 9110, 15.2).
            if (head.status >= HttpURLConnection.HTTP_OK || head.status == SWITCHING_PROTOCOLS) {
                return head;
            }
        }
        throw new ProtocolException("it gives more than " + INTERIM_ANSWERS_MAX + " interim answers");
    }

    private static Head head(InputStream in) throws IOException {
        String status = line(in);
        if (!status.matches("HTTP/1\\.\\d \\d{3}( .*)?")) {
            throw new ProtocolException("its response is not HTTP");
        }
        Map<String, String> headers = new HashMap<>();
        String name = "";
        for (int i = 0; i < HEADERS_MAX; i++) {
            String line = line(in);
            if (line.isEmpty()) {
                return new Head(Integer.parseInt(status.split(" ", 3)[1]), headers);
            }
            int colon = line.indexOf(':');
            if (Character.isWhitespace(line.charAt(0))) {
                // The line continues the header before it (RFC 9112, 5.2).
                headers.merge(name, line.strip(), (begun, rest) -> (begun + " " + rest).strip());
            } else if (colon > 0) {
                name = line.substring(0, colon).toLowerCase(Locale.ROOT);
                headers.merge(name, line.substring(colon + 1).strip(), (earlier, later) -> earlier + "," + later);
            } else {
                throw new ProtocolException("a header of its response has no name");
            }
        }
        throw new ProtocolException("its response has more than " + HEADERS_MAX + " headers");
    }

    /** Reads byte by byte, because the first frames may follow at once and must stay in the socket. */
    private static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0 || line.length() == TEXT_BYTES_MAX) {
                throw new EOFException("a line of its response does not end");
            }
            line.append((char) next);
        }
        return line.toString().stripTrailing();
    }

    /** Returns the beginning of a refusal's body, as far as that can be read. */
    private static String body(InputStream in, Head head) {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        try {
            if ("chunked".equalsIgnoreCase(head.headers.get("transfer-encoding"))) {
                int bytes;
                do {
                    bytes = Math.min(Integer.parseInt(line(in).split("[ \\t;]", 2)[0], 16),
                            TEXT_BYTES_MAX - body.size());
                    body.write(in.readNBytes(bytes));
                } while (bytes > 0 && line(in).isEmpty());
            } else {
                String length = head.headers.get("content-length");
                body.write(in.readNBytes(
                        length == null ? TEXT_BYTES_MAX : Math.min(Integer.parseInt(length), TEXT_BYTES_MAX)));
            }
        } catch (IOException | IllegalArgumentException ignored) {
            // The status alone decides what the reader does.
        }
        return body.toString(StandardCharsets.UTF_8);
    }
}
