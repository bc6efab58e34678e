package io.synod.node;

import static io.synod.node.InProcessCluster.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.node.problem.ProblemException;
import io.synod.node.proposer.MemberCalls;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.RoleType;
import io.synod.udp.address.PeerAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks when the cluster can count on a member, and that a running member can get another name. */
class MemberStandingTests {

    private static final List<String> REPLICAS = List.of("replica-0", "replica-1", "replica-2");

    @TempDir
    private Path directory;

    @Test
    void aReplicaCountsOnceItHasCaughtUpAndStillDoesWithoutAQuorum() throws Exception {
        try (InProcessCluster cluster = new InProcessCluster(directory, Map.of(NodeType.REPLICA, 3))) {
            cluster.submit(5);
            until(() -> cluster.node("replica-0").views().shortcomings().isEmpty());
            cluster.stop("replica-1");
            cluster.stop("replica-2");
            until(() -> !Objects.requireNonNull(cluster.node("replica-0").views().quorums().get(RoleType.LEARNER))
                    .ok());
            assertThat(cluster.node("replica-0").views().shortcomings()).isEmpty();

            cluster.stop("replica-0");
            cluster.start("replica-0");
            until(() -> cluster.node("replica-0").views().shortcomings().containsKey(RoleType.LEARNER));

            cluster.start("replica-1");
            until(() -> cluster.node("replica-0").views().shortcomings().isEmpty());
        }
    }

    @Test
    @Tag("slow")
    void aRunningReplicaTakesAnotherNameOfItsAddressAndNoOtherAddress() throws Exception {
        try (InProcessCluster cluster = new InProcessCluster(directory, Map.of(NodeType.REPLICA, 3))) {
            cluster.submit(5);
            assertThatThrownBy(() -> move(cluster, "replica-1=localhost:9")).isInstanceOf(ProblemException.class)
                    .hasMessageContaining("still runs at its old address");

            int leader = leader(cluster).members().leader();
            assertThatThrownBy(() -> move(cluster, alias(cluster, leader))).hasMessageContaining("move the leader");

            String follower = alias(cluster, (leader + 1) % REPLICAS.size());
            move(cluster, follower);
            cluster.submit(5);
            assertThat(leader(cluster).members().acceptors())
                    .anyMatch(one -> follower.equals(one.node() + "=" + one.address()));
        }
    }

    private static String alias(InProcessCluster cluster, int id) {
        PeerAddress address = Objects.requireNonNull(cluster.node(REPLICAS.get(id)).core().description().cluster()
                .addresses().get(NodeId.of(NodeType.REPLICA, id)));
        return REPLICAS.get(id) + "=localhost:" + address.port();
    }

    private static void move(InProcessCluster cluster, String place) throws InterruptedException {
        int number = leader(cluster).change(place, null, null, null, null, false, _ -> {}).number();
        until(() -> leader(cluster).members().number() == number && leader(cluster).members().waitsFor() == null);
    }

    private static MemberCalls leader(InProcessCluster cluster) {
        List<MemberCalls> all = REPLICAS.stream().map(name -> cluster.node(name).proposer().members()).toList();
        return await().atMost(Duration.ofMinutes(1))
                .until(() -> all.stream().filter(calls -> calls.members().leads()).findFirst(), Optional::isPresent)
                .orElseThrow();
    }
}
