package io.synod.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.Ballot;
import io.synod.protocol.Bytes;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import io.synod.protocol.StorageId;
import io.synod.protocol.codec.RejectReason;
import io.synod.protocol.membership.Continuation;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.Heartbeat;
import io.synod.protocol.message.Report;
import io.synod.protocol.message.Repropose;
import io.synod.protocol.message.Submit;
import io.synod.runtime.setup.NodeSettings;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * How nodes learn of the newest membership, and that they act on nothing that rests on one which they do not know
 * (rules M3, M18).
 */
class MembershipExchangeTests {

    private static final ClusterLayout LAYOUT = new ClusterLayout(1, 2, 1, false);
    private static final Levels FORMER_BUILD = new Levels(Levels.OLDEST, Levels.OLDEST);
    private static final NodeId LEARNER = NodeId.of(NodeType.LEARNER, 0);
    private static final Ballot BALLOT = new Ballot(1, 1, 200);
    private static final Submit SUBMIT = new Submit(LogId.UNKNOWN, 1, Bytes.ofUtf8("entries"));

    private final TestCluster cluster = new TestCluster(LAYOUT);
    private final TestCluster.Host proposer = cluster.start(NodeType.PROPOSER, 1, 200);
    private final TestCluster.Host learner = cluster.start(NodeType.LEARNER, 0, 300);

    private static Memberships formed(int level, long store) {
        return Memberships.formed(Membership.configured(level, LAYOUT, Quorums.majority(1), 1)
                .formed(List.of(new StorageId(1, store))), null);
    }

    private void adopt(TestCluster.Host host, Memberships memberships) {
        host.role().onNextRound.add(effects -> effects.adopt(memberships));
    }

    @Test
    void whatANewerMembershipSaysWaitsUntilItIsKnown() {
        cluster.meet(proposer, learner);
        Memberships formed = formed(Levels.OLDEST, 7);
        adopt(proposer, formed);
        proposer.role().sendNextRound(LEARNER, new Heartbeat(LogId.UNKNOWN, BALLOT, 1));
        cluster.settle();
        assertThat(learner.role().messages()).isEmpty();
        assertThat(learner.node.counters().rejected(RejectReason.OLD_MEMBERSHIP)).isPositive();
        assertThat(learner.role().memberships.getLast()).isEqualTo(formed);

        proposer.role().sendNextRound(LEARNER, new Heartbeat(LogId.UNKNOWN, BALLOT, 2));
        cluster.settle();
        assertThat(learner.role().messages()).containsExactly(new Heartbeat(LogId.UNKNOWN, BALLOT, 2));
    }

    @Test
    void whoKnowsMoreActsOnWhatIsSaidAndTellsTheOther() {
        cluster.meet(proposer, learner);
        adopt(learner, formed(Levels.OLDEST, 7));
        proposer.role().sendNextRound(LEARNER, new Heartbeat(LogId.UNKNOWN, BALLOT, 1));
        cluster.settle();
        assertThat(learner.role().messages()).containsExactly(new Heartbeat(LogId.UNKNOWN, BALLOT, 1));
        assertThat(proposer.role().memberships.getLast()).isEqualTo(formed(Levels.OLDEST, 7));
    }

    @Test
    void aMembershipIsToldOnceWhatItRestsOnIsDurable() {
        cluster.meet(proposer, learner);
        learner.reportsAtOnce = false;
        learner.role().onNextRound.add(effects -> {
            effects.write(new RecordingRole.TestWrite(1));
            effects.adopt(formed(Levels.OLDEST, 7));
        });
        proposer.role().sendNextRound(LEARNER, new Heartbeat(LogId.UNKNOWN, BALLOT, 1));
        cluster.settle();
        assertThat(learner.role().memberships.getLast()).isEqualTo(formed(Levels.OLDEST, 7));
        assertThat(proposer.role().memberships.getLast().number()).isZero();

        learner.node.committed(1, cluster.now);
        proposer.role().sendNextRound(LEARNER, new Heartbeat(LogId.UNKNOWN, BALLOT, 2));
        cluster.settle();
        assertThat(proposer.role().memberships.getLast()).isEqualTo(formed(Levels.OLDEST, 7));
    }

    @Test
    void aMembershipOfAnotherLogIsNotTakenOver() {
        cluster.meet(proposer, learner);
        Memberships own = Memberships.configured(new LogId(5), formed(Levels.OLDEST, 7).newest());
        adopt(learner, new Memberships(own.logId(), LogId.UNKNOWN,
                Membership.configured(Levels.OLDEST, LAYOUT, Quorums.majority(1), 1), 1, null, 1));
        adopt(proposer, formed(Levels.OLDEST, 7));
        cluster.settle();
        proposer.role().sendNextRound(LEARNER, new Heartbeat(LogId.UNKNOWN, BALLOT, 1));
        cluster.settle();
        assertThat(learner.role().memberships.getLast().logId()).isEqualTo(new LogId(5));
    }

    private TestCluster.Host startOther(Levels levels) {
        return cluster.start(
                NodeSettings.of(NodeType.PROPOSER, 0, 400, TestCluster.CLUSTER, LAYOUT, TestCluster.DATAGRAM_BYTES)
                        .withHeapBuffers()
                        .withLevels(levels));
    }

    private TestCluster.Host startFormerLearner() {
        return cluster.start(
                NodeSettings.of(NodeType.LEARNER, 0, 401, TestCluster.CLUSTER, LAYOUT, TestCluster.DATAGRAM_BYTES)
                        .withHeapBuffers().withLevels(FORMER_BUILD));
    }

    private void sayTwice(TestCluster.Host host) {
        for (int i = 0; i < 2; i++) {
            host.role().sendNextRound(LEARNER, new Heartbeat(LogId.UNKNOWN, new Ballot(1, 0, 400), 1));
            cluster.settle();
        }
    }

    @Test
    void aNodeThatMeetsALaterLevelStopsBeforeItActsOnAnything() {
        TestCluster.Host former = startFormerLearner();
        TestCluster.Host newer = startOther(new Levels(Levels.LINKS, Levels.LINKS));
        adopt(newer, formed(Levels.LINKS, 7));
        sayTwice(newer);
        assertThat(former.role().messages()).isEmpty();
        assertThat(former.node.failure()).isInstanceOf(IncompatibleNodeException.class)
                .hasMessageContaining("speaks protocol level 3, and this build speaks only 2");
    }

    @Test
    void aNodeThatMeetsAnEarlierLevelStopsToo() {
        TestCluster.Host newer = startOther(new Levels(Levels.LINKS, Levels.LINKS));
        adopt(learner, formed(Levels.OLDEST, 7));
        learner.role().sendNextRound(newer.name, new Report(new StorageId(1, 1), new LogId(1), 1, List.of()));
        cluster.settle();
        learner.role().sendNextRound(newer.name, new Report(new StorageId(1, 1), new LogId(1), 1, List.of()));
        cluster.settle();
        assertThat(newer.node.failure()).isInstanceOf(IncompatibleNodeException.class).hasMessageContaining("level 2");
    }

    private TestCluster.Host startClient(Levels levels) {
        return cluster.start(
                NodeSettings.of(NodeType.CLIENT, 0, 900, TestCluster.CLUSTER, LAYOUT, TestCluster.DATAGRAM_BYTES)
                        .withHeapBuffers()
                        .withLevels(levels));
    }

    @Test
    void aClientLearnsWhichLevelItLacks() {
        int[][] clusterAndClient = {{Levels.LINKS, Levels.OLDEST}, {Levels.OLDEST, Levels.LINKS}};
        for (int[] pair : clusterAndClient) {
            TestCluster.Host member = startOther(new Levels(pair[0], pair[0]));
            adopt(member, formed(pair[0], 7));
            TestCluster.Host client = startClient(new Levels(pair[1], pair[1]));
            client.role().sendNextRound(member.name, SUBMIT);
            cluster.settle();
            assertThat(member.role().messages()).isEmpty();
            assertThat(client.node.failure()).isInstanceOf(IncompatibleNodeException.class).hasMessageContaining(
                    "speaks protocol level " + pair[0] + ", and this build speaks only " + pair[1]);
        }
    }

    /**
     * An application runs on while the cluster recovers from the loss of a quorum. Changes of members count anew then.
     */
    @Test
    void aClientGoesOnWithTheLogThatContinuesItsOwn() {
        Memberships former = formed(Levels.OLDEST, 7);
        Membership first = former.newest();
        Membership second = new Membership(2, first.level(), false, first.quorums(), 1, first.acceptors(),
                first.proposers(), first.learners());
        TestCluster.Host client = startClient(Levels.OWN);
        adopt(client, former.decided(second, Memberships.ALPHA, 40));
        Memberships recovered = Memberships.formed(first, new Continuation(former.logId(), 41));
        adopt(proposer, recovered);
        for (int i = 0; i < 3; i++) {
            client.role().sendNextRound(proposer.name, SUBMIT);
            cluster.settle();
        }
        assertThat(client.role().memberships.getLast()).isEqualTo(recovered);
        assertThat(proposer.role().messages()).contains(SUBMIT);
    }

    @Test
    void aClientThatMetTheClusterBeforeItsLogWasFormedLearnsItToo() {
        TestCluster.Host member = startOther(new Levels(Levels.LINKS, Levels.LINKS));
        TestCluster.Host client = startClient(FORMER_BUILD);
        client.role().sendNextRound(member.name, SUBMIT);
        cluster.settle();
        assertThat(client.node.failure()).isNull();

        adopt(member, formed(Levels.LINKS, 7));
        cluster.settle();
        client.role().sendNextRound(member.name, SUBMIT);
        cluster.settle();
        assertThat(client.node.failure()).isInstanceOf(IncompatibleNodeException.class);
    }

    @Test
    void m26AClientOfLevel4WorksWithMembersOfAHigherLevel() {
        TestCluster.Host member = startOther(Levels.OWN);
        Memberships formed = formed(Levels.RETENTION, 7);
        adopt(member, formed);
        TestCluster.Host client = startClient(new Levels(Levels.OLDEST, Levels.BOUND));
        for (int i = 0; i < 3; i++) {
            client.role().sendNextRound(member.name, SUBMIT);
            cluster.settle();
        }

        assertThat(client.node.failure()).isNull();
        assertThat(client.role().memberships.getLast().logId()).isEqualTo(formed.logId());
        assertThat(client.role().memberships.getLast().newest()).isEqualTo(formed.newest().atLevel(Levels.BOUND));
        assertThat(member.role().messages()).contains(SUBMIT);
    }

    /** It begins at its lower level, which the others have left behind. */
    @Test
    void whoSpeaksTheClustersLevelJoinsAlsoWhereNobodySpeaksItsLowerOne() {
        TestCluster.Host member = startOther(new Levels(Levels.LINKS, Levels.LINKS));
        adopt(member, formed(Levels.LINKS, 7));
        TestCluster.Host client = startClient(new Levels(Levels.OLDEST, Levels.LINKS));
        for (int i = 0; i < 3; i++) {
            client.role().sendNextRound(member.name, SUBMIT);
            cluster.settle();
        }
        assertThat(client.node.failure()).isNull();
        assertThat(member.role().messages()).contains(SUBMIT);
    }

    @Test
    void aNodeThatCountsOtherQuorumsThanTheLogStops() {
        TestCluster.Host other = cluster.start(
                NodeSettings.of(NodeType.PROPOSER, 0, 400, TestCluster.CLUSTER, new ClusterLayout(3, 2, 1, false),
                        TestCluster.DATAGRAM_BYTES).withHeapBuffers().withQuorums(new Quorums(3, 1, 3)));
        Membership byMajorities = Membership
                .configured(Levels.OLDEST, new ClusterLayout(3, 2, 1, false), Quorums.majority(3), 1)
                .formed(List.of(new StorageId(1, 1), new StorageId(1, 2), new StorageId(1, 3)));
        other.role().onNextRound.add(effects -> effects.adopt(Memberships.formed(byMajorities, null)));
        cluster.settle();
        assertThat(other.node.failure()).isInstanceOf(IncompatibleNodeException.class)
                .hasMessageContaining("formed by 3 acceptors with a phase-1 quorum of 2")
                .hasMessageContaining(
                        "configured with 3 acceptors with a phase-1 quorum of 1 and a phase-2 quorum of 3");
    }

    @Test
    void whoeverKnowsNoMembershipStopsNobody() {
        TestCluster.Host former = startFormerLearner();
        sayTwice(startOther(new Levels(Levels.LINKS, Levels.LINKS)));
        assertThat(former.role().messages()).isEmpty();
        assertThat(former.node.failure()).isNull();
        assertThat(former.node.counters().rejected(RejectReason.VERSION)).isPositive();
    }

    @Test
    void nodesOfTwoLevelsSpeakTheLowerOne() {
        TestCluster.Host newer = startOther(new Levels(Levels.OLDEST, Levels.LINKS));
        cluster.meet(newer, learner);
        Heartbeat heartbeat = new Heartbeat(LogId.UNKNOWN, new Ballot(1, 0, 400), 1);
        newer.role().sendNextRound(LEARNER, heartbeat);
        cluster.settle();
        assertThat(learner.role().messages()).containsExactly(heartbeat);
        assertThat(learner.node.failure()).isNull();
    }

    private TestCluster.Host startContinuing(NodeType type, Continuation continuation) {
        return cluster.start(NodeSettings.of(type, 0, 500, TestCluster.CLUSTER, LAYOUT, TestCluster.DATAGRAM_BYTES)
                .withHeapBuffers().withContinuation(continuation));
    }

    @Test
    void m16ANodeThatTakesOverSomethingElseThanTheLogStopsAndSaysBoth() {
        Membership first = formed(Levels.OLDEST, 7).newest();
        LogId ended = new LogId(0xE);
        Memberships recovered = Memberships.formed(first, new Continuation(ended, 12));
        Memberships changed = recovered.decided(new Membership(2, first.level(), false, first.quorums(), 1,
                first.acceptors(), first.proposers(), first.learners()), Memberships.ALPHA, 40);
        for (Memberships log : List.of(recovered, changed)) {
            TestCluster.Host same = startContinuing(NodeType.LEARNER, new Continuation(ended, 12));
            TestCluster.Host more = startContinuing(NodeType.ACCEPTOR, new Continuation(ended, 21));
            TestCluster.Host storeless = startContinuing(NodeType.PROPOSER, new Continuation(ended, 21));
            adopt(same, log);
            adopt(more, log);
            adopt(storeless, log);
            cluster.settle();
            assertThat(same.node.failure()).isNull();
            assertThat(storeless.node.failure()).isNull();
            assertThat(more.node.failure()).isInstanceOf(IncompatibleNodeException.class).hasMessageContainingAll(
                    "continues log " + ended + " after instance 12", "paxos.cluster.continues=" + ended + ":21");
        }
        TestCluster.Host alone = startContinuing(NodeType.LEARNER, new Continuation(ended, 21));
        adopt(alone, formed(Levels.OLDEST, 7));
        cluster.settle();
        assertThat(alone.node.failure()).hasMessageContaining("continues no other");
    }

    /** Such an acceptor kept no memberships, and told others later that the log continues none. */
    @Test
    void m16NobodyStopsForAContinuationThatAnEarlierBuildForgotInARejoin() {
        Continuation continuation = new Continuation(new LogId(0xE), 12);
        Memberships recovered = Memberships.formed(formed(Levels.OLDEST, 7).newest(), continuation);
        Membership rejoined = recovered.newest().formed(List.of(new StorageId(2, 8)));
        Memberships told = new Memberships(recovered.logId(), LogId.UNKNOWN, rejoined, 1, null, 1);
        TestCluster.Host host = startContinuing(NodeType.LEARNER, continuation);
        // In the end no membership names the store of that rejoin any more.
        for (int number = 2; number <= 4; number++) {
            adopt(host, told);
            cluster.settle();
            assertThat(host.node.failure()).isNull();
            Membership first = recovered.newest();
            told = told.decided(new Membership(number, first.level(), false, first.quorums(), 1, first.acceptors(),
                    first.proposers(), first.learners()), Memberships.ALPHA, 2_000L * number);
        }
    }

    /**
     * Its lists become those of all with the first change, which a rejoin makes without an operator who names anybody.
     */
    @Test
    void aProposerKeepsTheLearnersAndProposersThatOnlyAcceptorsList() {
        ClusterLayout ofAcceptors = new ClusterLayout(1, 3, 3, false);
        adopt(proposer, Memberships.formed(Membership.configured(Levels.OLDEST, ofAcceptors, Quorums.majority(1), 2)
                .formed(List.of(new StorageId(1, 7))), null));
        cluster.settle();
        assertThat(proposer.node.failure()).isNull();
        assertThat(proposer.node.memberships().newest().layout()).isEqualTo(ofAcceptors);
        assertThat(proposer.node.memberships().newest().trimQuorum()).isEqualTo(2);
    }

    /** The others have restarted with a configuration that lacks it, and no membership that they remember has it. */
    @Test
    void m24ANodeThatNobodyKnowsAnyMoreIsToldTheMembersAndNotActedOn() {
        TestCluster.Host removed = cluster.start(NodeSettings.of(NodeType.LEARNER, 1, 600, TestCluster.CLUSTER,
                new ClusterLayout(1, 2, 2, false), TestCluster.DATAGRAM_BYTES).withHeapBuffers());
        Memberships known = formed(Levels.OLDEST, 7);
        Runnable speak = () -> {
            for (int i = 0; i < 5; i++) {
                removed.role().sendNextRound(proposer.name, new Repropose(1, 1));
                cluster.now += 100_000_000;
                cluster.settle();
            }
        };
        adopt(proposer, known);
        speak.run();
        assertThat(cluster.recordedFor(removed.name)).as("before members have changed").isEmpty();

        Membership first = known.newest();
        Memberships changed = known.decided(new Membership(2, first.level(), false, first.quorums(), 1,
                first.acceptors(), first.proposers(), first.learners()), Memberships.ALPHA, 40);
        adopt(proposer, changed);
        speak.run();
        assertThat(removed.role().memberships.getLast()).isEqualTo(changed);
        assertThat(cluster.recordedFor(removed.name)).extracting(TestCluster.Datagram::learned)
                .containsOnly(removed.address);
        assertThat(proposer.role().messages()).isEmpty();
    }
}
