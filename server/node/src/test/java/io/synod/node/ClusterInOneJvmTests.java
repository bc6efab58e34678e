package io.synod.node;

import static io.synod.node.InProcessCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.learner.log.DeliveredLog;
import io.synod.node.acceptor.Rejoins;
import io.synod.node.learner.LearnerPart;
import io.synod.node.proposer.MemberCalls;
import io.synod.protocol.NodeType;
import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import io.synod.protocol.message.AcceptorBeacon.Status;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Whole clusters of nodes over real sockets and stores, without a process or a framework. */
@Timeout(120)
class ClusterInOneJvmTests {

    private static final Map<NodeType, Integer> REPLICAS = Map.of(NodeType.REPLICA, 3);

    @TempDir
    private Path directory;

    @Test
    void aDurableReplicaThatRestartsHasEveryValueAndVotesAgain() throws Exception {
        try (InProcessCluster cluster = new InProcessCluster(directory, REPLICAS)) {
            cluster.submit(100);
            StorageId store = cluster.acceptor("replica-2").storageId();

            cluster.stop("replica-2");
            cluster.submit(100);
            cluster.start("replica-2");

            assertThat(cluster.read("replica-2")).hasSize(200).isEqualTo(cluster.submitted());
            assertThat(cluster.acceptor("replica-2").status()).isEqualTo(Status.VOTING);
            assertThat(cluster.acceptor("replica-2").storageId()).isEqualTo(store);
        }
    }

    /** The replica that dies is the one that asked for trims. Without trims the acceptors would be full four times over. */
    @Test
    void noReplicaThatDiesStopsTheOthers() throws Exception {
        try (InProcessCluster cluster = new InProcessCluster(directory, REPLICAS, "acceptor.storage=memory",
                "learner.storage=memory", "acceptor.stored-instances-max=4096", "learner.trim-every=1000",
                "proposer.max-values-per-instance=1")) {
            cluster.submit(2_000);
            cluster.crash("replica-0");
            cluster.submit(16_000);

            assertThat(cluster.read("replica-1")).isEqualTo(cluster.submitted());
            assertThat(cluster.read("replica-2")).isEqualTo(cluster.submitted());
        }
    }

    /** Each acceptor loses what it knew in turn, and what was acknowledged is there all the same (rule S10). */
    @Test
    void anAcceptorThatLostItsMemoryRejoinsAndSoDoesTheNextOne() throws Exception {
        try (InProcessCluster cluster = new InProcessCluster(directory,
                Map.of(NodeType.ACCEPTOR, 3, NodeType.PROPOSER, 1, NodeType.LEARNER, 1), "acceptor.storage=memory",
                "learner.storage=memory")) {
            for (String acceptor : List.of("acceptor-2", "acceptor-1")) {
                cluster.submit(1_000);
                cluster.crash(acceptor);
                cluster.start(acceptor);
                until(() -> cluster.acceptor(acceptor).status() == Status.OUT);
                assertThat(cluster.node(acceptor).views().absences().get(RoleType.ACCEPTOR)).contains("stays out",
                        "./synod rejoin " + acceptor.replace('-', ' '));

                Rejoins rejoins = cluster.node(acceptor).acceptor().rejoins();
                assertThat(rejoins.rejoin().status()).isEqualTo(Status.REJOINING);
                until(() -> rejoins.standing().status() == Status.VOTING);
            }
            cluster.crash("acceptor-0");
            cluster.submit(1_000);

            assertThat(cluster.read("learner-0")).isEqualTo(cluster.submitted());
        }
    }

    /** What the log loses when a learner goes, the learner's successor has (rule M23). */
    @Test
    void aNewLearnerBeginsWhereTheLogOfTheOthersDoes() throws Exception {
        try (InProcessCluster cluster = new InProcessCluster(directory,
                Map.of(NodeType.ACCEPTOR, 1, NodeType.PROPOSER, 1, NodeType.LEARNER, 3), "learner.trim-every=500",
                "proposer.max-values-per-instance=1", "quorum.trim=2", "learner.retention.instances=40000",
                "learner.memory-instances=4096")) {
            cluster.crash("learner-2");
            cluster.wipe("learner-2");
            cluster.submit(60_000);
            DeliveredLog log = cluster.node("learner-0").learner().log();
            // Either learner may serve the new one, so both must have made their last cut.
            DeliveredLog other = cluster.node("learner-1").learner().log();
            until(() -> Math.min(log.first(), other.first()) > 20_000
                    && cluster.acceptor("acceptor-0").trimPoint() > 50_000);

            cluster.start("learner-2");

            assertThat(cluster.read("learner-2")).endsWith("60000").isEqualTo(cluster.read("learner-0"));
            assertThat(cluster.node("learner-2").learner().log().first()).isEqualTo(log.first());
        }
    }

    @Test
    void anOperatorRemovesAReplicaAndTrimsWithoutIt() throws Exception {
        try (InProcessCluster cluster = new InProcessCluster(directory, REPLICAS)) {
            cluster.submit(100);
            // A replica may still name a candidate that has lost the first election.
            until(() -> leaderAt(cluster, 0) >= 0 && leaderAt(cluster, 0) == leaderAt(cluster, 1)
                    && leaderAt(cluster, 0) == leaderAt(cluster, 2));
            int leader = leaderAt(cluster, 0);
            MemberCalls members = cluster.node("replica-" + leader).proposer().members();
            String removed = "replica-" + (leader + 1) % 3;

            int number = members.change(null, removed, null, null, null, _ -> {}).number();
            until(() -> members.members().number() == number && members.members().waitsFor() == null);
            cluster.stop(removed);
            cluster.submit(100);

            assertThat(cluster.read("replica-" + leader)).isEqualTo(cluster.submitted());
            LearnerPart learner = cluster.node("replica-" + leader).learner();
            long last = learner.log().last();
            assertThat(learner.trims().trim(String.valueOf(last), null, _ -> {}).instance()).isEqualTo(last);
            until(() -> cluster.acceptor("replica-" + leader).trimPoint() >= last);
        }
    }

    private static int leaderAt(InProcessCluster cluster, int replica) {
        return cluster.node("replica-" + replica).proposer().members().members().leader();
    }
}
