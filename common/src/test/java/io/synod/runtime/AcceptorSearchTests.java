package io.synod.runtime;

import static io.synod.runtime.AcceptorSearch.TURN_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.Ballot;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.Ids;
import io.synod.protocol.Levels;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.Continuation;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.protocol.message.Challenge;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node is configured with three acceptors, and has joined a log that has only acceptor 1 (rule R2). */
class AcceptorSearchTests {

    private static final ClusterLayout CONFIGURED = new ClusterLayout(3, 1, 1, false);
    private static final NodeId MEMBER = CONFIGURED.acceptor(1);
    private static final long STEP_NANOS = 50_000_000;
    private static final Memberships FIRST = log(Levels.BOUND, 2, 10, null);
    private static final Memberships SECOND = log(Levels.BOUND, 1, 20, FIRST);

    private final TestCluster cluster = new TestCluster(CONFIGURED);
    private long incarnations = 1_000;

    private static Memberships log(int level, int acceptor, long store, @Nullable Memberships former) {
        ClusterLayout layout = new ClusterLayout(Ids.of(List.of(acceptor)), Ids.below(1), Ids.below(1), false);
        return Memberships.formed(
                Membership.configured(level, layout, Quorums.majority(1), 1)
                        .formed(LongStream.range(store, store + 3).mapToObj(id -> new StorageId(1, id)).toList()),
                former == null ? null : new Continuation(former.logId(), 4));
    }

    private TestCluster.Host start(NodeType type, int id, Memberships log) {
        TestCluster.Host host = cluster.start(type, id, incarnations++);
        host.role().onNextRound.add(effects -> effects.adopt(log));
        cluster.settle();
        return host;
    }

    private void pass(long nanos, Runnable step) {
        for (long end = cluster.now + nanos; cluster.now < end; cluster.now += STEP_NANOS) {
            step.run();
            cluster.settle();
        }
    }

    /** Like a real role, the node's role talks only to the member. */
    private void callMember(TestCluster.Host node, long nanos) {
        pass(nanos, () -> node.role().sendNextRound(MEMBER, new Challenge(-1)));
    }

    @ParameterizedTest
    @CsvSource({"CLIENT,2,2", "CLIENT,4,4", "CLIENT,4,2", "CLIENT,2,4", "PROPOSER,2,2", "PROPOSER,4,4", "LEARNER,2,2"})
    void r2ANodeFindsTheNextLogAtAnAcceptorOfItsConfiguration(NodeType type, int ownLevel, int nextLevel) {
        TestCluster.Host node = start(type, 0, log(ownLevel, 1, 20, null));
        Memberships next = log(nextLevel, 2, 30, null);
        start(NodeType.ACCEPTOR, 2, next);
        // The former member still answers, but it has an empty store.
        cluster.start(NodeType.ACCEPTOR, 1, incarnations++);
        callMember(node, 2 * TURN_NANOS);
        assertThat(node.node.memberships()).isEqualTo(next);
    }

    @Test
    void r2ANodeTriesTheAddressesOfItsConfiguration() {
        TestCluster.Host client = start(NodeType.CLIENT, 0, SECOND);
        client.moved.add(MEMBER);
        Memberships next = log(Levels.BOUND, 1, 30, SECOND);
        start(NodeType.ACCEPTOR, 1, next);
        callMember(client, 3 * TURN_NANOS);
        assertThat(client.node.memberships()).isEqualTo(next);
    }

    @Test
    void aNodeReturnsToTheAddressesOfItsLog() {
        TestCluster.Host client = start(NodeType.CLIENT, 0, SECOND);
        callMember(client, 5 * TURN_NANOS / 2);
        assertThat(client.addressedBy).isNull();
        callMember(client, TURN_NANOS);
        assertThat(client.addressedBy).isEqualTo(SECOND);
    }

    @Test
    void r2ALeftOutAcceptorLeadsNoNodeBackIntoALogThatEndedTwoRecoveriesAgo() {
        TestCluster.Host client = start(NodeType.CLIENT, 0, SECOND);
        Memberships third = log(Levels.BOUND, 1, 30, SECOND);
        cluster.meet(client, start(NodeType.ACCEPTOR, 1, third));
        callMember(client, TURN_NANOS);
        cluster.hosts.remove(MEMBER);
        TestCluster.Host leftOut = start(NodeType.ACCEPTOR, 2, FIRST);
        callMember(client, 3 * TURN_NANOS);
        assertThat(client.node.silentNanos(leftOut.name, cluster.now)).isLessThan(TURN_NANOS);
        assertThat(client.node.memberships()).isEqualTo(third);
        assertThat(leftOut.role().messages()).isEmpty();
    }

    @Test
    void aNodeThatHearsItsQuorumAsksNobodyElse() {
        TestCluster.Host proposer = start(NodeType.PROPOSER, 0, SECOND);
        TestCluster.Host member = start(NodeType.ACCEPTOR, 1, SECOND);
        pass(3 * TURN_NANOS, () -> member.role().sendNextRound(proposer.name,
                new AcceptorBeacon(new StorageId(1, 21), SECOND.logId(), AcceptorBeacon.Status.VOTING, Ballot.NONE,
                        Ballot.NONE, 0, 0, 0, 0, 0, false)));
        assertThat(cluster.recordedFor(CONFIGURED.acceptor(2))).isEmpty();
    }

    @Test
    void theTimeInWhichAClientIsIdleDoesNotCountAsSilence() {
        TestCluster.Host client = start(NodeType.CLIENT, 0, SECOND);
        pass(2 * TURN_NANOS, () -> {});
        cluster.now += 2 * TURN_NANOS;
        callMember(client, TURN_NANOS / 2);
        assertThat(cluster.recordedFor(CONFIGURED.acceptor(2))).isEmpty();
    }
}
