package io.synod.cluster.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.synod.cluster.property.ConfigurationException;
import io.synod.udp.address.PeerAddress;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls to a service that answers with what it was asked. */
class ServiceCallsTests {

    private static final Duration WAIT = Duration.ofSeconds(10);

    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    Path directory;

    @SuppressWarnings("NullAway.Init") // set before each test
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            String asked = exchange.getRequestMethod() + " " + exchange.getRequestURI() + " "
                    + exchange.getRequestHeaders().getFirst("Authorization") + " "
                    + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            byte[] answer = asked.strip().getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(asked.contains("/refused") ? 409 : 200, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private PeerAddress address() {
        return new PeerAddress("127.0.0.1", server.getAddress().getPort());
    }

    private static String text(ServiceCalls.Response answer) {
        return answer.status() + " " + new String(answer.body(), StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHostWithoutADotIsNamedInTheHandshakeOfTls(boolean forWebSocket) throws Exception {
        ServiceCalls calls = new ServiceCalls(null, SSLContext.getDefault());
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            PeerAddress named = new PeerAddress("localhost", port.getLocalPort());
            FutureTask<Object> call = new FutureTask<>(() -> forWebSocket
                    ? calls.secure(new Socket(port.getInetAddress(), port.getLocalPort()), named)
                    : calls.call(named, "/", null, WAIT));
            Thread.ofPlatform().daemon().start(call);
            try (Socket accepted = port.accept()) {
                DataInputStream in = new DataInputStream(accepted.getInputStream());
                // The type and the version of the record come before its length.
                in.skipNBytes(3);
                byte[] hello = in.readNBytes(in.readUnsignedShort());

                assertThat(new String(hello, StandardCharsets.ISO_8859_1)).contains("localhost");
            }
        }
    }

    @Test
    void theTokenIsReadForEachCall() throws IOException {
        Path file = Files.writeString(directory.resolve("token"), "first\n");
        ServiceCalls calls = ServiceCalls.of(file, null);
        assertThat(text(calls.call(address(), "/a", null, WAIT))).isEqualTo("200 GET /a Bearer first");
        Files.writeString(file, "second\n");
        assertThat(text(calls.call(address(), "/a", null, WAIT))).isEqualTo("200 GET /a Bearer second");
        Files.delete(file);
        assertThatThrownBy(() -> calls.call(address(), "/a", null, WAIT)).isInstanceOf(IOException.class);
    }

    @Test
    void jsonIsPostedAndARefusalHasItsText() throws IOException {
        assertThat(text(ServiceCalls.plain().call(address(), "/refused", "{\"n\":1}", WAIT)))
                .isEqualTo("409 POST /refused null {\"n\":1}");
    }

    @Test
    void aFileThatCannotBeUsedIsNamedBeforeAnyCall() throws IOException {
        Path words = Files.writeString(directory.resolve("words"), "two words\n");
        assertThatThrownBy(() -> ServiceCalls.of(words, null)).isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(words + ": it cannot be read: it holds no token").hasMessageNotContaining("two");
        assertThatThrownBy(() -> ServiceCalls.of(null, words)).isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(words + ": it holds no certificates as PEM");
    }

    @Test
    void nobodyThereIsAnException() {
        PeerAddress address = address();
        stop();
        assertThatThrownBy(() -> ServiceCalls.plain().call(address, "/a", null, WAIT)).isInstanceOf(IOException.class);
    }

    /** Otherwise each call would make a handshake and leave its connection idle. */
    @Test
    void callsOverTlsShareTheirSocketFactory() throws Exception {
        ServiceCalls calls = new ServiceCalls(null, SSLContext.getDefault());
        HttpsURLConnection first = (HttpsURLConnection) calls.open(URI.create("https://127.0.0.1:1/"));
        HttpsURLConnection second = (HttpsURLConnection) calls.open(URI.create("https://127.0.0.1:1/"));

        assertThat(first.getSSLSocketFactory()).isSameAs(second.getSSLSocketFactory());
    }
}
