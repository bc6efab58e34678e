package io.synod.internal.read.learner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.synod.cluster.http.JsonObject;
import io.synod.cluster.http.ServiceCalls;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.ProtocolLimits;
import io.synod.read.LogEnd;
import io.synod.response.ProblemType;
import io.synod.udp.address.PeerAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks what the library makes of a learner's JSON. */
class HttpLearnerTests {

    private static final LogId LOG = new LogId(0xab);

    private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private final CompletableFuture<byte[]> request = new CompletableFuture<>();

    HttpLearnerTests() throws IOException {}

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private HttpLearner answering(int status, String json) {
        byte[] body = json.getBytes(StandardCharsets.UTF_8);
        server.createContext("/", exchange -> {
            request.complete(exchange.getRequestBody().readAllBytes());
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        return new HttpLearner(ServiceCalls.plain(), new PeerAddress("127.0.0.1", server.getAddress().getPort()));
    }

    @Test
    void onlyThePagesOwnMembersCount() throws IOException {
        HttpLearner learner = answering(200, """
                {"values": [{"logId": "00000000000000cd", "firstInstance": 1, "lastInstance": 2, "later": [1.5, 1e400,
                  99999999999999999999, null]}], "logId": "00000000000000ab", "firstInstance": 7, "lastInstance": 9}
                """);
        assertThat(learner.end()).isEqualTo(new LogEnd(LOG, 9));
        assertThat(learner.firstInstance()).isEqualTo(7);
    }

    @Test
    void aPageMayHoldTheLargestValue() throws IOException {
        String value = Base64.getEncoder().encodeToString(new byte[ProtocolLimits.VALUE_BYTES_MAX]);
        assertThat(answering(200, "{\"values\":[{\"value\":\"" + value + "\"}],\"firstInstance\":7}").firstInstance())
                .isEqualTo(7);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "<html>", "[]", "{\"logId\":\"00000000000000ab\",\"lastInstance\":9",
            "{\"logId\":\"00000000000000ab\",\"lastInstance\":9}{}", "{\"logId\":\"00000000000000ab\",\"values\":[",
            "{\"logId\":\"00000000000000ab\",\"lastInstance\":\"9\"}", "{\"logId\":\"unknown\",\"lastInstance\":9}"})
    void anAnswerThatIsNoWholePageIsAFailedCall(String json) {
        assertThatIOException().isThrownBy(answering(200, json)::end).withMessageStartingWith("its response ");
    }

    @Test
    void aRefusalHasItsTypeAndItsWholeDetail() throws IOException {
        HttpLearner learner = answering(409, """
                {"type": "urn:synod:problem:no-store", "detail": "\\"k\\u00f6ln\\" stays"}""");
        String stream = "a\"b\\k\u00f6ln";

        assertThatThrownBy(() -> learner.erase(stream, LOG, new LogPosition(3, 0)))
                .hasMessageEndingWith("\"k\u00f6ln\" stays")
                .isInstanceOfSatisfying(LearnerException.class,
                        refusal -> assertThat(refusal.is(ProblemType.NO_STORE)).isTrue());
        assertThat(JsonObject.parse(request.join()).get("stream", String.class)).isEqualTo(stream);
    }

    @Test
    void aRefusalByAProxyHasOnlyItsStatus() {
        HttpLearner learner = answering(502, "<html>Bad Gateway</html>");
        assertThatThrownBy(() -> learner.erasure(3)).isInstanceOf(LearnerException.class)
                .hasMessageEndingWith("it answers 502");
    }
}
