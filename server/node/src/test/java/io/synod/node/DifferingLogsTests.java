package io.synod.node;

import static io.synod.node.InProcessCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.NodeType;
import io.synod.protocol.message.AcceptorBeacon;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Rule S13 in a short log that rests, after a machine was put back to a snapshot. */
@Tag("slow")
@Timeout(120)
class DifferingLogsTests {

    @Test
    void theLearnerThatDiffersFromTheMajorityStops(@TempDir Path directory) throws Exception {
        try (InProcessCluster cluster = new InProcessCluster(directory, Map.of(NodeType.REPLICA, 3),
                "proposer.max-values-per-instance=1")) {
            cluster.submit(2);
            until(() -> cluster.acceptor("replica-2").status() == AcceptorBeacon.Status.VOTING);
            List.of("replica-2", "replica-0").forEach(cluster::stop);
            Path snapshot = BitFlips.copy(directory.resolve("replica-0"), directory.resolve("snapshot"));
            cluster.start("replica-0");
            cluster.submit(5);
            assertThat(cluster.read("replica-1")).hasSize(7);
            List.of("client-0", "replica-1", "replica-0").forEach(cluster::stop);

            cluster.wipe("replica-0");
            Files.move(snapshot, directory.resolve("replica-0"));
            List.of("replica-0", "replica-2", "client-0").forEach(cluster::start);
            cluster.submit(10);
            cluster.start("replica-1");

            until(() -> cluster.node("replica-1").learner().log().availability().isSuspect());
            assertThat(cluster.node("replica-1").learner().log().availability().stopped())
                    .contains("a majority of learners agrees");
            cluster.submit(1);
            assertThat(cluster.read("replica-0")).hasSize(13).isEqualTo(cluster.read("replica-2"));
        }
    }
}
