package io.synod.system.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Await;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The retention that {@code synod up} was given outlives restarts, a new member and a restore. */
@Tag(Tags.STORAGE)
class KeptRetentionIT {

    private static final Duration SOON = Duration.ofSeconds(30);
    private static final int USAGE = 2;
    private static final long BYTES = 500L << 20;

    @TempDir
    private Path directory;

    @Test
    void retentionChangesOnlyWhenAnOperatorSaysSo() throws IOException {
        Path backup = directory.resolve("backup");
        try (ProcessCluster cluster =
                ProcessCluster.up(folder("old"), "--replicas", "1", "--retention", "age=unlimited,bytes=500MB")) {
            Synod synod = cluster.synod();
            synod.run("stop").requireOk();
            synod.run("up").requireOk();
            awaitRetention(cluster, "replica-0", BYTES);

            synod.run("members", "add", "replica", "1").requireOk();
            awaitRetention(cluster, "replica-1", BYTES);

            Synod.Result unconfirmed = synod.run("retention", "set", "age=30d");
            assertThat(unconfirmed.exit()).isEqualTo(USAGE);
            assertThat(unconfirmed.err()).contains("replica-1 keeps age=unlimited, and would drop", "--yes");
            synod.run("retention", "set", "instances=900000", "--yes").requireOk();
            assertThat(synod.run("retention").requireOk().out())
                    .startsWith("The cluster keeps age=unlimited,bytes=500MB,instances=900000.");
            Await.until("status says when values go", SOON,
                    () -> synod.run("status").requireOk().out().contains("oldest values go beyond 500MB"));

            synod.run("submit", "a value").requireOk();
            synod.run("backup", "--learner", "0", backup.toString()).requireOk();
        }
        try (ProcessCluster cluster = ProcessCluster.restored(folder("new"), backup)) {
            awaitRetention(cluster, "replica-0", BYTES);
            awaitRetention(cluster, "replica-1", BYTES);
            Await.until("the cluster is healthy", SOON,
                    () -> cluster.synod().run("status").out().startsWith("Healthy"));
        }
    }

    @Test
    void aClusterInMemoryRefusesTheOption() {
        Synod.Result refused = new Synod(directory).run("up", "--memory", "--retention", "unlimited");
        assertThat(refused.exit()).isEqualTo(USAGE);
        assertThat(refused.err()).contains("--retention", "--memory");
    }

    private Path folder(String name) throws IOException {
        return Files.createDirectories(directory.resolve(name));
    }

    /** Waits until a learner reports a limit of bytes, and no limit of age. */
    private static void awaitRetention(ProcessCluster cluster, String learner, long bytes) {
        Await.until(learner + " keeps " + bytes + " bytes of any age", SOON, () -> {
            JsonNode log = cluster.paxos(learner).path("log");
            return log.path("retentionBytes").asLong(0) == bytes && !log.path("retentionAgeMillis").isNumber();
        }, () -> cluster.paxos(learner).path("log"));
    }
}
