package io.synod.service.replica;

import static io.synod.service.replica.GuardedReplica.OPS;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.read.PageRequest;
import io.synod.service.replica.GuardedReplica.Answer;
import io.synod.service.replica.GuardedReplica.Frames;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** No kind of read, at either server, gets a value that was delivered after its epoch has ended (rule W4). */
@Tag("long")
@Timeout(60)
class FencedReadsTests {

    @Test
    void aResetEndsEveryReadOfTheOwner(@TempDir Path directory) throws Exception {
        try (GuardedReplica replica = new GuardedReplica(directory)) {
            for (int port : replica.ports()) {
                String name = "c" + port;
                String query = "?from=1&stream=" + name + "&consumer=" + name + "&epoch=" + replica
                        .send(port, OPS, "POST /api/consumers/claim?owner=o&name=" + name, "").json().path("epoch");
                runningReadsEnd(replica, port, name, query);
                try (RawConnection connection = new RawConnection(port, OPS)) {
                    for (String path : List.of("/api/values", "/peer/subscription", PageRequest.LINEARIZABLE_PATH,
                            PageRequest.LOCAL_PATH)) {
                        requireFenced(connection.send("GET " + path + query, ""));
                    }
                }
            }
        }
    }

    private static void runningReadsEnd(GuardedReplica replica, int port, String name, String query) throws Exception {
        String write = "POST /api/values?stream=" + name;
        long next = replica.send(replica.servicePort, OPS, write, "early").json().path("instance").asLong() + 1;
        CompletableFuture<HttpResponse<InputStream>> page = replica.begin(port, OPS,
                "GET /api/values" + query.replace("from=1", "wait=30000&from=" + next), "");
        HttpResponse<InputStream> lines = replica
                .begin(port, OPS, "GET /api/values" + query + "&follow=true", "", "Accept", "application/x-ndjson")
                .join();
        Frames frames = new Frames();
        WebSocket socket = replica.open(port, OPS, "/ws/values" + query, frames);
        assertThat(frames.received.take()).contains("early");

        replica.send(port, OPS, "POST /api/consumers/reset?from=earliest&name=" + name, "");
        replica.send(replica.servicePort, OPS, write, "late");

        assertThat(frames.closed.get()).isEqualTo(4_412);
        assertThat(frames.received).isEmpty();
        assertThat(GuardedReplica.finish(lines).body()).contains("early", "problem:fenced").doesNotContain("late");
        requireFenced(GuardedReplica.finish(page.get()));
        socket.abort();
    }

    private static void requireFenced(Answer answer) {
        assertThat(answer.status()).as(answer.body()).isEqualTo(409);
        assertThat(answer.body()).contains("problem:fenced");
    }
}
