package io.synod.acceptor;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.acceptor.setup.AcceptorSettings;
import io.synod.acceptor.state.AcceptorReplay;
import io.synod.acceptor.state.AcceptorWrite;
import io.synod.acceptor.view.AcceptorView;
import io.synod.acceptor.view.RejoinRemedy;
import io.synod.acceptor.view.RejoinView;
import io.synod.protocol.Ballot;
import io.synod.protocol.Bytes;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.Quorums;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.MembershipChange;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.Accept;
import io.synod.protocol.message.AcceptRefused;
import io.synod.protocol.message.Accepted;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.protocol.message.AcceptorBeacon.Status;
import io.synod.protocol.message.Message;
import io.synod.protocol.message.Prepare;
import io.synod.protocol.message.ReadIndexRequest;
import io.synod.protocol.message.Report;
import io.synod.protocol.message.TrimRequest;
import io.synod.role.Effects;
import io.synod.role.Sender;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Rule S10 at one acceptor that lost its store: it votes again only where later members include its new one. */
class RejoiningTests {

    private static final ClusterLayout LAYOUT = new ClusterLayout(3, 1, 1, false);
    private static final Ballot BALLOT = new Ballot(8, 0, 5);
    private static final Sender PROPOSER = new Sender(LAYOUT.proposer(0), BALLOT.incarnation());
    private static final Sender LEARNER = new Sender(LAYOUT.learner(0), 9);
    private static final StorageId NEW = new StorageId(1, 50);
    private static final long NOW = 1_000_000_000L;
    private static final long START = 11;

    private final AcceptorReplay disk = new AcceptorReplay(NEW);
    private final Effects effects = new Effects();
    private Acceptor acceptor = start();

    private static StorageId store(int id) {
        return new StorageId(1, 10 + id);
    }

    private static Memberships formed(Quorums quorums) {
        return Memberships.formed(Membership.configured(Levels.OLDEST, LAYOUT, quorums, 1)
                .formed(List.of(store(0), store(1), store(2))), null);
    }

    private static Memberships after(Memberships before, MembershipChange change, StorageId first, long start)
            throws MembershipChange.RefusedException {
        return before.decided(change.after(before.newest(), id -> id == 0 ? first : store(id)), 1, start - 1);
    }

    private static MembershipChange put() {
        return MembershipChange.of(List.of(new MembershipChange.Place(LAYOUT.acceptor(0), "", "")), List.of());
    }

    private Acceptor start() {
        Acceptor started = new Acceptor(AcceptorSettings.of(0, LAYOUT, Quorums.majority(3)), disk.recovery(),
                new SplittableRandom(1));
        started.onStart(NOW, effects);
        return started;
    }

    private void flush() {
        effects.writes().forEach(write -> disk.apply((AcceptorWrite) write));
        effects.clear();
    }

    private List<Message> give(Sender from, Message message) {
        flush();
        acceptor.onMessage(from, message, NOW, effects);
        return Stream.concat(effects.now().stream(), effects.afterCommit().stream()).map(Effects.Outgoing::message)
                .toList();
    }

    private Memberships tell(Memberships memberships) {
        acceptor.onMemberships(memberships, NOW, effects);
        flush();
        return memberships;
    }

    private AcceptorView view() {
        return acceptor.view(NOW);
    }

    @Test
    void s10ItIsOutUntilItIsToldAndThenAsksInItsBeaconsAlsoAfterARestart() {
        tell(formed(Quorums.majority(3)));
        assertThat(view().status()).isEqualTo(Status.OUT);
        assertThat(view().rejoin().remedy()).isEqualTo(RejoinRemedy.REJOIN);

        assertThat(acceptor.rejoin(NOW, effects)).isNull();
        assertThat(acceptor.rejoin(NOW, effects)).isNull();
        assertThat(effects.writes()).containsExactly(new AcceptorWrite.ToldToRejoin(NEW));
        flush();
        acceptor = start();
        assertThat(effects.now()).extracting(Effects.Outgoing::message).isNotEmpty()
                .allSatisfy(message -> assertThat(message).isInstanceOfSatisfying(AcceptorBeacon.class, beacon -> {
                    assertThat(beacon.status()).isEqualTo(Status.REJOINING);
                    assertThat(beacon.storageId()).isEqualTo(NEW);
                    assertThat(beacon.logId()).as("by which earlier builds pass it over").isEqualTo(LogId.UNKNOWN);
                }));
    }

    @Test
    void s10UntilItIsAMemberItPromisesAcceptsAndAnswersNothing() {
        LogId log = tell(formed(Quorums.majority(3))).logId();
        acceptor.rejoin(NOW, effects);
        assertThat(give(PROPOSER, new Prepare(BALLOT, 1, log))).isEmpty();
        assertThat(give(PROPOSER, new Accept(BALLOT, 1, Bytes.EMPTY))).hasOnlyElementsOfType(AcceptRefused.class);
        assertThat(give(LEARNER, new ReadIndexRequest(1, log))).isEmpty();
    }

    @Test
    void m6ItVotesFromTheStartOfTheMembersThatIncludeItAndIsBackWhenAllBeforeIsTrimmed() throws Exception {
        Memberships first = tell(formed(Quorums.majority(3)));
        acceptor.rejoin(NOW, effects);
        tell(after(first, put(), NEW, START));
        give(PROPOSER, new Prepare(BALLOT, START, first.logId()));
        assertThat(give(PROPOSER, new Accept(BALLOT, START - 1, Bytes.EMPTY))).isEmpty();
        assertThat(give(PROPOSER, new Accept(BALLOT, START, Bytes.EMPTY))).singleElement().isInstanceOf(Accepted.class);
        assertThat(view().rejoin())
                .isEqualTo(new RejoinView(RejoinView.Stage.ADMITTED, RejoinRemedy.NONE, 1, START - 1));
        assertThat(acceptor.rejoin(NOW, effects)).as("who asks again may go on waiting").isNull();

        give(LEARNER, new Report(new StorageId(1, 1), first.logId(), START, List.of()));
        give(LEARNER, new TrimRequest(first.logId(), START - 1, List.of(), 0));
        assertThat(view().rejoin().stage()).isEqualTo(RejoinView.Stage.NONE);
        assertThat(acceptor.rejoin(NOW, effects)).contains("it votes");
    }

    @Test
    void nobodyRejoinsWhereEveryAcceptorMustAccept() {
        tell(formed(new Quorums(3, 1, 3)));
        assertThat(acceptor.rejoin(NOW, effects)).contains("phase-2 quorum of all acceptors");
        assertThat(view().rejoin().remedy()).isEqualTo(RejoinRemedy.NEW_CLUSTER);
    }

    @Test
    void oneWhoseIdWasRemovedMustBeAdded() throws Exception {
        tell(after(tell(formed(Quorums.majority(3))), MembershipChange.of(List.of(), List.of(LAYOUT.acceptor(0))), NEW,
                START));
        assertThat(acceptor.rejoin(NOW, effects)).contains("add it");
        assertThat(view().rejoin().remedy()).isEqualTo(RejoinRemedy.ADD);
    }

    @Test
    void m24AStoreThatWasRemovedSaysSoAndStaysOutAfterTheNextChange() throws Exception {
        Memberships with = tell(after(formed(Quorums.majority(3)), put(), NEW, START));
        assertThat(view().removed()).isNull();

        Memberships without = tell(after(with, put(), new StorageId(1, 51), 2 * START));
        assertThat(view().status()).as("learners may still ask it").isEqualTo(Status.VOTING);
        assertThat(view().reason()).startsWith("it was removed: membership 3");

        tell(after(without, put(), new StorageId(1, 52), 3 * START));
        assertThat(view().status()).isEqualTo(Status.OUT);
        assertThat(acceptor.rejoin(NOW, effects)).contains("it was removed", "empty its directory");
    }
}
