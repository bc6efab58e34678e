package io.synod.proposer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.proposer.setup.ProposerRules;
import io.synod.proposer.setup.ProposerSettings;
import io.synod.protocol.Ballot;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.MembershipChange;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.protocol.message.AcceptorBeacon.Status;
import io.synod.protocol.message.Challenge;
import io.synod.protocol.message.ChallengeResponse;
import io.synod.role.Effects;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MembershipChangesTests {

    private static final ClusterLayout LAYOUT = new ClusterLayout(3, 1, 1, false);
    private static final LogId LOG = new LogId(7);
    private static final long NOW = 1_000_000_000L;
    private static final Ballot PROMISED = new Ballot(3, 0, 1);

    private final Election election =
            new Election(ProposerSettings.of(0, LAYOUT, Quorums.majority(3)), 1, ProposerRig.random(1));
    private final KnownPositions known = new KnownPositions(Quorums.ACCEPTORS_MAX);
    private final MemberProbes probes = new MemberProbes(ProposerSettings.Timing.DEFAULT, ProposerRig.random(2));
    private final MembershipChanges changes = new MembershipChanges(0, new ProposerRules(), election, known,
            new MemberChecks(ProposerSettings.of(0, LAYOUT, Quorums.majority(3)), probes, election, known));
    private final MembersView view = new MembersView(
            Membership.configured(Levels.OLDEST, LAYOUT, Quorums.majority(3), 1)
                    .formed(List.of(store(0), store(1), store(2))),
            1, true, 0, null, List.of());

    private static StorageId store(int acceptor) {
        return new StorageId(1, 100 + acceptor);
    }

    @BeforeEach
    void allVote() {
        for (int acceptor = 0; acceptor < 3; acceptor++) {
            hear(acceptor, store(acceptor), LOG, Status.VOTING, PROMISED);
        }
    }

    private void hear(int acceptor, StorageId store, LogId log, Status status, Ballot promised) {
        election.onBeacon(acceptor, 1,
                new AcceptorBeacon(store, log, status, promised, Ballot.NONE, 0, 0, 0, 0, 0, false),
                NOW);
    }

    private Membership check(MembershipChange change) throws MembershipChange.RefusedException {
        return changes.check(change, view, acceptor -> new StorageId(3, acceptor), NOW);
    }

    private static MembershipChange add(int acceptor) {
        return MembershipChange.of(
                List.of(new MembershipChange.Place(NodeId.of(NodeType.ACCEPTOR, acceptor), "", "")), List.of());
    }

    private static MembershipChange remove(int acceptor) {
        return MembershipChange.of(List.of(), List.of(NodeId.of(NodeType.ACCEPTOR, acceptor)));
    }

    @Test
    void aMemberThatStaysOutIsNotCountedAmongThoseThatWillVote() throws Exception {
        assertThat(check(remove(2)).acceptors()).hasSize(2);
        // As after a failed commit: it still says who it is.
        hear(0, store(0), LOG, Status.OUT, PROMISED);
        assertThatThrownBy(() -> check(remove(2))).hasMessageContaining("only 1 of the 2 acceptors");
        assertThat(check(remove(0)).acceptors()).hasSize(2);
    }

    @Test
    void anEmptyStoreIsTakenAndAUsedOneIsNotWhateverLogItNames() throws Exception {
        StorageId other = new StorageId(1, 500);
        hear(0, other, LogId.UNKNOWN, Status.OUT, Ballot.NONE);
        assertThat(check(add(0)).storageIdOf(0)).isEqualTo(other);
        // One of a log that has ended names none.
        hear(0, other, LogId.UNKNOWN, Status.OUT, PROMISED);
        assertThatThrownBy(() -> check(add(0))).hasMessageContaining("has the store of a former member");
    }

    @Test
    void onlyAMemberThatWasToldToRejoinGetsItsNewStoreNamed() throws Exception {
        StorageId fresh = new StorageId(1, 500);
        hear(1, fresh, LogId.UNKNOWN, Status.OUT, Ballot.NONE);
        hear(3, new StorageId(1, 501), LogId.UNKNOWN, Status.REJOINING, Ballot.NONE);
        assertThat(changes.rejoins(view.members(), NOW)).isNull();

        hear(1, fresh, LogId.UNKNOWN, Status.REJOINING, Ballot.NONE);
        assertThat(changes.rejoins(view.members(), NOW)).isEqualTo(add(1));
        assertThat(check(add(1)).storageIds()).containsExactly(store(0), fresh, store(2));
    }

    @Test
    void aMemberThatIsDownKeepsTheLatestStoreThatPromisesHaveNamed() throws Exception {
        long later = NOW + 10 * ProposerSettings.Timing.DEFAULT.leaderTimeoutNanos();
        for (int acceptor = 0; acceptor < 2; acceptor++) {
            election.onBeacon(acceptor, 1, new AcceptorBeacon(store(acceptor), LOG, Status.VOTING, PROMISED,
                    Ballot.NONE, 0, 0, 0, 0, 0, false), later);
        }
        MembershipChange raise = new MembershipChange(List.of(), List.of(), null, null, Levels.LINKS);
        assertThat(changes.check(raise, view, acceptor -> new StorageId(3, acceptor), later).storageIds())
                .containsExactly(store(0), store(1), new StorageId(3, 2));
    }

    @Test
    void anAnswerFromOneAddressDoesNotCountForAnother() {
        NodeId learner = NodeId.of(NodeType.LEARNER, 1);
        Effects effects = new Effects();
        assertThat(probes.isAt(learner, "right:1", NOW)).isFalse();
        probes.onRound(effects);
        ChallengeResponse response = new ChallengeResponse(((Challenge) effects.now().getFirst().message()).token());
        probes.onResponse(learner, response, NOW);
        assertThat(probes.isAt(learner, "right:1", NOW)).isTrue();
        assertThat(probes.isAt(learner, "right:1", NOW + 10_000_000_000L)).as("long ago").isFalse();

        assertThat(probes.isAt(learner, "mistyped:1", NOW)).isFalse();
        probes.onResponse(learner, response, NOW);
        assertThat(probes.isAt(learner, "mistyped:1", NOW)).isFalse();
    }
}
