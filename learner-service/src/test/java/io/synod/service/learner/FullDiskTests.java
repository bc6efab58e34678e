package io.synod.service.learner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/** F06: the whole service, on a disk that has less room than it asks for. */
@Timeout(60)
class FullDiskTests {

    private static final String NEARLY_FULL = "the disk of its store is nearly full";

    @TempDir
    private Path directory;

    @Test
    void aLearnerThatIsPausedSaysSoToReadersAndOperators() throws Exception {
        try (ConfigurableApplicationContext service = SpringApplication.run(LearnerApplication.class,
                "--paxos.transport.port=0", "--server.port=0", "--paxos.learner.storage=durable",
                "--paxos.learner.data-directory=" + directory, "--paxos.learner.free-bytes-min=1000TB")) {
            String port = service.getEnvironment().getRequiredProperty("local.server.port");
            await().untilAsserted(() -> assertThat(get(port, "/api/values?linearizable=false"))
                    .contains("\"paused\":\"" + NEARLY_FULL));
            assertThat(get(port, "/actuator/paxos")).contains("\"detail\":\"" + NEARLY_FULL);
            assertThat(get(port, "/actuator/health")).contains(NEARLY_FULL);
            assertThat(get(port, "/actuator/prometheus")).contains("\npaxos_learner_disk_free_bytes{",
                    "\npaxos_learner_disk_free_min_bytes{id=\"0\",role=\"learner\"} 1.099511627776E15");
        }
    }

    private static String get(String port, String path) throws IOException, InterruptedException {
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build(),
                    HttpResponse.BodyHandlers.ofString()).body();
        }
    }
}
