package io.synod.system.api.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Await;
import io.synod.system.support.Commands;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Requirement;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import io.synod.torture.client.Client;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the example of the manual's page on a state machine of one's own. */
@Tag(Tags.API)
@Tag(Tags.SLOW)
class StateMachineIT {

    private static final Duration SOON = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    private static String example(ProcessCluster cluster, String replica, String... command) {
        Commands.Ended ended = Commands.run(SOON,
                Stream.concat(
                        Stream.of(Client.python(), Synod.root().resolve("examples/http/state_machine.py").toString(),
                                "http://127.0.0.1:" + cluster.httpPort(replica)),
                        Stream.of(command)).toList());
        assertThat(ended.exit()).as(ended.output()).isZero();
        return ended.output().strip();
    }

    private static long first(ProcessCluster cluster, String replica) {
        return cluster.get(replica, "/api/retention").json().path("firstInstance").asLong();
    }

    @Test
    void aLateCopyAtAnotherLearnerBeginsAtTheCheckpointAfterTheLogIsDropped() {
        Requirement.PYTHON_PACKAGES.orSkip(getClass(),
                Commands.run(SOON, List.of(Client.python(), "-c", "import websockets")).exit() == 0);
        try (ProcessCluster cluster = ProcessCluster.up(directory, "--replicas", "2")) {
            assertThat(example(cluster, "replica-0", "get", "sky")).isEqualTo("None");
            example(cluster, "replica-0", "put", "sky", "blue");
            assertThat(example(cluster, "replica-1", "get", "sky")).isEqualTo("blue");

            long begins = Long.parseLong(example(cluster, "replica-0", "compact").replaceAll("\\D", ""));
            Await.until("the other learner has dropped the log", SOON, () -> first(cluster, "replica-1") == begins);
            example(cluster, "replica-1", "put", "sea", "green");

            assertThat(example(cluster, "replica-1", "get", "sky")).isEqualTo("blue");
            assertThat(example(cluster, "replica-0", "get", "sea")).isEqualTo("green");
            assertThat(cluster.synod().run("retention").requireOk().out()).contains("before instance " + begins);
            assertThat(cluster.synod().run("retention", "drop", Long.toString(begins + 1)).exit()).isEqualTo(2);
            assertThat(cluster.synod().run("retention", "drop", begins + 1 + ":0", "--yes").err())
                    .contains("the checkpoint 'kv' at instance " + (begins - 1));
            cluster.synod().run("backup", "backup").requireOk();
            cluster.synod().run("status").requireOk();
        }
    }
}
