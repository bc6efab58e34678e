package io.synod.udp.address;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.Levels;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.Member;
import io.synod.protocol.membership.Membership;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.security.Security;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PeerDirectoryTests {

    private static final NodeId NAMED = NodeId.of(NodeType.ACCEPTOR, 0);
    private static final NodeId LITERAL = NodeId.of(NodeType.PROPOSER, 0);

    private final List<String> moves = new ArrayList<>();
    private final AtomicInteger lookups = new AtomicInteger();
    private @Nullable String found;
    private final PeerDirectory directory = new PeerDirectory(
            Map.of(NAMED, PeerAddress.parse("acceptor.example:7700"), LITERAL, PeerAddress.parse("127.0.0.1:7600")),
            this::lookUp, (peer, before) -> moves.add(before + " -> " + peer.address()));

    private InetAddress lookUp(String host) throws UnknownHostException {
        lookups.incrementAndGet();
        if (found == null) {
            throw new UnknownHostException("the resolver is down");
        }
        return InetAddress.ofLiteral(found);
    }

    @Test
    void anAddressByNumberIsThereAtOnceAndNobodyIsAsked() {
        assertThat(directory.address(LITERAL)).isEqualTo(new InetSocketAddress("127.0.0.1", 7_600));
        assertThat(lookups).hasValue(0);
    }

    @Test
    void aNameThatIsNotResolvedIsMissingWithTheReasonAndAskedForAgain() {
        directory.resolve();
        assertThat(directory.address(NAMED)).isNull();
        assertThat(directory.missing()).singleElement().satisfies(peer -> {
            assertThat(peer.node()).isEqualTo(NAMED);
            assertThat(peer.problem()).contains("acceptor.example", "the resolver is down");
        });
        directory.resolve();
        assertThat(moves).as("the same problem is told once").containsExactly("null -> null");
        found = "192.0.2.1";
        directory.resolve();
        assertThat(directory.address(NAMED)).isEqualTo(new InetSocketAddress("192.0.2.1", 7_700));
        assertThat(directory.missing()).isEmpty();
    }

    @Test
    void aSilentPeerIsLookedUpAgainAndFoundElsewhere() {
        found = "192.0.2.1";
        directory.resolve();
        found = "192.0.2.2";
        directory.resolve();
        assertThat(directory.address(NAMED)).isEqualTo(new InetSocketAddress("192.0.2.2", 7_700));
        assertThat(moves).containsExactly("null -> /192.0.2.1:7700", "/192.0.2.1:7700 -> /192.0.2.2:7700");
    }

    @Test
    void aPeerThatIsNotSilentIsLookedUpOnlySometimes() {
        directory.setSilence(_ -> 0);
        found = "192.0.2.1";
        for (int i = 0; i < 3 * PeerDirectory.LOOKUPS_PER_FULL; i++) {
            directory.resolve();
        }
        assertThat(lookups).hasValue(3);
    }

    @Test
    void anAddressThatWasGoodIsKeptWhileTheResolverIsDown() {
        found = "192.0.2.1";
        directory.resolve();
        found = null;
        directory.resolve();
        assertThat(directory.address(NAMED)).isEqualTo(new InetSocketAddress("192.0.2.1", 7_700));
        assertThat(directory.peers()).filteredOn(peer -> peer.node().equals(NAMED)).singleElement()
                .satisfies(peer -> assertThat(peer.problem()).contains("the resolver is down"));
    }

    @Test
    void namesAreResolvedOnAWorker() throws InterruptedException {
        CountDownLatch asked = new CountDownLatch(1);
        String[] thread = new String[1];
        PeerDirectory own = new PeerDirectory(Map.of(NAMED, PeerAddress.parse("a.example:1")), _ -> {
            thread[0] = Thread.currentThread().getName();
            asked.countDown();
            throw new UnknownHostException("no");
        }, (_, _) -> {});
        own.start();
        assertThat(asked.await(10, TimeUnit.SECONDS)).isTrue();
        assertThat(thread[0]).isEqualTo("synod-worker/paxos-resolver");
        own.close();
    }

    @Test
    void nobodyIsAtAnIdThatIsNotConfigured() {
        assertThat(directory.address(NodeId.of(NodeType.ACCEPTOR, 1))).isNull();
        assertThat(directory.address(NodeId.of(NodeType.REPLICA, 0))).isNull();
        assertThat(directory.address(NodeId.client(5))).isNull();
    }

    @Test
    void aMembershipSaysWhereItsMembersAre() {
        NodeId known = NodeId.of(NodeType.ACCEPTOR, 0);
        NodeId added = NodeId.of(NodeType.ACCEPTOR, 2);
        PeerDirectory directory = new PeerDirectory(Map.of(known, PeerAddress.parse("127.0.0.1:7700")),
                NameResolver.system(), (_, _) -> {});
        List<Member> acceptors = List.of(Member.of(0), new Member(2, new StorageId(1, 1), "127.0.0.1:7999", ""));

        directory
                .use(new Membership(2, Levels.OLDEST, false, Quorums.majority(2), 1, acceptors, List.of(), List.of()));

        assertThat(directory.address(known)).isEqualTo(new InetSocketAddress("127.0.0.1", 7700));
        assertThat(directory.address(added)).isEqualTo(new InetSocketAddress("127.0.0.1", 7999));
        assertThat(directory.peers()).extracting(PeerDirectory.Peer::node).containsExactly(known, added);
    }

    @Test
    void anAddressThatIsNoneChangesNothing() {
        NodeId acceptor = NodeId.of(NodeType.ACCEPTOR, 0);
        PeerAddress own = new PeerAddress("127.0.0.1", 7_700);
        try (PeerDirectory directory = new PeerDirectory(Map.of(acceptor, own), NameResolver.system(), (_, _) -> {})) {
            Member nowhere = new Member(0, StorageId.UNKNOWN, "nowhere", "");
            directory.use(new Membership(2, 2, false, Quorums.majority(1), 1, List.of(nowhere), List.of(nowhere),
                    List.of(nowhere)));
            assertThat(directory.address(acceptor)).isEqualTo(own.literal());
        }
    }

    @Test
    void theResolverLeavesTheCacheTimesOfTheApplicationsJvmAlone() throws UnknownHostException {
        var _ = NameResolver.system().resolve("localhost");

        assertThat(Security.getProperty("networkaddress.cache.ttl")).isNull();
    }
}
