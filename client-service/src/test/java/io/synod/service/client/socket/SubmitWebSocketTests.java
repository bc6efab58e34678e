package io.synod.service.client.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.client.output.RefusalReason;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.service.client.MemoryCluster;
import io.synod.submission.Submissions;
import io.synod.submission.outcome.ValueOutcome;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.test.annotation.DirtiesContext;

/** The WebSocket that submits, over real connections, to a service whose outcomes the test gives. */
@SpringBootTest(
        webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {"paxos.transport.port=0", "paxos.limits.value-bytes-max=64KB"})
@DirtiesContext
@Timeout(60)
class SubmitWebSocketTests {

    private static final int WINDOW = 16_384;

    /** What came by one call. */
    record Submitted(List<Bytes> values, @Nullable List<Bytes> keys, Submissions.Outcomes outcomes) {
        void decide(long instance) {
            outcomes.accept(0, values.size(), new ValueOutcome.Decided(new LogId(1), instance, 0));
        }
    }

    @TestConfiguration
    static class Outcomes {
        @Bean
        BlockingQueue<Submitted> submitted() {
            return new LinkedBlockingQueue<>();
        }

        @Bean
        @Primary
        Submitters testSubmitters(BlockingQueue<Submitted> submitted, Submissions submissions) {
            return new Submitters(submissions,
                    (values, keys, outcomes) -> submitted.add(new Submitted(values, keys, outcomes)), 65_536, 32 << 20);
        }
    }

    /** Puts all that the service says into a queue, binary frames in hexadecimal. */
    private static final class Received implements WebSocket.Listener {
        private final BlockingQueue<String> queue = new LinkedBlockingQueue<>();
        private final StringBuilder text = new StringBuilder();

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean last) {
            text.append(data);
            return end(socket, last);
        }

        @Override
        public @Nullable CompletionStage<?> onBinary(WebSocket socket, ByteBuffer data, boolean last) {
            byte[] bytes = new byte[data.remaining()];
            data.get(bytes);
            text.append(HexFormat.of().formatHex(bytes));
            return end(socket, last);
        }

        private @Nullable CompletionStage<?> end(WebSocket socket, boolean last) {
            if (last) {
                queue.add(text.toString());
                text.setLength(0);
            }
            socket.request(1);
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
            queue.add(code + " " + reason);
            return null;
        }

        String next() throws InterruptedException {
            return String.valueOf(queue.poll(20, TimeUnit.SECONDS));
        }
    }

    @Autowired
    private BlockingQueue<Submitted> submitted;

    @Autowired
    private Submitters submitters;

    @LocalServerPort
    private int port;

    private final HttpClient http = HttpClient.newHttpClient();
    private final Received received = new Received();

    @BeforeEach
    void forget() {
        submitted.clear();
    }

    private WebSocket open(String query) {
        return http.newWebSocketBuilder()
                .buildAsync(URI.create("ws://127.0.0.1:" + port + "/ws/submit" + query), received).join();
    }

    private Submitted next() throws InterruptedException {
        Submitted next = submitted.poll(20, TimeUnit.SECONDS);
        assertThat(next).isNotNull();
        return next;
    }

    private static List<Bytes> bytes(String... texts) {
        return Arrays.stream(texts).map(Bytes::ofUtf8).toList();
    }

    private static ByteBuffer frame(long number, int count, int length) {
        ByteBuffer frame = ByteBuffer.allocate(9 + count * (4 + length)).put((byte) 1).putLong(number);
        for (int i = 0; i < count; i++) {
            frame.putInt(length).put("x".repeat(length).getBytes(StandardCharsets.UTF_8));
        }
        return frame.flip();
    }

    @Test
    void valuesAsJsonGetTheirOutcomesAsJson() throws Exception {
        WebSocket socket = open("");
        socket.sendText("{\"number\":7,\"values\":[\"a\",\"\",\"\u00fc\"]}", true).join();
        Submitted values = next();
        assertThat(values.values()).isEqualTo(bytes("a", "", "\u00fc"));
        assertThat(values.keys()).isNull();
        values.outcomes().accept(0, 2, new ValueOutcome.Decided(new LogId(1), 42, 5));
        assertThat(received.next()).isEqualTo("{\"outcomes\":[{\"number\":7,\"count\":2,\"instance\":42,\"index\":5"
                + ",\"logId\":\"0000000000000001\"}]}");
        values.outcomes().accept(2, 1, new ValueOutcome.Refused(RefusalReason.NO_LEADER));
        assertThat(received.next())
                .isEqualTo("{\"outcomes\":[{\"number\":9,\"count\":1,\"problem\":\"not-submitted\"}]}");
        socket.sendText("{\"encoding\":\"base64\",\"number\":10,\"values\":[\"/w==\"]}", true).join();
        assertThat(next().values()).containsExactly(Bytes.wrap(new byte[] {-1}));
        socket.abort();
    }

    @Test
    void outcomesOfTwoLogsAreNotJoined() {
        OutcomeRun first = OutcomeRun.of(1, 1, new ValueOutcome.Decided(new LogId(1), 42, 0));
        assertThat(first.join(OutcomeRun.of(2, 1, new ValueOutcome.Decided(new LogId(1), 42, 1)))).isNotNull();
        assertThat(first.join(OutcomeRun.of(2, 1, new ValueOutcome.Decided(new LogId(2), 42, 1)))).isNull();
    }

    @Test
    void binaryValuesGetBinaryOutcomes() throws Exception {
        WebSocket socket = open("");
        socket.sendBinary(ByteBuffer.wrap(HexFormat.of().parseHex("010000000000000007000000026162" + "00000000")), true)
                .join();
        Submitted values = next();
        assertThat(values.values()).isEqualTo(bytes("ab", ""));
        values.outcomes().accept(0, 2, new ValueOutcome.Decided(new LogId(1), 42, 5));
        assertThat(received.next()).isEqualTo("02" + "00" + "0000000000000007" + "00000002" + "000000000000002a"
                + "00000005");
        socket.abort();
    }

    @Test
    void aFrameThatIsLongerThanTheBuffersComesWhole() throws Exception {
        WebSocket socket = open("");
        socket.sendBinary(frame(1, 3, 20_000), true).join();
        assertThat(next().values()).extracting(Bytes::length).containsExactly(20_000, 20_000, 20_000);
        socket.sendText("{\"number\":4,\"values\":[\"" + "y".repeat(50_000) + "\"]}", true).join();
        assertThat(next().values()).containsExactly(Bytes.ofUtf8("y".repeat(50_000)));
        socket.abort();
    }

    /**
     * The server inflates a message into a buffer of 8 KB. Tomcat before 11.0.25 can lose the bytes that the last
     * repetition of a message puts beyond the end of that buffer (its bug 70126).
     */
    @Test
    void aCompressedFrameThatEndsJustBeyondABufferComesWhole() throws Exception {
        try (CompressingWebSocket socket = new CompressingWebSocket(port, "/ws/submit")) {
            for (int length = 8_100; length <= 8_500; length++) {
                socket.sendBinary(frame(length, 1, length).array());
                assertThat(submitted.poll(20, TimeUnit.SECONDS)).as("the value of %d bytes", length).isNotNull()
                        .extracting(Submitted::values).isEqualTo(bytes("x".repeat(length)));
            }
        }
    }

    @Test
    void withKeysEachValueHasOneOfItsNumber() throws Exception {
        WebSocket socket = open("?keys=feed");
        socket.sendText("{\"number\":7,\"values\":[\"a\",\"b\"]}", true).join();
        assertThat(next().keys()).isEqualTo(bytes("feed:7", "feed:8"));
        socket.abort();
    }

    @Test
    void aValueThatIsTooLargeIsRefusedAlone() throws Exception {
        WebSocket socket = open("");
        socket.sendText("{\"number\":1,\"values\":[\"a\",\"" + "x".repeat(65_537) + "\",\"b\"]}", true).join();
        Submitted all = next();
        assertThat(all.values()).isEqualTo(bytes("a", "x".repeat(65_537), "b"));
        all.outcomes().accept(1, 1, new ValueOutcome.Refused(RefusalReason.TOO_LARGE));
        assertThat(received.next()).isEqualTo("{\"outcomes\":[{\"number\":2,\"count\":1,\"problem\":\"too-large\","
                + "\"detail\":\"The write is larger than paxos.limits.value-bytes-max allows. All its values, stream"
                + " names and headers count.\"}]}");
        socket.abort();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "{\"number\":1,\"values\":[\"a\"|1007|the frame cannot be read as JSON: it is cut off",
            "{\"number\":NaN}|1007|it has a syntax error or invalid UTF-8 near line 1, column 1",
            "{\"number\":99999999999999999999}|1007|a number is out of range",
            "{\"number\":1,\"values\":[1]}|1007|value 0 of the frame is no string",
            "{\"number\":-1,\"values\":[]}|1007|the number must be 0 or more",
            "{\"value\":\"a\"}|1007|is not understood",
            "{\"number\":1,\"values\":[\"\\ud800\"]}|1007|value 0 of the frame is no Unicode text",
            "[]|1007|a frame is {\"number\""})
    void aFrameThatIsNotUnderstoodClosesAndSaysWhyOnceEarlierValuesHaveTheirOutcome(
            String frame, int code, String reason) throws Exception {
        WebSocket socket = open("");
        socket.sendText("{\"number\":1,\"values\":[\"a\"]}", true).join();
        Submitted first = next();
        socket.sendText(frame, true).join();
        assertThat(submitted.poll(50, TimeUnit.MILLISECONDS)).isNull();
        first.decide(42);
        assertThat(received.next()).contains("\"instance\":42");
        assertThat(received.next()).startsWith(code + " ").contains(reason);
    }

    @Test
    void aBinaryFrameThatIsCutOffOrTooLongClosesToo() throws Exception {
        open("").sendBinary(ByteBuffer.wrap(HexFormat.of().parseHex("0100000000000000070000000361")), true).join();
        assertThat(received.next()).startsWith("1007 value 0 of the frame is cut off");
        var _ = open("").sendBinary(frame(1, 4, 60_000), true);
        assertThat(received.next()).startsWith("1009 a frame has at most 196608 bytes");
    }

    @Test
    void aFrameHasOnlySoManyValues() throws Exception {
        int most = ValueBatch.VALUES_MAX;
        assertThat(BinarySubmitFormat.read(Bytes.wrap(frame(1, most, 0).array())).values()).hasSize(most);
        assertThatThrownBy(() -> BinarySubmitFormat.read(Bytes.wrap(frame(1, most + 1, 0).array())))
                .isInstanceOf(BadFrameException.class).hasMessageContaining("at most 65536 values");
        String json = "{\"number\":1,\"values\":[" + "\"\",".repeat(most) + "\"\"]}";
        assertThatThrownBy(() -> JsonSubmitFormat.read(json))
                .isInstanceOf(BadFrameException.class).hasMessageContaining("at most 65536 values");
    }

    @Test
    void whatAFrameTakesIsGivenBackHoweverItEnds() throws Exception {
        WebSocket fine = open("");
        fine.sendBinary(frame(1, 3, 60_000), true).join();
        next();
        // The rest of a frame that is too long comes while the connection is closed already.
        for (int i = 0; i < 3; i++) {
            WebSocket socket = open("");
            var _ = socket.sendBinary(frame(1, 20, 60_000), true);
            assertThat(received.next()).startsWith("1009 ");
            socket.abort();
        }
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        while (submitters.count() > 1 || submitters.frames().taken() > 0) {
            assertThat(System.nanoTime()).as("%s bytes are held", submitters.frames().taken()).isLessThan(deadline);
            TimeUnit.MILLISECONDS.sleep(5);
        }
        fine.abort();
    }

    @Test
    void valuesThatAreSubmittedTogetherFitIntoTheQueue() {
        Submitters few =
                new Submitters(new MemoryCluster().submissions(),
                        (_, _, _) -> {}, 5, 100);
        List<Bytes> values = bytes("a", "b", "c", "d", "e", "x".repeat(60), "f");
        assertThat(few.endOfSlice(values, 0, false)).isEqualTo(2);
        assertThat(few.endOfSlice(values, 4, false)).isEqualTo(5);
        assertThat(few.endOfSlice(values, 5, false)).isEqualTo(6);
        assertThat(few.endOfSlice(values, 6, true)).isEqualTo(7);
    }

    @Test
    void aClientIsHeldBackWhileTooManyValuesHaveNoOutcome() throws Exception {
        WebSocket socket = open("");
        for (int i = 0; i < 2 * WINDOW; i += 512) {
            socket.sendBinary(frame(i, 512, 1), true).join();
        }
        List<Submitted> first = new ArrayList<>();
        while (first.size() < WINDOW / 512) {
            first.add(next());
        }
        assertThat(submitted.poll(50, TimeUnit.MILLISECONDS)).isNull();
        first.forEach(values -> values.decide(42));
        for (int i = 0; i < WINDOW / 512; i++) {
            next().decide(43);
        }
        socket.abort();
    }

    @ParameterizedTest
    @CsvSource({"?from=1,,400", "?keys=,,400", "?keys=a&keys=b,,400", "'',https://elsewhere.example,403"})
    void whatIsWrongWithARequestIsAnsweredBeforeTheUpgrade(String query, @Nullable String origin, int status) {
        WebSocket.Builder builder = http.newWebSocketBuilder();
        if (origin != null) {
            builder.header("Origin", origin);
        }
        try {
            builder.buildAsync(URI.create("ws://127.0.0.1:" + port + "/ws/submit" + query), received).join();
            assertThat(status).as("refused").isZero();
        } catch (CompletionException e) {
            assertThat(e.getCause()).isInstanceOfSatisfying(WebSocketHandshakeException.class,
                    refused -> assertThat(refused.getResponse().statusCode()).isEqualTo(status));
        }
    }

    @Test
    void aConnectionServesMoreThanAHundredRequests() throws Exception {
        String request = "OPTIONS /api/values HTTP/1.1\r\nHost: 127.0.0.1\r\n";
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.getOutputStream().write(((request + "\r\n").repeat(150) + request + "Connection: close\r\n\r\n")
                    .getBytes(StandardCharsets.US_ASCII));
            String answers = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            assertThat(answers.split("HTTP/1.1 200", -1)).hasSize(152);
        }
    }
}
