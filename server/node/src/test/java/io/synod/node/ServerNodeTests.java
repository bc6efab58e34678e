package io.synod.node;

import static io.synod.node.InProcessCluster.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;

import io.synod.node.part.UdpBindException;
import io.synod.node.status.Condition;
import io.synod.node.status.NodeViews;
import io.synod.protocol.RoleType;
import io.synod.runtime.loop.EventLoop;
import io.synod.runtime.storage.CommitReports;
import io.synod.runtime.storage.StorageEngine;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mockito.ArgumentCaptor;

@Timeout(60)
class ServerNodeTests {

    @AutoClose
    private final Logged logged = new Logged("io.synod");

    @TempDir
    private Path directory;

    @Test
    void aNodeKnowsMoreClientsThanItsAcceptorSendsTo() {
        try (ServerNode usual = LoneNode.start("role=acceptor");
                ServerNode large = LoneNode.start("role=acceptor", "acceptor.clients-max=65536")) {
            assertThat(usual.core().node().settings().bounds().clientsMax()).isEqualTo(4_096);
            assertThat(large.core().node().settings().bounds().clientsMax()).isEqualTo(4 * 65_536);
        }
    }

    @Test
    void anUnknownPropertyOrOneThatOnlyAServiceHasIsRefusedByName() {
        assertThatThrownBy(() -> LoneNode.start("role=acceptor", "clutser.name=a"))
                .hasMessage("paxos.clutser.name (settings) is not known; did you mean paxos.cluster.name?");
        assertThatThrownBy(() -> LoneNode.start("role=learner", "security.http-bundle=peers"))
                .hasMessageStartingWith("paxos.security.http-bundle is 'peers'");
    }

    /** A client contains a learner, but that one has no store and serves nobody else. */
    @ParameterizedTest
    @CsvSource({"acceptor, ACCEPTOR", "proposer, PROPOSER", "learner, LEARNER", "client, CLIENT"})
    void aNodeHasItsOwnRoleAndNoOther(String type, RoleType role) {
        try (ServerNode node = LoneNode.start("role=" + type)) {
            assertThat(node.views().quorums()).containsOnlyKeys(role);
        }
    }

    @Test
    void aRoleThatTheNodeLacksIsNamed() {
        try (ServerNode node = LoneNode.start("role=acceptor")) {
            assertThatThrownBy(node::learner).hasMessage("acceptor-0 has no LearnerPart");
        }
    }

    private ServerNode replica(String address, String... pairs) {
        Map<String, String> properties = LoneNode.properties("role=replica", "cluster.replicas=" + address,
                "acceptor.data-directory=" + directory.resolve("acceptor"),
                "learner.data-directory=" + directory.resolve("learner"));
        properties.putAll(LoneNode.properties(pairs));
        return ServerNode.start(properties);
    }

    @Test
    void aStartThatFailsLeavesNoStoreLocked() throws IOException {
        String address;
        try (DatagramSocket taken = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            address = "127.0.0.1:" + taken.getLocalPort();
            assertThatThrownBy(() -> replica("127.0.0.1:" + taken.getLocalPort())).isInstanceOf(UdpBindException.class);
        }
        assertThatThrownBy(() -> replica(address, "learner.peers=ftp://nowhere"))
                .hasMessageStartingWith("paxos.learner.peers[0] is 'ftp://nowhere'");

        try (ServerNode node = replica(address)) {
            until(() -> node.views().quorums().values().stream().allMatch(Condition::ok));
        }
    }

    @Test
    void aClosedNodeLeavesNoThreadAndNoPort() throws InterruptedException {
        String address = InProcessCluster.freeAddresses(1).getFirst();
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        for (int start = 0; start < 2; start++) {
            ServerNode node = replica(address);
            assertThat(node.learner().calls().readIndexes().await(30_000).logId().isKnown()).isTrue();
            node.close();
            node.close();
            assertThat(node.loop().state()).isEqualTo(EventLoop.State.STOPPED);
        }

        until(() -> Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().matches("(paxos|synod)-.*") && !before.contains(thread)));
    }

    @Test
    void aFailedLoopIsInTheLogWithItsTrace() {
        try (ServerNode node = LoneNode.start("role=acceptor")) {
            node.loop().execute((_, _) -> {
                throw new IllegalStateException("rule S5 is broken");
            });

            until(() -> logged.text().contains("ERROR The loop"));
            assertThat(logged.text()).containsPattern("rule S5 is broken\\R\\s+at io\\.synod\\.node");
        }
    }

    @Test
    void aFailedCommitIsInTheLogOnceWithItsTraceAndIsPassedOn() {
        CommitReports loop = mock(CommitReports.class);
        IOException cause = new IOException("the disk is gone");
        StorageEngine store = mock(StorageEngine.class);
        ArgumentCaptor<CommitReports> reports = ArgumentCaptor.forClass(CommitReports.class);
        new LoggedCommits(store, System::nanoTime).attach(loop, _ -> {});
        verify(store).attach(reports.capture());

        reports.getValue().commitFailed(1, cause);

        verify(loop).commitFailed(1, cause);
        assertThat(logged.text()).containsOnlyOnce("Commit 1 failed").containsPattern("the disk is gone\\R\\s+at ");
    }

    @Test
    void aStuckLoopMakesTheFirstWhoLooksWaitAndNobodyElseForASecond() {
        try (ServerNode node = LoneNode.start("role=acceptor")) {
            EventLoop loop = node.loop();
            NodeViews views = node.views();
            CountDownLatch stuck = new CountDownLatch(1);
            assertThat(views.current()).isNotNull();
            loop.execute((_, _) -> awaitUninterruptibly(stuck));
            NodeViews.Views last = views.current();
            while (last != null && last.ageNanos() < 2 * NodeViews.AGE_NANOS_MAX) {
                last = views.current();
            }
            long began = System.nanoTime();
            for (int i = 0; i < 1_000; i++) {
                assertThat(views.current()).isNotNull();
            }
            assertThat(System.nanoTime() - began).isLessThan(TimeUnit.MILLISECONDS.toNanos(900));
            stuck.countDown();
        }
    }

    private static void awaitUninterruptibly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
