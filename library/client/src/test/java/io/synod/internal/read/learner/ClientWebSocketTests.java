package io.synod.internal.read.learner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.cluster.http.ServiceCalls;
import io.synod.udp.address.PeerAddress;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The tests play the server, byte by byte. */
@Timeout(30)
class ClientWebSocketTests {

    private static final long LONG_NANOS = TimeUnit.SECONDS.toNanos(20);

    private final ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    private Socket server = new Socket();

    ClientWebSocketTests() throws IOException {}

    @AfterEach
    void close() throws IOException {
        server.close();
        port.close();
    }

    private static <T> FutureTask<T> start(Callable<T> code) {
        FutureTask<T> task = new FutureTask<>(code);
        Thread.ofPlatform().daemon().start(task);
        return task;
    }

    /** @param answer makes the server's answer from the client's key */
    private ClientWebSocket open(UnaryOperator<String> answer) throws Exception {
        FutureTask<ClientWebSocket> opening = start(() -> WebSocketHandshake.open(ServiceCalls.plain(),
                new PeerAddress("127.0.0.1", port.getLocalPort()), "/ws/values", List.of("p")));
        server = port.accept();
        String key = new BufferedReader(new InputStreamReader(server.getInputStream(), StandardCharsets.US_ASCII))
                .lines().takeWhile(line -> !line.isEmpty()).filter(line -> line.startsWith("Sec-WebSocket-Key: "))
                .toList().getFirst().split(" ", 2)[1];
        server.getOutputStream().write(answer.apply(key).getBytes(StandardCharsets.US_ASCII));
        return opening.get();
    }

    private static String upgrade(String key) {
        return "HTTP/1.1 101 \r\nUpgrade: WebSocket\r\nConnection: keep-alive,\r\n upgrade\r\n"
                + "Sec-WebSocket-Protocol: p\r\nsec-websocket-accept: " + WebSocketFrame.acceptOf(key) + "\r\n\r\n";
    }

    private void send(String hex) throws IOException {
        server.getOutputStream().write(HexFormat.of().parseHex(hex));
    }

    private static Object next(ClientWebSocket socket) throws InterruptedException {
        while (true) {
            ByteBuffer next;
            try {
                next = socket.receive(LONG_NANOS);
            } catch (LearnerException e) {
                return "code=" + e.code() + " " + e.reason();
            }
            var _ = socket.pollBytesReceived();
            if (next != null) {
                return next;
            }
        }
    }

    @Test
    void theKeyIsAcceptedAsInTheExampleOfTheStandard() {
        assertThat(WebSocketFrame.acceptOf("dGhlIHNhbXBsZSBub25jZQ==")).isEqualTo("s3pPLMBiTxaQ9kYGzzhZRbK+xOo=");
    }

    @Test
    void messagesComeWholeHoweverTheyAreCut() throws Exception {
        ClientWebSocket socket = open(ClientWebSocketTests::upgrade);
        Random random = new Random(1);
        List<byte[]> messages = Arrays.stream(new int[] {1, 125, 126, 0, 65_535, 65_536, 3 << 20, 7, 2_000})
                .mapToObj(byte[]::new).toList();
        ByteArrayOutputStream wire = new ByteArrayOutputStream();
        for (byte[] message : messages) {
            random.nextBytes(message);
            frame(wire, 0x82, message);
            int cut = random.nextInt(message.length + 1);
            frame(wire, 0x02, Arrays.copyOf(message, cut));
            frame(wire, 0x8A, new byte[3]);
            frame(wire, 0x80, Arrays.copyOfRange(message, cut, message.length));
        }
        FutureTask<Boolean> sending = start(() -> {
            byte[] bytes = wire.toByteArray();
            for (int from = 0, count; from < bytes.length; from += count) {
                count = Math.min(bytes.length - from, random.nextInt(1, from < 2_000 ? 4 : 50_000));
                server.getOutputStream().write(bytes, from, count);
            }
            return true;
        });
        for (byte[] message : messages) {
            assertThat(next(socket)).isEqualTo(ByteBuffer.wrap(message));
            assertThat(next(socket)).isEqualTo(ByteBuffer.wrap(message));
        }
        assertThat(sending.get()).isTrue();
    }

    private static void frame(ByteArrayOutputStream wire, int first, byte[] payload) throws IOException {
        DataOutputStream out = new DataOutputStream(wire);
        out.write(first);
        out.write(payload.length < 126 ? payload.length : payload.length < 65_536 ? 126 : 127);
        if (payload.length >= 65_536) {
            out.writeLong(payload.length);
        } else if (payload.length >= 126) {
            out.writeShort(payload.length);
        }
        out.write(payload);
    }

    @Test
    void aMessageThatArrivesSlowlyShowsLifeAndOutlastsAWait() throws Exception {
        ClientWebSocket socket = open(ClientWebSocketTests::upgrade);
        send("820201");
        while (!socket.pollPartReceived()) {
            assertThat(socket.receive(0)).isNull();
        }
        assertThat(socket.pollBytesReceived()).isTrue();
        assertThat(socket.receive(1_000_000)).isNull();
        assertThat(socket.pollBytesReceived()).isFalse();
        send("02");
        assertThat(next(socket)).isEqualTo(ByteBuffer.wrap(new byte[] {1, 2}));
    }

    @Test
    void aPingIsAnsweredAndACloseIsReported() throws Exception {
        ClientWebSocket socket = open(ClientWebSocketTests::upgrade);
        send("890107" + "8804113a6e6f");
        assertThat(next(socket)).isEqualTo("code=4410 no");
        byte[] pong = server.getInputStream().readNBytes(7);
        assertThat(pong).startsWith(0x8A, 0x81);
        assertThat(pong[2] ^ pong[6]).isEqualTo(7);
    }

    @ParameterizedTest
    @ValueSource(strings = {"8100", "8000", "c200", "8280", "0900", "897e", "827f7fffffffffffffff", "02008200"})
    void aFrameThatNoLearnerSendsEndsTheConnection(String hex) throws Exception {
        ClientWebSocket socket = open(ClientWebSocketTests::upgrade);
        send(hex);
        assertThat(next(socket)).asString().contains("code=1006", "ProtocolException");
        assertThat(closeCodeSent()).isEqualTo(1_002);
    }

    private int closeCodeSent() throws IOException {
        ByteBuffer frame = ByteBuffer.wrap(server.getInputStream().readNBytes(8));
        assertThat(frame.array()).startsWith(0x88, 0x82);
        return frame.getChar(2) ^ frame.getChar(6);
    }

    @Test
    void aReaderThatClosesSendsOneCloseFrame() throws Exception {
        ClientWebSocket socket = open(ClientWebSocketTests::upgrade);
        socket.close();
        socket.close();
        assertThat(closeCodeSent()).isEqualTo(1_000);
        assertThat(server.getInputStream().read()).isEqualTo(-1);
    }

    @Test
    void interimAnswersArePassedOver() throws Exception {
        ClientWebSocket socket = open(key -> "HTTP/1.1 103 Early Hints\r\nLink: </a>\r\n\r\n" + upgrade(key));
        send("820107");
        assertThat(next(socket)).isEqualTo(ByteBuffer.wrap(new byte[] {7}));
    }

    @ParameterizedTest
    @CsvSource({"Upgrade: WebSocket,Upgrade: h2c", "' upgrade',' close'",
            "Sec-WebSocket-Protocol,'Sec-WebSocket-Extensions: x\r\nSec-WebSocket-Protocol'"})
    void anUpgradeToSomethingElseIsRefused(String sound, String wrong) {
        assertThatThrownBy(() -> open(key -> upgrade(key).replace(sound, wrong)))
                .hasMessageContaining("opens no WebSocket");
    }

    @Test
    void anInterruptOrACloseEndsAWait() throws Exception {
        ClientWebSocket interrupted = open(ClientWebSocketTests::upgrade);
        FutureTask<Object> waiting = new FutureTask<>(() -> next(interrupted));
        Thread reader = Thread.ofPlatform().start(waiting);
        while (!Arrays.toString(reader.getStackTrace()).contains("ClientWebSocket.read(")) {
            assertThat(reader.join(Duration.ofMillis(1))).isFalse();
        }
        reader.interrupt();
        assertThatThrownBy(() -> waiting.get(5, TimeUnit.SECONDS)).hasCauseInstanceOf(InterruptedException.class);

        server.close();
        ClientWebSocket closed = open(ClientWebSocketTests::upgrade);
        FutureTask<Object> ended = start(() -> next(closed));
        closed.close();
        assertThat(ended.get(5, TimeUnit.SECONDS)).isEqualTo("code=1006 closed");
    }

    @Test
    void aRefusalInChunksIsKept() {
        assertThatThrownBy(() -> open(
                _ -> "HTTP/1.1 410 \r\nTransfer-Encoding: chunked\r\n\r\n3;e\r\nit \r\n7\r\nis gone\r\n0\r\n\r\n"))
                .hasMessageEndingWith("answers 410: it is gone");
    }

    @Test
    void anUpgradeForAnotherKeyIsRefused() {
        assertThatThrownBy(() -> open(_ -> upgrade("another"))).hasMessageContaining("opens no WebSocket");
    }
}
