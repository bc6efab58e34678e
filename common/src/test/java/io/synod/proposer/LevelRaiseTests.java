package io.synod.proposer;

import static io.synod.proposer.ProposerRig.LOG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.synod.proposer.setup.ProposerSettings;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.StorageId;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.MembershipChange;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.Challenge;
import io.synod.protocol.message.PromisePage;
import io.synod.protocol.message.Report;
import io.synod.role.Effects;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule M27. Acceptor 2 is silent from the election on. */
class LevelRaiseTests {

    private static final StorageId DISK = new StorageId(1, 5);

    private ProposerRig rig = new ProposerRig(ProposerRig.three());

    private Membership lead(int level) {
        List<StorageId> stores = List.of(rig.storageIds);
        Membership first =
                Membership.configured(level, rig.settings.layout(), rig.settings.quorums(), 1).formed(stores);
        rig.proposer.onMemberships(new Memberships(LOG, LogId.UNKNOWN, first, 1, null, 1), rig.now, new Effects());
        rig.campaign();
        for (int acceptor = 0; acceptor < 2; acceptor++) {
            rig.acceptorSays(acceptor, new PromisePage(rig.ballot(), 1, PromisePage.NOTHING_ABOVE, List.of(), 0, 0, LOG,
                    stores.get(acceptor), stores));
        }
        beat();
        assertThat(rig.state()).isEqualTo(Proposer.State.LEADER);
        return first;
    }

    private void beat() {
        rig.beacon(0, rig.ballot(), 0, 0);
        rig.beacon(1, rig.ballot(), 0, 0);
        rig.round();
    }

    private NodeId learner() {
        return rig.settings.layout().learner(0);
    }

    private void learnerAnswers(StorageId store, LogId log) {
        rig.say(learner(), new Report(store, log, 0, List.of()));
        beat();
        beat();
    }

    private List<Membership> proposed() {
        return rig.accepts(0).stream().map(accept -> LogEntry.Members.in(accept.value())).filter(Objects::nonNull)
                .map(LogEntry.Members::next).toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 5, 6})
    void theLeaderProposesTheSameMembersAtLevel7Once(int level) {
        Membership first = lead(level);
        assertThat(rig.messages(Challenge.class)).isNotEmpty();

        learnerAnswers(DISK, LOG);

        assertThat(proposed()).containsExactly(new Membership(2, 7, false, first.quorums(), first.trimQuorum(),
                first.acceptors(), first.proposers(), first.learners()));
    }

    @Test
    void aLogAtLevel7IsLeftAlone() {
        lead(Levels.FLOOR);

        learnerAnswers(DISK, LOG);

        assertThat(proposed()).isEmpty();
        assertThat(rig.messages(Challenge.class)).isEmpty();
    }

    @Test
    void theRaiseWaitsForALearnerThatHasThisLogOnADisk() {
        lead(Levels.BOUND);
        learnerAnswers(DISK.inMemory(), LOG);
        learnerAnswers(DISK, new LogId(78));
        assertThat(proposed()).isEmpty();

        learnerAnswers(DISK, LOG);

        assertThat(proposed()).hasSize(1);
    }

    @Test
    void theRaiseWaitsForAChangeThatIsUnderWay() throws MembershipChange.RefusedException {
        lead(Levels.BOUND);
        rig.proposer.change(MembershipChange.of(List.of(), List.of(rig.settings.layout().proposer(1))),
                Memberships.ALPHA, rig.now);

        learnerAnswers(DISK, LOG);

        assertThat(proposed()).extracting(Membership::level).containsExactly(Levels.BOUND);
    }

    @Test
    void theProbesOfTheRaiseDoNotHinderTheMoveOfALearner() {
        lead(Levels.BOUND);
        MembershipChange move =
                MembershipChange.of(List.of(new MembershipChange.Place(learner(), "moved:1", "")), List.of());
        assertThatExceptionOfType(MembershipChange.RefusedException.class)
                .isThrownBy(() -> rig.proposer.check(move, rig.now));
        rig.round();
        Challenge ofMove = rig.messages(Challenge.class).getLast();

        beat();

        assertThat(rig.messages(Challenge.class).getLast()).isEqualTo(ofMove);
    }

    @Test
    void aBuildThatDoesNotSpeakLevel7RaisesNothing() {
        rig = new ProposerRig(
                ProposerRig.three().withChanges(new ProposerSettings.Changes(Memberships.ALPHA, 1, false)));
        lead(Levels.BOUND);

        learnerAnswers(DISK, LOG);

        assertThat(proposed()).isEmpty();
    }
}
