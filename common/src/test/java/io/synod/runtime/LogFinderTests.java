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
import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import io.synod.protocol.codec.RejectReason;
import io.synod.protocol.membership.Continuation;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.Accept;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.protocol.message.Form;
import io.synod.protocol.message.MembershipUpdate;
import io.synod.protocol.message.RegisterLearner;
import io.synod.role.Effects;
import io.synod.runtime.setup.NodeSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which log a datagram counts in, and when a running node changes to another log (rules R1, R2). */
class LogFinderTests {

    private static final ClusterLayout THREE = new ClusterLayout(3, 1, 1, false);
    private static final ClusterLayout ONE = new ClusterLayout(1, 1, 1, false);
    private static final long BEAT_NANOS = 50_000_000;
    private static final Accept ACCEPT = new Accept(new Ballot(9, 0, 200), 5, Bytes.ofUtf8("batch"));

    private final TestCluster cluster = new TestCluster(THREE);
    private final TestCluster.Host proposer = cluster.start(NodeType.PROPOSER, 0, 200);
    private long incarnations = 1_000;

    private static Memberships log(int level, ClusterLayout layout, long store, @Nullable Memberships former) {
        return Memberships.formed(
                Membership.configured(level, layout, Quorums.majority(layout.acceptors()), 1)
                        .formed(LongStream.range(store, store + 3).mapToObj(id -> new StorageId(1, id)).toList()),
                former == null ? null : new Continuation(former.logId(), 4));
    }

    /** Starts an acceptor that has voted in a log. */
    private TestCluster.Host acceptor(int id, Memberships log) {
        return acceptor(id, log, null);
    }

    private TestCluster.Host acceptor(int id, Memberships log, @Nullable Continuation configured) {
        RecordingRole role = new RecordingRole(RoleType.ACCEPTOR) {
            @Override
            public LogId boundLog() {
                return log.logId();
            }
        };
        role.onNextRound.add(effects -> effects.adopt(log));
        return cluster.start(NodeSettings.of(NodeType.ACCEPTOR, id, incarnations++, TestCluster.CLUSTER, log.newest()
                .layout(), TestCluster.DATAGRAM_BYTES).withHeapBuffers().withContinuation(configured), List.of(role));
    }

    private void join(Memberships log) {
        proposer.role().onNextRound.add(effects -> effects.adopt(log));
        cluster.settle();
    }

    private void beat(long nanos, TestCluster.Host... acceptors) {
        for (long end = cluster.now + nanos; cluster.now < end; cluster.now += BEAT_NANOS) {
            for (TestCluster.Host acceptor : acceptors) {
                acceptor.role().sendNextRound(proposer.name,
                        new AcceptorBeacon(new StorageId(1, 1), acceptor.node.memberships().logId(),
                                AcceptorBeacon.Status.VOTING, Ballot.NONE, Ballot.NONE, 0, 0, 0, 0, 0, false));
            }
            cluster.settle();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {Levels.OLDEST, Levels.LINKS, Levels.BOUND})
    void r1AtLevelFourNothingCountsThatWasSentForAnotherLog(int formerLevel) {
        TestCluster.Host acceptor = acceptor(0, log(Levels.BOUND, THREE, 20, null));
        join(log(formerLevel, THREE, 10, null));
        cluster.meet(proposer, acceptor);
        proposer.role().sendNextRound(acceptor.name, ACCEPT);
        cluster.settle();
        assertThat(acceptor.role().messages()).isEmpty();
        assertThat(acceptor.node.counters()
                .rejected(formerLevel == Levels.BOUND ? RejectReason.OTHER_LOG : RejectReason.UNNAMED_LOG))
                .isPositive();
    }

    @Test
    void aNodeThatMissedTheUpgradeIsToldAndThenHeard() {
        Memberships before = log(Levels.LINKS, THREE, 10, null);
        Membership first = before.newest();
        Memberships raised = before.decided(new Membership(2, Levels.BOUND, false, first.quorums(), 1,
                first.acceptors(), first.proposers(), first.learners()), Memberships.ALPHA, 3);
        TestCluster.Host acceptor = acceptor(0, raised);
        join(before);
        cluster.meet(proposer, acceptor);
        proposer.role().sendNextRound(acceptor.name, ACCEPT);
        cluster.settle();
        assertThat(proposer.node.memberships()).isEqualTo(raised);
        assertThat(acceptor.role().messages()).containsExactly(ACCEPT);
    }

    @ParameterizedTest
    @ValueSource(ints = {Levels.LINKS, Levels.BOUND})
    void r2ANodeFollowsAMajorityIntoALogThatRestoredTheSameBackup(int level) {
        Memberships backedUp = log(level, THREE, 10, null);
        join(log(level, THREE, 20, backedUp));
        Memberships present = log(level, THREE, 30, backedUp);
        beat(LogFinder.DOUBT_NANOS / 2, acceptor(0, present), acceptor(1, present));
        assertThat(proposer.node.memberships()).isEqualTo(present);
    }

    @ParameterizedTest
    @ValueSource(ints = {Levels.LINKS, Levels.BOUND})
    void r2ANodeFollowsTheOnlyAcceptorThatIsLeftOnceItsOwnLogIsSilent(int level) {
        join(log(level, THREE, 10, null));
        Memberships present = log(level, ONE, 30, log(level, THREE, 20, null));
        TestCluster.Host left = acceptor(0, present);
        beat(LogFinder.DOUBT_NANOS / 2, left);
        assertThat(proposer.node.memberships()).isNotEqualTo(present);
        beat(LogFinder.DOUBT_NANOS, left);
        assertThat(proposer.node.memberships()).isEqualTo(present);
    }

    @ParameterizedTest
    @ValueSource(ints = {Levels.LINKS, Levels.BOUND})
    void r2OneAcceptorOnAWrongStoreTakesNobodyOutOfALogWithAQuorum(int level) {
        Memberships own = log(level, THREE, 10, null);
        join(own);
        beat(5 * LogFinder.DOUBT_NANOS, acceptor(0, log(level, THREE, 20, null)), acceptor(1, own), acceptor(2, own));
        assertThat(proposer.role().memberships.stream().skip(1)).containsExactly(own);
    }

    @ParameterizedTest
    @ValueSource(ints = {Levels.LINKS, Levels.BOUND})
    void r2NobodyReturnsToALogThatHasEnded(int level) {
        Memberships ended = log(level, THREE, 10, null);
        Memberships present = log(level, THREE, 20, ended);
        join(present);
        beat(3 * LogFinder.DOUBT_NANOS, acceptor(0, ended), acceptor(1, ended));
        assertThat(proposer.node.memberships()).isEqualTo(present);
        assertThat(proposer.role().messages()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {Levels.LINKS, Levels.BOUND})
    void r2ANodeThatFollowedAWrongAcceptorReturnsWhenItsOwnLogIsBack(int level) {
        Memberships own = log(level, THREE, 10, null);
        join(own);
        Memberships wrong = log(level, ONE, 20, null);
        TestCluster.Host alone = acceptor(0, wrong);
        beat(2 * LogFinder.DOUBT_NANOS, alone);
        assertThat(proposer.node.memberships()).isEqualTo(wrong);
        beat(5 * LogFinder.DOUBT_NANOS, alone, acceptor(1, own), acceptor(2, own));
        assertThat(proposer.role().memberships).endsWith(wrong, own).containsOnlyOnce(wrong);
    }

    /** Two acceptors were cut off during two recoveries, and are a quorum of the oldest log. */
    @Test
    void r2NodesOfAnOlderLogThanThePredecessorAreToldThatItHasEnded() {
        Memberships oldest = log(Levels.BOUND, THREE, 10, null);
        Memberships between = log(Levels.BOUND, ONE, 20, oldest);
        Memberships present = log(Levels.BOUND, ONE, 30, between);
        join(oldest);
        TestCluster.Host member =
                acceptor(0, present, new Continuation(between.logId(), 4, new Continuation(oldest.logId(), 4)));
        TestCluster.Host leftOut = acceptor(1, oldest);
        beat(3 * LogFinder.DOUBT_NANOS, member, leftOut, acceptor(2, oldest));
        assertThat(proposer.node.memberships()).isEqualTo(present);
        for (int i = 0; i < 3; i++) {
            leftOut.role().sendNextRound(member.name, new Form(new StorageId(1, 11)));
            beat(2 * BEAT_NANOS);
        }
        assertThat(leftOut.node.failure()).hasMessageContaining("which has ended");
    }

    /** The recovery has left the acceptor out, since it seemed to be lost. */
    @ParameterizedTest
    @ValueSource(ints = {Levels.LINKS, Levels.BOUND})
    void r2AnAcceptorStopsWhenItHearsThatItsLogHasEnded(int level) {
        Memberships ended = log(level, THREE, 10, null);
        Memberships present = log(level, ONE, 20, ended);
        TestCluster.Host member = acceptor(0, present);
        TestCluster.Host leftOut = acceptor(2, ended);
        for (int i = 0; i < 3; i++) {
            leftOut.role().sendNextRound(NodeId.of(NodeType.ACCEPTOR, 0), new Form(new StorageId(1, 12)));
            cluster.now += 2 * BEAT_NANOS;
            cluster.settle();
        }
        assertThat(leftOut.node.failure()).isInstanceOf(IncompatibleNodeException.class).hasMessageContaining(
                "log " + ended.logId() + ", which has ended: log " + present.logId() + " has taken over");
        assertThat(member.role().messages()).isEmpty();
    }

    /** The proposer hears no beacon of the new log, and its own datagrams name no log. */
    @Test
    void r2BelowLevelFourAProposerThatSendsTheMembersOfAnEndedLogIsToldOfTheNext() {
        Memberships ended = log(Levels.LINKS, THREE, 10, null);
        Memberships present = log(Levels.LINKS, ONE, 20, ended);
        TestCluster.Host member = acceptor(0, present);
        join(ended);

        for (int i = 0; i < 3; i++) {
            proposer.role().sendNextRound(member.name, new MembershipUpdate(ended));
            beat(2 * BEAT_NANOS);
        }

        assertThat(proposer.node.memberships()).isEqualTo(present);
    }

    @Test
    void r2ALearnerWhoseNodeHasJoinedThePresentLogIsToldThatTheLogInItsStoreHasEnded() {
        Memberships ended = log(Levels.BOUND, THREE, 10, null);
        Memberships present = log(Levels.BOUND, THREE, 20, ended);
        TestCluster.Host member = acceptor(0, present);
        List<LogId> told = new ArrayList<>();
        RecordingRole learner = new RecordingRole(RoleType.LEARNER) {
            @Override
            public void onLogEnded(LogId log, Effects effects) {
                told.add(log);
            }
        };
        learner.onNextRound.add(effects -> effects.adopt(present));
        cluster.start(NodeSettings.of(NodeType.LEARNER, 0, 300, TestCluster.CLUSTER, THREE, TestCluster.DATAGRAM_BYTES)
                .withHeapBuffers(), List.of(learner));
        cluster.settle();

        for (int i = 0; i < 3; i++) {
            learner.sendNextRound(member.name, new RegisterLearner(ended.logId(), 4, true, false));
            beat(2 * BEAT_NANOS);
        }

        assertThat(told).contains(ended.logId());
    }
}
