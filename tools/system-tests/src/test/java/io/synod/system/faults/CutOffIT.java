package io.synod.system.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.Codec;
import io.synod.LogReader;
import io.synod.system.support.Await;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Requirement;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import io.synod.torture.DatagramDrop;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** One of three replicas gets no datagram any more, while its readers still reach it. */
@Tag(Tags.FAULTS)
@Isolated("it checks how soon readers are told")
class CutOffIT {

    private static final Duration TOLD_MAX = Duration.ofSeconds(10);
    private static final Duration SOON = Duration.ofSeconds(30);

    @TempDir
    private Path directory;

    /** Subscribes, and returns the close code and the reason to come. */
    private static CompletableFuture<String> subscribe(HttpClient http, int port) {
        CompletableFuture<String> closed = new CompletableFuture<>();
        var _ = http.newWebSocketBuilder()
                .buildAsync(URI.create("ws://127.0.0.1:" + port + "/ws/values"), new WebSocket.Listener() {
                    @Override
                    public @Nullable CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
                        closed.complete(code + " " + reason);
                        return null;
                    }
                }).join();
        return closed;
    }

    private static String next(LogReader<String> reader) throws InterruptedException {
        return Objects.requireNonNull(reader.poll(SOON)).value();
    }

    @Test
    void itsReadersAreToldAndGoOnElsewhereAndThoseOfTheOthersStay() throws Exception {
        Requirement.FIREWALL.orSkip(getClass(), DatagramDrop.isPossible());
        HttpClient http = HttpClient.newHttpClient();
        try (ProcessCluster cluster = ProcessCluster.up(directory, "--replicas", "3");
                io.synod.Synod library = io.synod.Synod.connect(cluster.synod().data().resolve("cluster.properties"));
                LogReader<String> reader = library.log(Codec.TEXT).followAll()) {
            assertThat(cluster.submit("replica-0", "before", "before").status()).isEqualTo(201);
            assertThat(next(reader)).isEqualTo("before");
            Synod.Running tail = cluster.synod().startWithPipe("tail", "--follow", "-n", "2", "--format", "raw");
            Await.until("tail prints the value", SOON, () -> tail.out().equals("before\n"), tail::out);
            CompletableFuture<String> cutOff = subscribe(http, cluster.httpPort("replica-0"));
            CompletableFuture<String> inTouch = subscribe(http, cluster.httpPort("replica-1"));

            try (DatagramDrop _ = DatagramDrop.to(cluster.udpPort("replica-0"))) {
                assertThat(cutOff).succeedsWithin(TOLD_MAX).asString().startsWith("1013 it is cut off");
                assertThat(cluster.get("replica-0", "/api/values?linearizable=false").text()).contains("\"before\"",
                        "\"paused\"");
                assertThat(cluster.submit("replica-1", "after", "after").status()).isEqualTo(201);

                assertThat(next(reader)).isEqualTo("after");
                assertThat(tail.await(SOON).requireOk().out()).isEqualTo("before\nafter\n");
                assertThat(inTouch).isNotDone();
            }

            Await.until("the replica serves the present log again", SOON, () -> {
                String page = cluster.get("replica-0", "/api/values").text();
                return page.contains("\"after\"") && !page.contains("\"paused\"");
            });
        } finally {
            http.shutdownNow();
        }
    }
}
