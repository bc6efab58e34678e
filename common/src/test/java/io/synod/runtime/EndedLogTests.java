package io.synod.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.learner.Learner;
import io.synod.learner.output.LearnerStopped;
import io.synod.learner.setup.LearnerRecovery;
import io.synod.learner.setup.LearnerSettings;
import io.synod.protocol.Ballot;
import io.synod.protocol.Bytes;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.Continuation;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.Accepted;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.protocol.message.LearnerRegistered;
import io.synod.protocol.message.MembershipUpdate;
import io.synod.protocol.message.Message;
import io.synod.runtime.setup.NodeSettings;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Destroyed acceptors come back from a copy with their old configuration, after another log has continued theirs. They
 * vote in the log that ended, and nobody of the new one may listen.
 */
class EndedLogTests {

    private static final ClusterLayout LAYOUT = new ClusterLayout(3, 1, 1, false);
    private static final NodeId LEARNER = NodeId.of(NodeType.LEARNER, 0);
    private static final Memberships FORMER = formed(10, null);
    private static final Continuation CONTINUATION = new Continuation(FORMER.logId(), 2);
    private static final Memberships NEW = formed(20, CONTINUATION);

    private final TestCluster cluster = new TestCluster(LAYOUT);
    private final Learner learner = learnerWith(LogId.UNKNOWN, Bytes.EMPTY, Bytes.EMPTY);

    private static Learner learnerWith(LogId log, Bytes... stored) {
        return new Learner(LearnerSettings.of(0, LAYOUT, Quorums.majority(3)),
                new LearnerRecovery(new StorageId(1, 5), log, null, List.of(stored), null, null),
                new SplittableRandom(1));
    }

    private TestCluster.Host startLearner(@Nullable Continuation continuation) {
        return startLearner(continuation, learner);
    }

    private TestCluster.Host startLearner(@Nullable Continuation continuation, Learner role) {
        return cluster.start(
                NodeSettings.of(NodeType.LEARNER, 0, 300, TestCluster.CLUSTER, LAYOUT, TestCluster.DATAGRAM_BYTES)
                        .withHeapBuffers().withContinuation(continuation),
                List.of(role));
    }

    private static Memberships formed(long store, @Nullable Continuation continuation) {
        return Memberships.formed(Membership.configured(Levels.OLDEST, LAYOUT, Quorums.majority(3), 1)
                .formed(List.of(new StorageId(1, store), new StorageId(1, store + 1), new StorageId(1, store + 2))),
                continuation);
    }

    /** Starts an acceptor on a store of a log, in the place of the one before. */
    private void start(int id, Memberships log, long incarnation) {
        cluster.start(NodeType.ACCEPTOR, id, incarnation).role().onNextRound.add(effects -> effects.adopt(log));
        cluster.settle();
        for (int i = 0; i < 3; i++) {
            say(id, new AcceptorBeacon(log.newest().storageIdOf(id), log.logId(), AcceptorBeacon.Status.VOTING,
                    Ballot.NONE, Ballot.NONE, Long.MAX_VALUE, 2, 2, 2, 0, false));
            say(id, new LearnerRegistered(log.logId(), 2, 2, true));
        }
    }

    private void say(int acceptor, Message message) {
        cluster.host(NodeId.of(NodeType.ACCEPTOR, acceptor)).role().sendNextRound(LEARNER, message);
        cluster.settle();
    }

    private void accept(int acceptor, long instance, long round, String batch) {
        Bytes value = Bytes.ofUtf8(batch);
        say(acceptor, new Accepted(new Ballot(round, 0, 9), instance, value.checksum(), value));
    }

    @Test
    void aLearnerThatMeetsThemFirstWaitsForItsOwnLog() {
        TestCluster.Host host = startLearner(CONTINUATION);
        start(0, FORMER, 100);
        start(1, FORMER, 101);
        accept(0, 3, 7, "lost");
        accept(1, 3, 7, "lost");
        assertThat(learner.delivered()).isEqualTo(2);

        start(0, NEW, 110);
        start(1, NEW, 111);
        accept(0, 3, 1, "new");
        accept(1, 3, 1, "new");
        assertThat(learner.logId()).isEqualTo(NEW.logId());
        assertThat(learner.delivered()).isEqualTo(3);
        assertThat(host.node.memberships()).isEqualTo(NEW);
    }

    private static Memberships changed(Memberships log, int changes) {
        Membership old = log.newest();
        Membership next = new Membership(old.number() + 1, old.level(), false, old.quorums(), old.trimQuorum(),
                old.acceptors(), old.proposers(), old.learners());
        return changes == 0 ? log : changed(log.decided(next, Memberships.ALPHA, log.start()), changes - 1);
    }

    private RecordingRole startProposer(Memberships log) {
        RecordingRole proposer = cluster.start(NodeType.PROPOSER, 0, 200).role();
        proposer.onNextRound.add(effects -> effects.adopt(log));
        return proposer;
    }

    private void tell(RecordingRole proposer, Memberships log, int seconds) {
        for (int i = 0; i < seconds; i++) {
            proposer.sendNextRound(LEARNER, new MembershipUpdate(log));
            cluster.settle();
            cluster.now += 1_000_000_000L;
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aProposerThatHasOutlivedAnEarlierRestoreOfTheSameBackupLeadsNoRestoredLearnerThere(int changes) {
        TestCluster.Host host = startLearner(CONTINUATION);
        Memberships earlier = changed(formed(30, CONTINUATION), changes);
        tell(startProposer(earlier), earlier, 60);
        assertThat(host.node.memberships().number()).isZero();

        start(0, NEW, 110);
        assertThat(host.node.memberships()).isEqualTo(NEW);
    }

    @Test
    void anEmptyLearnerFollowsNoProposerWhileAnAcceptorIsStillForming() {
        TestCluster.Host host = startLearner(CONTINUATION, learnerWith(LogId.UNKNOWN));
        Memberships earlier = changed(formed(30, CONTINUATION), 1);
        RecordingRole proposer = startProposer(earlier);
        cluster.start(NodeType.ACCEPTOR, 0, 100);
        for (int i = 0; i < 20; i++) {
            tell(proposer, earlier, 3);
            say(0, new AcceptorBeacon(new StorageId(1, 20), LogId.UNKNOWN, AcceptorBeacon.Status.FORMING, Ballot.NONE,
                    Ballot.NONE, Long.MAX_VALUE, 0, 0, 0, 0, false));
        }
        assertThat(host.node.memberships().number()).isZero();

        start(0, NEW, 110);
        assertThat(host.node.memberships()).isEqualTo(NEW);
    }

    @Test
    void anEmptyLearnerWhoseAcceptorsWereAllReplacedFollowsAProposerAfterAWhile() {
        TestCluster.Host host = startLearner(CONTINUATION, learnerWith(LogId.UNKNOWN));
        Memberships present = changed(NEW, 2);
        RecordingRole proposer = startProposer(present);
        tell(proposer, present, 9);
        assertThat(host.node.memberships().number()).isZero();

        start(0, FORMER, 100);
        tell(proposer, present, 4);
        assertThat(host.node.memberships()).isEqualTo(present);
    }

    @Test
    void aLearnerTakesTheMembersOfTheLogInItsStoreFromAProposerAtOnce() {
        TestCluster.Host host = startLearner(CONTINUATION, learnerWith(NEW.logId(), Bytes.EMPTY, Bytes.EMPTY));
        Memberships present = changed(NEW, 2);
        tell(startProposer(present), present, 3);
        assertThat(host.node.memberships()).isEqualTo(present);
    }

    /** By then the new log itself has said what it continues. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLearnerThatMeetsThemLaterGoesOnWithItsOwnLog(boolean configured) {
        TestCluster.Host host = startLearner(configured ? CONTINUATION : null);
        for (int id = 0; id < 3; id++) {
            start(id, NEW, 110 + id);
        }
        accept(0, 3, 1, "new");
        accept(1, 3, 1, "new");
        start(0, FORMER, 100);
        start(1, FORMER, 101);
        accept(0, 4, 7, "lost");
        accept(1, 4, 7, "lost");
        assertThat(learner.delivered()).isEqualTo(3);
        assertThat(host.outputs).noneMatch(LearnerStopped.class::isInstance);

        start(0, NEW, 120);
        accept(0, 4, 1, "new too");
        accept(2, 4, 1, "new too");
        assertThat(learner.delivered()).isEqualTo(4);
    }
}
