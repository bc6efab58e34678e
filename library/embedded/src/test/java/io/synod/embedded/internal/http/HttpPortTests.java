package io.synod.embedded.internal.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.Append;
import io.synod.Codec;
import io.synod.Erasure;
import io.synod.Log;
import io.synod.LogReader;
import io.synod.Position;
import io.synod.Synod;
import io.synod.SynodException;
import io.synod.cluster.http.HttpStreamCalls;
import io.synod.cluster.http.ServiceCalls;
import io.synod.cluster.key.HttpRole;
import io.synod.cluster.key.HttpToken;
import io.synod.embedded.Members;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.EnvelopePage;
import io.synod.udp.address.PeerAddress;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One member with tokens, called as programs call it. */
@Timeout(60)
class HttpPortTests {

    private static final String OPERATOR = "o".repeat(HttpToken.CHARS_MIN);
    private static final String READER = "r".repeat(HttpToken.CHARS_MIN);
    private static final String AS_OPERATOR = "Authorization: Bearer " + OPERATOR + "\r\n";
    private static final String HANDSHAKE = "GET /ws/values?from=latest HTTP/1.1\r\n" + AS_OPERATOR
            + "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n"
            + "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n";

    @TempDir
    private static Path directory;
    private static Members members;
    private static long instance;

    @BeforeAll
    static void start() throws IOException {
        Path tokens = Files.write(directory.resolve("tokens"),
                List.of(new HttpToken("ops", HttpRole.OPERATOR, HttpToken.hashOf(OPERATOR)).entry(),
                        new HttpToken("app", HttpRole.READER, HttpToken.hashOf(READER)).entry()));
        members = new Members(directory, 1);
        instance = members.start(0, node -> node.tokensFile(tokens)).log(Codec.TEXT).append("hello").join().instance();
    }

    @AfterAll
    static void stop() {
        members.close();
    }

    private static String raw(String request) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), members.httpPort(0))) {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
            socket.shutdownOutput();
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }

    private static HttpResponse<String> call(String token, String path, @Nullable String body) throws Exception {
        return members.call(0, path, body, "Authorization", "Bearer " + token);
    }

    @Test
    void eachCallTakesTheRoleThatItTakesAtAService() throws Exception {
        assertThat(members.call(0, "/actuator/health/readiness", null).body()).isEqualTo("{\"status\":\"UP\"}");
        for (String path : List.of("/actuator/paxos", "/api/values", "/peer/state", "/peer/log?from=1")) {
            assertThat(members.call(0, path, null).statusCode()).as(path).isEqualTo(401);
            assertThat(call(READER, path, null).statusCode()).as(path).isEqualTo(200);
        }
        assertThat(call("x" + READER, "/api/values", null).body()).contains("wrong-token");
        assertThat(call(READER, "/actuator/backup", "{}").body()).contains("role-too-small");
        assertThat(members.call(0, "/actuator/health/../paxos", null).statusCode()).isEqualTo(400);
        assertThat(
                members.call(0, "/api/values", null, "Authorization", "Bearer " + READER, "Origin", "http://a.example")
                        .statusCode())
                .isEqualTo(403);
    }

    @Test
    void aClientGetsThePlacesOfItsOwnLogAndNoBytesOfValues() throws Exception {
        PeerAddress address = new PeerAddress("127.0.0.1", members.httpPort(0));
        ServiceCalls calls = new ServiceCalls(Files.writeString(directory.resolve("reader"), READER), null);
        LogId log = new LogId(
                ByteBuffer.wrap(calls.call(address, "/peer/state", null, Duration.ofSeconds(10)).body()).getLong());
        HttpStreamCalls learner = new HttpStreamCalls(calls, address);

        EnvelopePage page = learner.envelopes(log, instance);

        assertThat(page.instances().getFirst().places()).extracting(EnvelopePage.Place::number).containsExactly(1L);
        assertThat(new String(page.toBytes(), StandardCharsets.ISO_8859_1)).doesNotContain("hello");
        assertThat(learner.envelopes(log, instance + 1_000_000).instances()).isEmpty();
        assertThatThrownBy(() -> learner.envelopes(new LogId(log.value() + 1), instance))
                .hasMessageContaining("another log");
        assertThatThrownBy(() -> learner.envelopes(log, 0)).hasMessageContaining("from is 0");
    }

    @Test
    void aDistantLibraryErasesOnlyWithAnOperatorsToken() throws Exception {
        String stream = "user \"\u00e4\\";
        Path token = Files.writeString(directory.resolve("token"), READER);
        try (Members own = new Members(directory.resolve("erasing"), 1)) {
            Position at = own.start(0, node -> node.tokensFile(directory.resolve("tokens"))).log(Codec.TEXT)
                    .append(Append.of("secret").to(stream)).join();
            try (Synod distant = Synod
                    .connect(Map.of("paxos.cluster.replicas", own.addresses(), "synod.token-file", token.toString()))) {
                Log<String> log = distant.log(Codec.TEXT);
                assertThatThrownBy(() -> log.erase(stream)).isExactlyInstanceOf(SynodException.class)
                        .hasMessageContaining("an operator's token");
                assertThat(log.stream(stream).read().values()).containsExactly("secret");

                Files.writeString(token, OPERATOR);
                Erasure erasure = log.erase(stream);

                assertThat(erasure.refresh().instance()).isGreaterThan(at.instance());
                assertThat(log.stream(stream).read().entries()).isEmpty();
                try (LogReader<String> reader = log.withErased().follow(at)) {
                    assertThat(Objects.requireNonNull(reader.poll(Duration.ofSeconds(30))).isErased()).isTrue();
                }
            }
        }
    }

    @Test
    void whatIsWrongIsAnsweredByAProblem() throws Exception {
        assertThat(call(READER, "/api/values?form=1", null).body()).contains("there is no parameter 'form'");
        assertThat(call(OPERATOR, "/actuator/trim", "{").body()).contains("cannot be read as JSON");
        assertThat(call(OPERATOR, "/actuator/members", "{\"level\":\"x\"}").body()).contains("whole number");
        assertThat(call(OPERATOR, "/actuator/trim", " ".repeat(1 << 20)).body()).contains("at most 65536 bytes");
        assertThat(raw("hello\r\n\r\n")).startsWith("HTTP/1.1 400 ");
        assertThat(raw("GET /a%zz HTTP/1.1\r\n\r\n")).contains("RFC 3986");
        assertThat(raw("GET / HTTP/1.1\r\n" + "a: b\r\n".repeat(10_000) + "\r\n")).contains("at most 16384 bytes");
    }

    @Test
    void aCallerOfVersion10GetsNoChunksAndNoInterimAnswer() throws Exception {
        assertThat(raw("GET /api/values?from=earliest HTTP/1.0\r\n" + AS_OPERATOR + "\r\n")).doesNotContain("chunked")
                .contains("\r\n\r\n{", "hello").endsWith("}");
        String put = "PUT /api/checkpoints/" + instance + "?name=old HTTP/1.0\r\n" + AS_OPERATOR;
        assertThat(raw(put + "Expect: 100-continue\r\nContent-Length: 1\r\n\r\na")).startsWith("HTTP/1.1 201 ");
        assertThat(raw(put + "Transfer-Encoding: chunked\r\n\r\n0\r\n\r\n")).startsWith("HTTP/1.1 400 ");
        assertThat(raw(HANDSHAKE.replace("HTTP/1.1", "HTTP/1.0"))).startsWith("HTTP/1.1 400 ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '!', textBlock = """
            GET http://localhost:1/actuator/health?a HTTP/1.1 ! 200
            |GET /actuator/health HTTP/1.1 ! 200
            GET /actuator/health HTTP/1.2 ! 200
            GET /actuator/health HTTP/2.0 ! 505
            GET /actuator/health HTTP/1.1|Host: a|Host: b ! 400
            GET /actuator/health HTTP/1.1|Content-Length: x ! 400
            GET /actuator/health?LONG HTTP/1.1 ! 414
            """)
    void aHeadIsJudgedAsRfc9112Says(String head, int status) throws Exception {
        assertThat(raw(head.replace("|", "\r\n").replace("LONG", "a".repeat(20_000)) + "\r\n\r\n"))
                .startsWith("HTTP/1.1 " + status + " ");
    }

    /** The mask of each frame is 0. */
    @ParameterizedTest
    @CsvSource({"88820000000003e8,1000", "888000000000,1000", "818000000000,1003", "8900,1002", "c98000000000,1002",
            "098000000000,1002", "8b8000000000,1002", "808000000000,1002", "88810000000003,1002",
            "88820000000003ed,1002", "88830000000003e8ff,1007"})
    void aWebSocketEndsWithTheCloseFrameOfRfc6455(String frame, int code) throws Exception {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), members.httpPort(0))) {
            socket.getOutputStream().write(HANDSHAKE.getBytes(StandardCharsets.US_ASCII));
            DataInputStream in = new DataInputStream(socket.getInputStream());
            assertThat(RequestHead.line(in, 100)).startsWith("HTTP/1.1 101 ");
            while (!RequestHead.line(in, 1_000).isEmpty()) {
                // The headers do not matter here.
            }
            socket.getOutputStream().write(HexFormat.of().parseHex(frame));
            while (in.readUnsignedByte() != 0x88) {
                in.skipNBytes(in.readUnsignedByte());
            }
            in.skipNBytes(1);
            assertThat(in.readUnsignedShort()).isEqualTo(code);
        }
    }

    @Test
    void aCheckpointComesInChunksAndOneThatBreaksOffIsNotKept() throws Exception {
        String put = "PUT /api/checkpoints/" + instance + "?name=%s HTTP/1.1\r\n" + AS_OPERATOR;
        assertThat(raw(put.formatted("whole") + "Expect: 100-continue\r\nTransfer-Encoding: chunked\r\n\r\n"
                + "3\r\nabc\r\n2\r\nde\r\n0\r\n\r\n")).startsWith("HTTP/1.1 100 ").contains("HTTP/1.1 201 ");
        assertThat(call(READER, "/api/checkpoints/latest?name=whole", null).body()).isEqualTo("abcde");
        for (String cut : List.of("Content-Length: 9\r\n\r\nabc", "Transfer-Encoding: chunked\r\n\r\n3\r\nabc\r\n",
                "Content-Length: 3\r\nContent-Length: 4\r\n\r\nabcd")) {
            assertThat(raw(put.formatted("cut") + cut)).doesNotContain("HTTP/1.1 20");
        }
        assertThat(call(READER, "/api/checkpoints/latest?name=cut", null).statusCode()).isEqualTo(404);
    }

    @Test
    void aWebSocketGetsTheLogAsTextAndIsClosedWhenItSpeaks() throws Exception {
        BlockingQueue<String> events = new LinkedBlockingQueue<>();
        try (HttpClient client = HttpClient.newHttpClient()) {
            WebSocket socket = client.newWebSocketBuilder().header("Authorization", "Bearer " + READER)
                    .buildAsync(URI.create("ws://127.0.0.1:" + members.httpPort(0) + "/ws/values?from=earliest"),
                            new WebSocket.Listener() {
                                @Override
                                public @Nullable CompletionStage<?> onText(WebSocket ws, CharSequence text,
                                        boolean last) {
                                    events.add(text.toString());
                                    ws.request(1);
                                    return null;
                                }

                                @Override
                                public @Nullable CompletionStage<?> onClose(WebSocket ws, int code, String reason) {
                                    events.add(code + " " + reason);
                                    return null;
                                }
                            })
                    .join();
            assertThat(events.take()).contains("\"value\":\"hello\"");
            socket.sendText("anything", true).join();
            assertThat(events.take()).isEqualTo("1003 nothing is to be sent here");
            socket.abort();
        }
    }

    @Test
    void garbledRequestsAreReadOrRefusedAndNothingElse() {
        byte[] sound = String.join("\r\n", "PUT /api/checkpoints/7?name=a%20b&x HTTP/1.1", "Host: h",
                "Transfer-Encoding: chunked", "", "3;e", "abc", "0", "", "").getBytes(StandardCharsets.US_ASCII);
        Random random = new Random(1);
        int read = 0;
        for (int i = 0; i < 20_000; i++) {
            byte[] garbled = sound.clone();
            for (int changes = random.nextInt(3); changes >= 0; changes--) {
                garbled[random.nextInt(garbled.length)] =
                        random.nextBoolean() ? (byte) random.nextInt() : sound[random.nextInt(sound.length)];
            }
            InputStream in = new ByteArrayInputStream(garbled);
            try {
                assertThat(new RequestBody(RequestHead.read(in), in).readAllBytes().length).isLessThan(sound.length);
                read++;
            } catch (IOException | ProblemException e) {
                assertThat(e).message().isNotBlank();
            }
        }
        assertThat(read).isBetween(1_000, 19_000);
    }
}
