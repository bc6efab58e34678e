package io.synod.node.reading;

import static io.synod.node.InProcessCluster.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.synod.node.InProcessCluster;
import io.synod.node.problem.ProblemException;
import io.synod.node.problem.ProblemType;
import io.synod.protocol.NodeType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StreamErasuresTests {

    @TempDir
    private Path directory;

    private static StreamErasures at(InProcessCluster cluster, int replica) {
        return new StreamErasures(cluster.node("replica-" + replica).learner());
    }

    @Test
    void anErasureWaitsForAReplicaThatIsDownAndThenForItsAcceptorToRejoin() throws Exception {
        try (InProcessCluster cluster = new InProcessCluster(directory, Map.of(NodeType.REPLICA, 3),
                "acceptor.storage=memory", "learner.storage=memory")) {
            cluster.submit(5);
            assertThat(at(cluster, 0).latest().complete()).isTrue();
            cluster.stop("replica-2");

            List<String> audited = new ArrayList<>();
            StreamErasures.Made made = at(cluster, 0).erase("user-17", "2:0", null, audited::add);
            assertThat(audited).containsExactly("stream='user-17' upTo=2:0");
            assertThat(made.found()).isFalse();
            assertThat(made.missing()).contains("acceptor 2", "learner 2");

            cluster.start("replica-2");
            until(() -> at(cluster, 1).progress(made.instance()).missing().equals(List.of("acceptor 2")));
            var unused = cluster.node("replica-2").acceptor().rejoins().rejoin();
            for (int replica = 0; replica < 3; replica++) {
                StreamErasures erasures = at(cluster, replica);
                until(() -> erasures.latest().instance() == made.instance() && erasures.latest().complete());
            }

            cluster.node("replica-0").learner().log().stop("the store failed", false);
            assertThatExceptionOfType(ProblemException.class).isThrownBy(at(cluster, 0)::latest)
                    .matches(problem -> problem.status() == 503 && problem.type() == ProblemType.STOPPED);
        }
    }
}
