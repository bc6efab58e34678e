package io.synod.node;

import static io.synod.node.InProcessCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.node.acceptor.Rejoins;
import io.synod.node.learner.LearnerPart;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.problem.ProblemException;
import io.synod.node.proposer.MemberCalls;
import io.synod.protocol.NodeType;
import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import io.synod.protocol.message.AcceptorBeacon.Status;
import io.synod.response.MemberInfo;
import io.synod.response.Members;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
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

    /**
     * The replica that dies is the one that asked for trims. Without trims the acceptors would be full four times over.
     */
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
    @Tag("slow")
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
                        "synod rejoin " + acceptor.replace('-', ' '));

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
    @Tag("slow")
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

    /** The removed replica leads in about a third of the runs. */
    @Test
    void anOperatorRemovesAReplicaAndTrimsWithoutIt() throws Exception {
        try (InProcessCluster cluster = new InProcessCluster(directory, REPLICAS)) {
            cluster.submit(100);

            until(() -> tryToRemoveReplica2(cluster));
            cluster.stop("replica-2");
            cluster.submit(100);

            assertThat(cluster.node("replica-0").proposer().members().members().acceptors())
                    .extracting(MemberInfo::node).containsExactly("replica-0", "replica-1");
            assertThat(cluster.read("replica-0")).isEqualTo(cluster.submitted());
            LearnerPart learner = cluster.node("replica-0").learner();
            long last = learner.log().last();
            assertThat(learner.calls().trims().trim(String.valueOf(last), null, _ -> {}).instance()).isEqualTo(last);
            until(() -> cluster.acceptor("replica-0").trimPoint() >= last);
        }
    }

    /**
     * Asks whoever leads now for the removal, and returns whether the removal is complete. A busy host can cause an
     * election at any time, which may refuse or lose the request.
     */
    private static boolean tryToRemoveReplica2(InProcessCluster cluster) throws InterruptedException {
        for (int id = 0; id < 3; id++) {
            MemberCalls calls = cluster.node("replica-" + id).proposer().members();
            Members members = calls.members();
            if (!members.leads() || members.waitsFor() != null) {
                continue;
            }
            if (members.number() > 1) {
                return true;
            }
            try {
                calls.change(null, "replica-2", null, null, null, false, _ -> {});
            } catch (ProblemException e) {
                assertThat(e).hasMessageFindingMatch("no proposer leads|leads: ask it|not decided yet");
            }
        }
        return false;
    }
}
