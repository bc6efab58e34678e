package io.synod.service.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.submission.Submissions;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.test.annotation.DirtiesContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code POST /api/appends} and {@code /ws/submit} of one service, over real connections, to a replica in memory. */
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT, properties = "paxos.transport.port=0")
@DirtiesContext
@Timeout(60)
@Tag("slow")
class PostAndWebSocketTests {

    @TestConfiguration
    static class InMemory {
        @Bean
        MemoryCluster cluster() throws IOException {
            MemoryCluster cluster = new MemoryCluster();
            cluster.start();
            return cluster;
        }

        @Bean
        @Primary
        Submissions memorySubmissions(MemoryCluster cluster) {
            return cluster.submissions();
        }
    }

    @Autowired
    private MemoryCluster cluster;

    @LocalServerPort
    private int port;

    private final HttpClient http = HttpClient.newHttpClient();

    @Test
    void ofTwoAppendsWithoutAKeyThatClaimOneStreamOnlyTheOneInTheLogIsAcknowledged() throws Exception {
        String opening = post("/api/values", "begins the log").get().body();
        long since = new JsonMapper().readTree(opening).path("instance").asLong() + 1;
        CompletableFuture<HttpResponse<String>> alice;
        CompletableFuture<String> bob;
        long taken = cluster.taken();
        cluster.host().pause();
        try {
            alice = post("/api/appends", claim("alice", since));
            awaitTaken(taken + 1);
            bob = send("{\"number\":1,\"append\":" + claim("bob", since) + "}");
            awaitTaken(taken + 2);
        } finally {
            cluster.host().resume();
        }
        assertThat(alice.get().statusCode()).isEqualTo(201);
        assertThat(bob.get()).contains("conflict").doesNotContain("\"index\"");
        assertThat(cluster.values()).containsOnlyOnce("alice").doesNotContain("bob");
    }

    @Test
    void aFrameAndARequestRepeatEachOtherUnderOneKey() throws Exception {
        String append = "{\"values\":[{\"value\":\"paid\"}]}";
        String frame = "{\"number\":1,\"key\":\"%s\",\"append\":%s}";
        JsonNode first = new JsonMapper().readTree(send(frame.formatted("order-7", append)).get()).at("/outcomes/0");
        JsonNode repeat = new JsonMapper().readTree(http.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/api/appends"))
                        .header("Idempotency-Key", "order-7").POST(HttpRequest.BodyPublishers.ofString(append)).build(),
                HttpResponse.BodyHandlers.ofString()).body());

        assertThat(repeat.path("instance").asLong()).isPositive().isEqualTo(first.path("instance").asLong());
        assertThat(send(frame.formatted("order-7", append.replace("paid", "other"))).get())
                .contains("key-of-another-value", "was used for another value");
        assertThat(send(frame.formatted("no key", append)).get()).contains("bad-idempotency-key", "'no key'");
    }

    private static String claim(String name, long since) {
        return """
                {"values":[{"value":"%s","streams":["seat"]}],"if":[{"stream":"seat","unchangedSince":"%d:0"}]}"""
                .formatted(name, since);
    }

    /** Each question waits for a round of the client's loop. An append that joined another would never be taken. */
    private void awaitTaken(long count) {
        while (cluster.taken() < count) {
            Thread.onSpinWait();
        }
    }

    private CompletableFuture<HttpResponse<String>> post(String path, String body) {
        return http.sendAsync(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .POST(HttpRequest.BodyPublishers.ofString(body)).build(), HttpResponse.BodyHandlers.ofString());
    }

    /** Sends a frame over a new WebSocket, and returns the first frame that comes back. */
    private CompletableFuture<String> send(String frame) {
        CompletableFuture<String> answer = new CompletableFuture<>();
        WebSocket.Listener listener = new WebSocket.Listener() {
            private final StringBuilder text = new StringBuilder();

            @Override
            public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean last) {
                text.append(data);
                if (last) {
                    answer.complete(text.toString());
                    socket.abort();
                } else {
                    socket.request(1);
                }
                return null;
            }
        };
        http.newWebSocketBuilder().buildAsync(URI.create("ws://127.0.0.1:" + port + "/ws/submit"), listener).join()
                .sendText(frame, true).join();
        return answer;
    }
}
