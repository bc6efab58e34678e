package io.synod.system.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.Append;
import io.synod.Codec;
import io.synod.ConnectOptions;
import io.synod.Log;
import io.synod.Position;
import io.synod.Synod;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Tags;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A retry is recognized at each interface after the log's table has forgotten its key (rule U6). */
@Tag(Tags.API)
@Timeout(300)
class OldKeysIT {

    private static final int KEYS_MAX = 65_536;
    private static final Append<String> PAYMENT = Append.of("paid").to("payments").withKey("payment");
    private static final Append<String> ERASED = Append.of("born in Verona").to("person").withKey("person");
    private static final String ORDER = "{\"values\":[{\"value\":\"placed\",\"streams\":[\"orders\"]}]}";

    @Test
    void retriesFindTheirValuesAlsoAfterAnErasureACrashAndARestore(@TempDir Path directory) throws Exception {
        var launcher = new io.synod.system.support.Synod(directory, Map.of("PAXOS_LIMITS_KEYS_MAX", "" + KEYS_MAX));
        String backup = directory.resolve("backup").toString();
        try (ProcessCluster cluster = ProcessCluster.up(launcher, "--replicas", "1");
                Synod synod = Synod.connect(Files.readString(launcher.data().resolve("url")),
                        ConnectOptions.DEFAULT.withDeadline(Duration.ofMinutes(1)))) {
            Log<String> log = synod.log(Codec.TEXT);
            List<String> first = placesOfAll(cluster, log);
            for (int round = 0; round <= KEYS_MAX / 2_048; round++) {
                IntStream.range(round * 2_048, (round + 1) * 2_048).mapToObj(key -> log.append("score", "score-" + key))
                        .toList().getLast().join();
            }
            launcher.run("erase", "person", "--yes", "--wait").requireOk();

            assertThat(cluster.log("replica-0")).contains("idempotency keys have left the log's table");
            assertThat(placesOfAll(cluster, log)).isEqualTo(first);
            assertThat(cluster.submit("client-0", "posted", "another").status()).isEqualTo(422);
            assertThatThrownBy(log.append("another", "score-1")::join).hasMessageContaining("key");

            cluster.kill("replica-0");
            cluster.startMissing();
            assertThat(placesOfAll(cluster, log)).isEqualTo(first);

            launcher.run("backup", backup).requireOk();
            launcher.run("restore", backup, "--yes", "--cluster",
                    launcher.data().resolve("cluster.properties").toString()).requireOk();
            assertThat(placesOfAll(cluster, log)).isEqualTo(first);
            assertThat(log.stream("payments", "person", "orders").read().values()).containsExactly("paid", "placed");
            assertThat(String.join("", log.stream("beside").read().values())).isEqualTo("abc".repeat(4));
        }
    }

    /** Writes under the same keys each time, between new values whose order must hold. */
    private static List<String> placesOfAll(ProcessCluster cluster, Log<String> log) throws Exception {
        List<Position> byUrl = Stream.of(Append.of("a").to("beside"), PAYMENT, Append.of("b").to("beside"), ERASED,
                Append.of("c").to("beside")).map(log::append).toList().stream().map(CompletableFuture::join).toList();
        List<String> places = new ArrayList<>();
        Stream.of(byUrl.get(1), byUrl.get(3)).forEach(at -> places.add(at.instance() + ":" + at.index()));
        for (String service : List.of("replica-0", "client-0")) {
            places.add(placeIn(cluster.submit(service, "posted", "hello").json()));
            places.add(placeIn(cluster.append(service, "order", ORDER).json()));
            places.add(placeIn(overWebSocket(cluster.httpPort(service)).path("outcomes").path(0)));
        }
        return places;
    }

    private static String placeIn(JsonNode answer) {
        assertThat(answer.has("index")).as(answer.toString()).isTrue();
        return answer.path("instance") + ":" + answer.path("index");
    }

    private static JsonNode overWebSocket(int port) throws Exception {
        CompletableFuture<String> outcome = new CompletableFuture<>();
        try (HttpClient http = HttpClient.newHttpClient()) {
            URI address = URI.create("ws://127.0.0.1:" + port + "/ws/submit?keys=sent");
            WebSocket socket = http.newWebSocketBuilder().buildAsync(address, new WebSocket.Listener() {
                @Override
                public CompletionStage<?> onText(WebSocket from, CharSequence text, boolean isLast) {
                    outcome.complete(text.toString());
                    return outcome;
                }
            }).join();
            try {
                socket.sendText("{\"number\":1,\"values\":[\"hello\"]}", true).join();
                return JsonMapper.shared().readTree(outcome.get(1, TimeUnit.MINUTES));
            } finally {
                socket.abort();
            }
        }
    }
}
