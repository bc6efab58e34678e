package io.synod.node;

import static io.synod.node.InProcessCluster.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.acceptor.view.RejoinRemedy;
import io.synod.node.reading.StreamErasures;
import io.synod.protocol.Ballot;
import io.synod.protocol.NodeType;
import io.synod.protocol.message.AcceptorBeacon.Status;
import io.synod.storage.StoreIdentity;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Rule S10: a replica whose acceptor's store is damaged runs without that vote. */
@Tag("slow")
@Timeout(120)
class DamagedAcceptorTests {

    private static final String VICTIM = "replica-0";
    private static final String SEGMENT = "wal/0000000001.wal";

    @TempDir
    private Path directory;

    private Path store() {
        return directory.resolve(VICTIM + "/acceptor/store");
    }

    private Path segment() {
        return store().resolve(SEGMENT);
    }

    private InProcessCluster withStoppedVictim(int replicas) throws Exception {
        InProcessCluster cluster =
                new InProcessCluster(directory, Map.of(NodeType.REPLICA, replicas), "timing.learner-lease=500ms");
        cluster.submit(10);
        assertThat(cluster.read(VICTIM)).hasSize(10);
        cluster.stop(VICTIM);
        return cluster;
    }

    private Map<Path, String> logFiles() throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.list(store().resolve("wal"))) {
            for (Path file : files.toList()) {
                contents.put(file, Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return contents;
    }

    @Test
    void s10ItServesWithoutAVoteAndHoldsErasuresUpUntilItHasRejoined() throws Exception {
        try (InProcessCluster cluster = withStoppedVictim(3); Logged logged = new Logged("io.synod.node.acceptor")) {
            Files.write(segment(), new byte[4_096], StandardOpenOption.APPEND);
            Map<Path, String> damaged = logFiles();
            StreamErasures erasures = new StreamErasures(cluster.node("replica-1").learner());
            for (int start = 0; start < 2; start++) {
                cluster.start(VICTIM);
                cluster.submit(10);
                assertThat(cluster.read(VICTIM)).isEqualTo(cluster.submitted());
                var _ = erasures.erase("user-17", null, null, _ -> {});
                until(() -> erasures.latest().missing().equals(List.of("acceptor 0")));

                assertThatThrownBy(cluster.node(VICTIM).acceptor().rejoins()::rejoin)
                        .hasMessageContaining(RejoinRemedy.EMPTYING);
                assertThat(cluster.acceptor(VICTIM).status()).isEqualTo(Status.OUT);
                assertThat(cluster.acceptor(VICTIM).promised()).isEqualTo(Ballot.NONE);
                cluster.node(VICTIM).scrub().check();
                assertThat(cluster.node(VICTIM).scrub().damage()).contains("without its store");
                cluster.stop(VICTIM);
            }
            assertThat(logFiles()).isEqualTo(damaged);
            assertThat(logged.text()).contains(segment() + " does not have its", RejoinRemedy.EMPTYING,
                    "rejoin acceptor 0");

            Files.move(store(), directory.resolve("aside"));
            cluster.start(VICTIM);
            cluster.rejoin(VICTIM);
            until(() -> erasures.latest().complete());
        }
    }

    @Test
    void s10ItHelpsNoEmptiedAcceptorsToFormASecondLog() throws Exception {
        try (InProcessCluster cluster = withStoppedVictim(2)) {
            cluster.stopAll();
            cluster.wipe("replica-1");
            Files.move(directory.resolve(VICTIM + "/learner"), directory.resolve("aside"));
            Files.delete(store().resolve("identity.properties"));
            List.of(VICTIM, "replica-1").forEach(cluster::start);

            await().during(Duration.ofSeconds(1)).until(() -> cluster.acceptor("replica-1").status() == Status.FORMING);
        }
    }

    @Test
    void aLoneReplicaServesItsLogAndVotesAgainWithAFileThatIsPutBack() throws Exception {
        try (InProcessCluster cluster = withStoppedVictim(1)) {
            Path away = Files.move(segment(), directory.resolve("away"));
            cluster.start(VICTIM);
            assertThat(cluster.acceptor(VICTIM).rejoin().remedy()).isEqualTo(RejoinRemedy.NEW_CLUSTER);
            assertThat(cluster.node(VICTIM).learner().log().get(1)).isNotNull();

            cluster.stop(VICTIM);
            Files.move(away, segment());
            cluster.start(VICTIM);
            cluster.submit(1);
            assertThat(cluster.read(VICTIM)).isEqualTo(cluster.submitted());
        }
    }

    @Test
    void aStoreThatMayBeSoundRefusesTheStart() throws Exception {
        try (InProcessCluster cluster = withStoppedVictim(1)) {
            Path identity = store().resolve("identity.properties");
            String own = Files.readString(identity);
            Files.writeString(identity, own.replace("format=3", "format=4").replaceAll("checksum=.*", ""));
            requireRefusal(cluster, VICTIM, "its format is 4");
            StoreIdentity read = StoreIdentity.parse(own);
            Files.write(identity,
                    new StoreIdentity("other", read.role(), read.id(), read.storageId(), read.tag()).toLines());
            requireRefusal(cluster, VICTIM, "which holds the store of");
            Files.writeString(identity, own);
            try (FileChannel file = FileChannel.open(store().resolveSibling("lock"), StandardOpenOption.WRITE);
                    var _ = file.lock()) {
                requireRefusal(cluster, VICTIM, "another process uses");
            }
            // Permissions do not bind root, but nobody can open a link to itself.
            for (Path file : logFiles().keySet()) {
                Path away = Files.move(file, directory.resolve("away"));
                Files.createSymbolicLink(file, file);
                requireRefusal(cluster, VICTIM, file.toString());
                Files.delete(file);
                Files.move(away, file);
            }
        }
    }

    @Test
    void anAcceptorWithoutOtherRolesRefusesTheStart() throws Exception {
        try (DamagedCluster cluster = new DamagedCluster(directory, 1)) {
            cluster.nodes.stop("acceptor-0");
            Files.delete(directory.resolve("acceptor-0/acceptor/store").resolve(SEGMENT));
            requireRefusal(cluster.nodes, "acceptor-0", "no segment in");
        }
    }

    private static void requireRefusal(InProcessCluster cluster, String name, String cause) {
        assertThatThrownBy(() -> cluster.start(name), "a start despite %s", cause)
                .isInstanceOf(StoreUnusableException.class).hasMessageContaining(cause);
    }
}
