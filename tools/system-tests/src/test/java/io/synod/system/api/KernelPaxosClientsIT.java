package io.synod.system.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The commands {@code client} and {@code learner}, which Kernel_Paxos has too. */
@Tag(Tags.API)
@Isolated("its commands run for a fixed time")
class KernelPaxosClientsIT {

    @TempDir
    private Path directory;

    @Test
    void theClientsOfKernelPaxosWorkOverAWebSocketToo() {
        try (ProcessCluster cluster = ProcessCluster.up(directory, "--memory", "--replicas", "1")) {
            Synod.Running learner = cluster.synod().startWithPipe("learner", "-l", "50", "--from", "earliest",
                    "--duration", "8s", "--stats", "learner.txt");
            Synod.Result client = cluster.synod()
                    .run("client", "-o", "20", "-v", "40", "-n", "3", "-s", "0", "--duration", "3s", "--stats",
                            "client.txt")
                    .requireOk();
            assertThat(client.out()).contains("values/s").containsPattern("duplicates +0\n")
                    .containsPattern("lost +0\n");
            Synod.Result received = learner.await(Duration.ofSeconds(60)).requireOk();
            assertThat(received.out()).containsPattern("received +[1-9]");
            assertThat(received.err()).contains("trim up to instance ");
            assertThat(directory.resolve("client.txt")).content().contains("values/s");
            assertThat(directory.resolve("learner.txt")).content().contains("received");
            assertThat(cluster.synod().run("client", "-s", "7").exit()).isEqualTo(2);
            assertThat(cluster.synod().run("client", "-s", "0", "-v", "8").err()).contains("must be between 20 and");
            assertThat(cluster.synod().run("learner", "-d", "127.0.0.1:1", "--duration", "2s").err())
                    .contains("no learner answers at 127.0.0.1:1");
        }
    }
}
