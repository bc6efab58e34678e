package io.synod.service.replica;

import static io.synod.service.replica.GuardedReplica.OPS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.backup.FileSum;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Services and embedded members take scrubs and the files of a repair, from operators only. */
@Tag("slow")
class RepairCallsTests {

    private static final String REPAIR = "POST /actuator/repair";
    private static final String LARGE = "x".repeat(3 << 20);

    private static String step(String step) {
        return "{\"repair\":\"r\",\"step\":\"" + step + "\"}";
    }

    @Test
    void bothServersTakeTheCalls(@TempDir Path directory) throws IOException {
        String put = "PUT /actuator/repair/file?repair=r&file=store/a&bytes=" + LARGE.length() + "&sha256="
                + FileSum.of(LARGE.getBytes(StandardCharsets.UTF_8)).sha256();
        Path sent = directory.resolve("learner/repairing");
        try (GuardedReplica replica = new GuardedReplica(directory, "app submitter")) {
            for (int port : replica.ports()) {
                for (String call : List.of("POST /actuator/scrub", "POST /actuator/scrub/node", REPAIR, put)) {
                    assertThat(replica.send(port, "app", call, "").status()).as(call).isEqualTo(403);
                }
                long pass = replica.send(port, OPS, "POST /actuator/scrub", "").json().path("pass").asLong();
                await().until(() -> replica.send(port, OPS, "GET /actuator/paxos", "").json()
                        .at("/history/scrub/passes").asLong() >= pass);
                assertThat(replica.send(port, OPS, REPAIR, step("begin")).json().path("needsFiles").asBoolean())
                        .isTrue();
                assertThat(replica.send(port, OPS, put, "cut short").status()).isEqualTo(400);
                assertThat(replica.send(port, OPS, put, LARGE).status()).isEqualTo(204);
                assertThat(sent.resolve("store/a")).hasSize(LARGE.length());
                assertThat(replica.send(port, OPS, REPAIR, step("fill")).body()).contains("is neither a backup nor");
                assertThat(replica.send(port, OPS, REPAIR, step("end")).status()).isEqualTo(204);
                assertThat(sent).doesNotExist();
            }
        }
    }
}
