package io.synod.node.reading;

import static io.synod.node.InProcessCluster.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.synod.node.InProcessCluster;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.NodeType;
import io.synod.response.ProblemType;
import io.synod.runtime.loop.EventLoop;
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

            cluster.node("replica-0").learner().log().availability().stop("the store failed", false);
            assertThatExceptionOfType(ProblemException.class).isThrownBy(at(cluster, 0)::latest)
                    .matches(problem -> problem.status() == 503 && problem.type() == ProblemType.STOPPED);
        }
    }

    @Test
    void e7AnErasureIsRefusedWhileOnlyTheAcceptorsHaveTheLogOnDisk() throws Exception {
        try (InProcessCluster cluster = new InProcessCluster(directory, Map.of(NodeType.REPLICA, 3),
                "learner.storage=memory", "learner.can-trim=false")) {
            cluster.submit(5);
            assertRefusedForWantOfADisk(at(cluster, 0), "it keeps its log in memory");
            assertThat(at(cluster, 0).latest().instance()).isZero();

            cluster.stop("replica-2");
            cluster.start("replica-2", "learner.storage=durable");
            assertThat(cluster.read("replica-2")).isEqualTo(cluster.submitted());
            StreamErasures.Made made = at(cluster, 0).erase("user-17", null, null, _ -> {});
            until(() -> at(cluster, 0).progress(made.instance()).complete());

            cluster.stop("replica-2");
            assertRefusedForWantOfADisk(at(cluster, 0), "finds no learner that has the log on its disk");
            cluster.start("replica-2", "learner.storage=durable");
            assertThat(cluster.read("replica-2")).isEqualTo(cluster.submitted());
        }
    }

    @Test
    void e7AnErasureIsRefusedWhileTheOnlyLearnerWithADiskIsBehind() throws Exception {
        try (InProcessCluster cluster = new InProcessCluster(directory,
                Map.of(NodeType.ACCEPTOR, 1, NodeType.PROPOSER, 1, NodeType.LEARNER, 2))) {
            cluster.stop("learner-0");
            cluster.start("learner-0", "learner.storage=memory");
            cluster.submit(5);
            assertThat(cluster.read("learner-1")).hasSize(5);
            EventLoop durable = cluster.node("learner-1").loop();
            durable.stop();
            until(() -> durable.state() == EventLoop.State.STOPPED);
            cluster.submit(5);

            assertRefusedForWantOfADisk(new StreamErasures(cluster.node("learner-0").learner()),
                    "it has stored only up to instance");
        }
    }

    private static void assertRefusedForWantOfADisk(StreamErasures erasures, String why) {
        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(() -> erasures.erase("user-17", null, null, _ -> {}))
                .withMessageContainingAll(why, "paxos.learner.storage=memory")
                .matches(problem -> problem.status() == 409 && problem.type() == ProblemType.NO_STORE);
    }
}
