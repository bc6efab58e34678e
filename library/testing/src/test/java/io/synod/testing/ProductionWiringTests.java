package io.synod.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.Codec;
import io.synod.Command;
import io.synod.Query;
import io.synod.Replicated;
import io.synod.Synod;
import io.synod.SynodException;
import io.synod.acceptor.view.AcceptorView;
import io.synod.embedded.EmbeddedSynod;
import io.synod.node.ServerNode;
import io.synod.node.learner.checkpoint.CheckpointStore;
import io.synod.protocol.entry.ObjectLayout;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A test's cluster has no way to heal that embedded members lack, and lacks none that they have. */
@Timeout(90)
class ProductionWiringTests {

    private static final ConditionFactory SOON =
            await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(10));

    /**
     * All that may differ: the transport with its addresses, the places and reserves of the disks, and that a member
     * without sockets does not log routine changes.
     */
    private static final Set<String> EXCHANGED =
            Set.of("HttpPort.listener", "PeerDirectory.resolver", "Placement.hasSockets",
                    "paxos.cluster.replicas", "paxos.acceptor.data-directory", "paxos.learner.data-directory",
                    "paxos.acceptor.free-bytes-min", "paxos.learner.free-bytes-min", "Logger.least");

    interface Price {
        @Command
        void set(long amount);

        @Query
        long get();
    }

    /** Stands for an object whose command depends on its host by mistake. */
    static final class WithLocalTax implements Price {
        private transient long tax;
        private long amount;

        @Override
        public void set(long newAmount) {
            amount = newAmount + tax;
        }

        @Override
        public long get() {
            return amount;
        }
    }

    private static Replicated<Price> copyAt(Synod synod, long tax) {
        WithLocalTax price = new WithLocalTax();
        price.tax = tax;
        return synod.replicate("price", Price.class, price);
    }

    @Test
    void onlyTheTransportAndTheDisksDifferFromAnEmbeddedMember(@TempDir Path directory) {
        String addresses = Stream.generate(() -> ThreadLocalRandom.current().nextInt(26_000, 27_000)).distinct()
                .filter(ProductionWiringTests::isFree).limit(3).map(port -> "127.0.0.1:" + port)
                .collect(Collectors.joining(","));
        try (Synod embedded = EmbeddedSynod.member(0, addresses).directory(directory).start();
                TestCluster cluster = TestCluster.start(3)) {
            Map<String, String> production = Wiring.of(embedded);
            assertThat(production).containsEntry("LearnerOnDisk.fetcher", "MissingCheckpoints");

            for (Synod client : List.of(cluster.synod(), cluster.connectBeside(0))) {
                Map<String, String> differences = differences(production, Wiring.of(client));
                assertThat(differences.keySet()).as("%s", differences).isEqualTo(new TreeSet<>(EXCHANGED));
            }
        }
    }

    private static boolean isFree(int port) {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (DatagramSocket _ = new DatagramSocket(port, loopback);
                ServerSocket _ = new ServerSocket(port + 1_000, 1, loopback)) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private static Map<String, String> differences(Map<String, String> production, Map<String, String> test) {
        Map<String, String> differences = new TreeMap<>();
        Stream.concat(production.keySet().stream(), test.keySet().stream())
                .filter(name -> !Objects.equals(production.get(name), test.get(name)))
                .forEach(name -> differences.put(name, production.get(name) + " in production, " + test.get(name)));
        return differences;
    }

    /** A copy stores its snapshot at its own member, so only the members' exchange can bring it to another member. */
    @Test
    @Tag("slow")
    void aCopyThatDiffersHealsThroughItsOwnMember() {
        try (TestCluster cluster = TestCluster.start(3)) {
            List<Synod> clients = List.of(cluster.synod(), cluster.connect(), cluster.connect());
            assertThat(clients).map(client -> Wiring.memberOf(client).core().description().id())
                    .containsExactly(0, 1, 2);
            List<Replicated<Price>> copies = new ArrayList<>();
            for (Synod client : clients) {
                copies.add(copyAt(client, copies.size() == 2 ? 1 : 0));
                assertThat(copies.getLast().read().get()).isZero();
            }

            copies.getFirst().call().set(5);

            SOON.ignoreExceptionsInstanceOf(SynodException.class).until(() -> copies.getLast().read().get() == 5);
            assertThat(hasSnapshot(clients.getLast())).isTrue();
        }
    }

    private static boolean hasSnapshot(Synod client) {
        CheckpointStore store = Objects.requireNonNull(Wiring.memberOf(client).learner().checkpoints());
        return store.newest(ObjectLayout.SNAPSHOTS + "price") != null;
    }

    @Test
    void aRestartedMemberTakesFromTheOtherMembersWhatAcceptorsHaveTrimmed() {
        try (TestCluster cluster = TestCluster.start(3, Map.of("paxos.learner.trim-every", "4"))) {
            Synod beside = cluster.connectBeside(2);
            Replicated<Price> copy = copyAt(cluster.synod(), 0);
            copy.call().set(1);
            ServerNode former = Wiring.memberOf(beside);
            cluster.kill(2);
            long missed = former.learner().log().last() + 1;
            List<Synod> others = List.of(cluster.connectBeside(0), cluster.connectBeside(1));
            SOON.until(() -> {
                copy.call().set(2);
                return others.stream().allMatch(other -> trimPoint(Wiring.memberOf(other)) > missed);
            });
            copy.call().set(3);

            cluster.restart(2);

            ServerNode restarted = Wiring.memberOf(beside);
            assertThat(restarted.core().description().id()).isEqualTo(2);
            SOON.until(() -> restarted.learner().log().last() >= copy.applied());
            assertThat(restarted.learner().log().get(missed)).isNotNull();
            assertThat(copyAt(beside, 0).read().get()).isEqualTo(3);
        }
    }

    private static long trimPoint(ServerNode member) {
        AcceptorView view = member.views().current(member.acceptor().probe(), AcceptorView.class);
        return view == null ? 0 : view.trimPoint();
    }

    @Test
    void aClientUsesTheNextMemberOnlyWhileItsOwnIsAway() {
        try (TestCluster cluster = TestCluster.start(3)) {
            Synod beside = cluster.connectBeside(2);
            beside.log(Codec.TEXT).append("first").join();
            cluster.pause(2);
            assertThat(Wiring.memberOf(beside).core().description().id()).isZero();
            assertThat(copyAt(beside, 0).read().get()).isZero();

            cluster.resume(2);
            assertThat(Wiring.memberOf(beside).core().description().id()).isEqualTo(2);
        }
    }
}
