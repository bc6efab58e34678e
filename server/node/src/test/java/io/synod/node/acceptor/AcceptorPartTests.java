package io.synod.node.acceptor;

import static io.synod.node.InProcessCluster.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.acceptor.Acceptor;
import io.synod.acceptor.setup.AcceptorSettings;
import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.acceptor.view.AcceptorView;
import io.synod.acceptor.view.RejoinRemedy;
import io.synod.cluster.property.ConfigurationException;
import io.synod.node.InProcessCluster;
import io.synod.node.Logged;
import io.synod.node.LoneNode;
import io.synod.node.ServerNode;
import io.synod.node.part.Deployment;
import io.synod.node.part.NodeDescription;
import io.synod.node.status.Condition;
import io.synod.proposer.ProposerView;
import io.synod.protocol.Ballot;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import io.synod.protocol.message.AcceptorBeacon.Status;
import io.synod.role.Effects;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class AcceptorPartTests {

    @AutoClose
    private final Logged logged = new Logged("io.synod");

    @TempDir
    private Path directory;

    private ServerNode durable(String pair) {
        return LoneNode.start("role=acceptor", "acceptor.storage=durable", "acceptor.data-directory=" + directory,
                pair);
    }

    private static AcceptorView view(ServerNode node) {
        return Objects.requireNonNull(node.views().current(node.acceptor().probe(), AcceptorView.class));
    }

    @Test
    void whileTheDiskIsNearlyFullTheAcceptorRefusesNewInstances() {
        try (ServerNode node = durable("acceptor.free-bytes-min=1000TB")) {
            until(() -> view(node).diskNearlyFull());
        }
    }

    @Test
    void aDirectoryInUseOrForeignOrNoneIsRefusedByName() {
        try (ServerNode _ = durable("id=0")) {
            assertThatThrownBy(() -> durable("id=0")).isInstanceOf(StoreUnusableException.class)
                    .hasMessageContaining(directory.toString());
        }
        assertThatThrownBy(() -> durable("cluster.name=another")).isInstanceOf(StoreUnusableException.class)
                .hasMessageContaining("holds the store of acceptor 0 of cluster 'synod'");
        assertThatThrownBy(() -> durable("acceptor.data-directory= ")).isInstanceOf(ConfigurationException.class)
                .hasMessageStartingWith("paxos.acceptor.data-directory is '");
    }

    @Test
    void aLoneAcceptorFormsItsLogAndVotes() {
        try (ServerNode node = LoneNode.start("role=acceptor", "cluster.acceptors=127.0.0.1:1")) {
            AcceptorView view = view(node);

            assertThat(view.status()).isEqualTo(Status.VOTING);
            assertThat(node.views().quorums()).containsEntry(RoleType.ACCEPTOR,
                    Condition.ok("votes in log " + view.logId()));
            assertThat(logged.lines()).contains("Acceptor 0 votes in log " + view.logId());
        }
    }

    /** A time that ran ahead would fall later, and a read by time would then miss values. */
    @Test
    void c1LongRoundsOfALoneReplicaDoNotPutTheLogsTimeAhead() throws IOException {
        try (InProcessCluster cluster = new InProcessCluster(directory, Map.of(NodeType.REPLICA, 1))) {
            ServerNode node = cluster.node("replica-0");
            until(() -> logMillis(node) > 0);
            for (int round = 0; round < 4; round++) {
                node.loop().call((_, _) -> {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(300));
                    return true;
                }).join();

                assertThat(logMillis(node)).isLessThanOrEqualTo(System.currentTimeMillis() + 100);
            }
        }
    }

    private static long logMillis(ServerNode node) {
        return Objects.requireNonNull(node.views().current(node.proposer().probe(), ProposerView.class)).timeMillis();
    }

    @Test
    void oneOfThreeSaysForWhomItWaits() {
        try (ServerNode node = LoneNode.start("role=acceptor")) {
            assertThat(node.views().quorums()).containsEntry(RoleType.ACCEPTOR,
                    Condition.notOk("does not vote yet: waits for acceptor 1, acceptor 2"));
            assertThat(logged.lines()).contains("Acceptor 0 does not vote yet: waits for acceptor 1, acceptor 2");
        }
    }

    @Test
    void anAcceptorThatStaysOutSaysHowItIsBroughtBack() {
        assertThat(advice(Deployment.SERVICE, RejoinRemedy.REJOIN)).isEqualTo("stays out: lost; 'synod rejoin acceptor"
                + " 1' brings it back if a quorum of the other acceptors have their data, and otherwise only 'synod"
                + " recover' helps");
        assertThat(advice(Deployment.SERVICE, RejoinRemedy.EMPTY_AND_REJOIN)).contains("stop it, move the folder");
        assertThat(advice(Deployment.KUBERNETES, RejoinRemedy.EMPTY_AND_REJOIN)).contains("delete its pod")
                .doesNotContain("stop it");
        assertThat(advice(Deployment.SERVICE, RejoinRemedy.NEW_CLUSTER)).contains("nobody can rejoin")
                .doesNotContain("synod rejoin");
    }

    @Test
    void anEmbeddedMemberNamesNoCommandLine() {
        for (RejoinRemedy remedy : List.of(RejoinRemedy.REJOIN, RejoinRemedy.EMPTY_AND_REJOIN,
                RejoinRemedy.NEW_CLUSTER)) {
            assertThat(advice(Deployment.EMBEDDED, remedy)).contains("a recovery by hand").doesNotContain("synod ");
        }
    }

    private static String advice(Deployment deployment, RejoinRemedy remedy) {
        return AcceptorStatusLogger.words(1, deployment, Status.OUT, "lost", remedy);
    }

    @Test
    void theClusterCountsOnAnAcceptorThatFormsItsLogAndNotOnOneThatRejoins() {
        ClusterLayout layout = new ClusterLayout(3, 1, 1, false);
        AcceptorSettings settings = AcceptorSettings.of(0, layout, Quorums.majority(3));
        Map<Status, Boolean> absent = new EnumMap<>(Status.class);
        for (boolean rejoins : List.of(false, true)) {
            AcceptorRecovery recovery = new AcceptorRecovery(new StorageId(1, 7), List.of(), LogId.UNKNOWN, Ballot.NONE,
                    0, List.of(), rejoins, 0, null);
            Acceptor acceptor = new Acceptor(settings, recovery, new SplittableRandom(1));
            acceptor.onStart(0, new Effects());
            AcceptorProbe probe = new AcceptorProbe(acceptor, Deployment.SERVICE);
            AcceptorView view = probe.view(0);
            absent.put(view.status(), probe.absence(view) != null);
            acceptor.onStorageFailed("EIO", 0, new Effects());
            absent.put(probe.view(0).status(), probe.absence(probe.view(0)) != null);
        }
        assertThat(absent).containsOnly(Map.entry(Status.FORMING, false), Map.entry(Status.REJOINING, true),
                Map.entry(Status.OUT, true));
    }

    @Test
    void whatIsConfiguredReachesTheRole() {
        NodeDescription description = LoneNode.describe("role=acceptor", "acceptor.stored-instances-max=5000",
                "acceptor.stored-bytes-max=3MB", "acceptor.clients-max=7", "timing.heartbeat-interval=20ms",
                "timing.learner-lease=4s", "quorum.trim=1", "cluster.learner-count=2",
                "transport.datagram-bytes-max=1472");

        assertThat(AcceptorPart.settings(description))
                .isEqualTo(AcceptorSettings.of(0, description.layout(), description.quorums())
                        .withStored(5_000, 3 << 20).withClientsMax(7).withTiming(20_000_000, 4_000_000_000L)
                        .withTrimQuorum(1, 1).withDatagramBytesMax(1_472).withFormingLevel(8));
    }

    @ParameterizedTest
    @ValueSource(strings = {"acceptor.stored-instances-max=1", "acceptor.stored-bytes-max=1KB",
            "acceptor.free-bytes-min=1KB", "acceptor.clients-max=0", "timing.learner-lease=10ms",
            "acceptor.storage=lmdb"})
    void badValuesAreRefusedByName(String pair) {
        assertThatThrownBy(() -> LoneNode.start("role=acceptor", pair)).isInstanceOf(ConfigurationException.class)
                .hasMessageStartingWith("paxos." + pair.split("=")[0] + " is '").hasMessageContaining("must be");
    }
}
