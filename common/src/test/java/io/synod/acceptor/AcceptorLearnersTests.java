package io.synod.acceptor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.synod.acceptor.setup.AcceptorSettings;
import io.synod.acceptor.state.AcceptedBatches;
import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.acceptor.state.AcceptorWrite;
import io.synod.acceptor.view.AcceptorView;
import io.synod.protocol.Ballot;
import io.synod.protocol.Bytes;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import io.synod.protocol.StorageId;
import io.synod.protocol.codec.MessageSize;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.Accept;
import io.synod.protocol.message.Accepted;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.protocol.message.DeregisterLearner;
import io.synod.protocol.message.Heartbeat;
import io.synod.protocol.message.LearnerRegistered;
import io.synod.protocol.message.Message;
import io.synod.protocol.message.Prepare;
import io.synod.protocol.message.ReadIndexRequest;
import io.synod.protocol.message.ReadIndexResponse;
import io.synod.protocol.message.RegisterLearner;
import io.synod.protocol.message.Report;
import io.synod.protocol.message.ResendRequest;
import io.synod.protocol.message.TrimRequest;
import io.synod.protocol.message.TrimState;
import io.synod.protocol.message.Trimmed;
import io.synod.role.Effects;
import io.synod.role.Effects.Outgoing;
import io.synod.role.Sender;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What learners, clients and leaders ask of an acceptor, and what it tells them. */
class AcceptorLearnersTests {

    private static final Ballot BALLOT = new Ballot(1, 0, 5);
    private static final Bytes VALUE = AcceptorBench.value(9);
    private static final Accepted VOTE = new Accepted(BALLOT, 1, VALUE.checksum(), null);
    private static final Accepted WITH_VALUE = new Accepted(BALLOT, 1, VALUE.checksum(), VALUE);

    private final AcceptorBench bench = new AcceptorBench();

    private void register(Sender from, boolean values) {
        bench.give(from, new RegisterLearner(LogId.UNKNOWN, 0, values, false));
    }

    private static Accepted changeTo(int level) {
        Membership next = Membership.configured(level, new ClusterLayout(1, 1, 1, false), Quorums.majority(1), 1)
                .formed(List.of(AcceptorBench.STORAGE));
        Bytes batch = new LogEntry.Members(Memberships.ALPHA, next).toBatch();
        return new Accepted(BALLOT, 1, batch.checksum(), batch);
    }

    @Test
    void m26AClientGetsAChangeOfMembersAtItsOwnLevel() {
        Sender client = AcceptorBench.client(1);
        Sender voteOnly = AcceptorBench.client(2);
        Sender learner = AcceptorBench.learner(0);
        register(client, true);
        register(voteOnly, false);
        register(learner, true);
        Accepted decided = changeTo(Levels.RETENTION);
        Accepted shown = changeTo(Levels.BOUND);

        assertThat(bench.accept(BALLOT, 1, AcceptedBatches.batchOf(decided)))
                .extracting(Outgoing::to, Outgoing::message)
                .contains(tuple(client.node(), shown), tuple(voteOnly.node(), AcceptedBatches.vote(shown)),
                        tuple(learner.node(), decided));
        assertThat(bench.give(client, new ResendRequest(1, 1, true, false))).extracting(Outgoing::message)
                .containsExactly(shown);
        assertThat(bench.give(learner, new ResendRequest(1, 1, true, false))).extracting(Outgoing::message)
                .containsExactly(decided);
    }

    @Test
    void m13AVoterSaysAtOnceHowFarItAccepted() {
        AcceptorBench bench = new AcceptorBench();
        bench.accept(BALLOT, 7, Bytes.EMPTY);
        bench.flush();
        assertThat(bench.give(AcceptorBench.learner(0), new ReadIndexRequest(3, AcceptorBench.LOG)))
                .containsExactly(new Outgoing(AcceptorBench.learner(0).node(),
                        new ReadIndexResponse(3, AcceptorBench.LOG, AcceptorBench.STORAGE, 7), false));
        assertThat(bench.give(AcceptorBench.learner(0), new ReadIndexRequest(4, new LogId(5)))).isEmpty();
    }

    /** M11: nobody has delivered what no vote has left for, so no read need wait for it. */
    @Test
    void aReadDoesNotWaitForWhatIsNotDurableYet() {
        AcceptorBench bench = new AcceptorBench();
        bench.accept(BALLOT, 7, Bytes.EMPTY);
        bench.flush();
        acceptInstance(bench, 8);
        assertThat(highestTold(bench)).isEqualTo(7);
        bench.acceptor().onCommitBegun();
        acceptInstance(bench, 9);
        assertThat(highestTold(bench)).isEqualTo(7);
        bench.acceptor().onCommitted();
        assertThat(highestTold(bench)).isEqualTo(8);
    }

    private static void acceptInstance(AcceptorBench bench, long instance) {
        bench.acceptor().onMessage(AcceptorBench.proposerOf(BALLOT), new Accept(BALLOT, instance, Bytes.EMPTY), 0,
                new Effects());
    }

    private static long highestTold(AcceptorBench bench) {
        Effects effects = new Effects();
        bench.acceptor().onMessage(AcceptorBench.learner(0), new ReadIndexRequest(3, AcceptorBench.LOG), 0, effects);
        return ((ReadIndexResponse) effects.now().getFirst().message()).highest();
    }

    @Test
    void aTrimRequestOfAnotherLogIsDropped() {
        AcceptorBench bench = new AcceptorBench();
        assertThat(bench.give(AcceptorBench.learner(0), new TrimRequest(new LogId(5), 3, List.of(), 0))).isEmpty();
    }

    @Test
    void anAcceptedGoesWithItsBatchOnlyToThoseThatAskedForBatches() {
        register(AcceptorBench.learner(0), true);
        register(AcceptorBench.learner(1), false);
        register(AcceptorBench.client(40), true);

        assertThat(bench.accept(BALLOT, 1, VALUE)).containsExactlyInAnyOrder(
                new Outgoing(AcceptorBench.LAYOUT.learner(0), WITH_VALUE, true),
                new Outgoing(NodeId.client(40), WITH_VALUE, false),
                new Outgoing(AcceptorBench.LAYOUT.learner(1), VOTE, true),
                new Outgoing(AcceptorBench.LAYOUT.proposer(0), VOTE, true));
    }

    @Test
    void clientsAreToldOfAnAcceptedFirstAndTheProposerLast() {
        register(AcceptorBench.learner(0), true);
        register(AcceptorBench.client(40), false);
        register(AcceptorBench.learner(1), false);
        register(AcceptorBench.client(41), true);

        assertThat(bench.accept(BALLOT, 1, VALUE)).extracting(Outgoing::to).containsExactly(
                NodeId.client(40), NodeId.client(41), AcceptorBench.LAYOUT.learner(0), AcceptorBench.LAYOUT.learner(1),
                AcceptorBench.LAYOUT.proposer(0));
    }

    @Test
    void allReceiversOfAVariantAreSentTheSameObject() {
        register(AcceptorBench.learner(0), true);
        register(AcceptorBench.client(40), true);
        List<Outgoing> said = bench.accept(BALLOT, 1, VALUE);

        assertThat(said.stream().map(Outgoing::message).filter(WITH_VALUE::equals).map(System::identityHashCode)
                .distinct()).hasSize(1);
    }

    @Test
    void aReplicaIsSentAnAcceptedOnceInTheRicherVariant() {
        ClusterLayout replicas = new ClusterLayout(3, 3, 3, true);
        for (int wish = 0; wish < 3; wish++) {
            Acceptor acceptor = new Acceptor(AcceptorSettings.of(0, replicas, Quorums.majority(3)),
                    new AcceptorRecovery(AcceptorBench.STORAGE, AcceptorBench.NOTED, AcceptorBench.LOG, Ballot.NONE, 0,
                            List.of(), false, 0, null),
                    new SplittableRandom(1));
            Effects effects = new Effects();
            Sender replica = new Sender(replicas.learner(0), 5);
            if (wish > 0) {
                acceptor.onMessage(replica, new RegisterLearner(LogId.UNKNOWN, 0, wish == 2, false), 0, effects);
            }
            effects.clear();
            acceptor.onMessage(replica, new Accept(BALLOT, 1, VALUE), 0, effects);
            assertThat(effects.afterCommit())
                    .containsExactly(new Outgoing(replica.node(), wish == 2 ? WITH_VALUE : VOTE, true));
        }
    }

    @Test
    void aRepeatedAcceptIsAnsweredOnlyToItsProposer() {
        register(AcceptorBench.learner(0), true);
        bench.accept(BALLOT, 1, VALUE);

        assertThat(bench.accept(BALLOT, 1, VALUE))
                .containsExactly(new Outgoing(AcceptorBench.LAYOUT.proposer(0), VOTE, false));
        assertThat(bench.view().counters().accepts()).isEqualTo(1);
    }

    @Test
    void onlyTheIncarnationThatRegisteredCanDeregister() {
        register(AcceptorBench.learner(0), true);
        bench.give(new Sender(AcceptorBench.LAYOUT.learner(0), 1), new DeregisterLearner());
        assertThat(bench.view().registered()).hasSize(1);

        bench.give(AcceptorBench.learner(0), new DeregisterLearner());
        assertThat(bench.view().registered()).isEmpty();
        assertThat(bench.accept(BALLOT, 1, VALUE)).extracting(Outgoing::to)
                .containsExactly(AcceptorBench.LAYOUT.proposer(0));
    }

    @Test
    void aLeaseThatIsNotRenewedEnds() {
        register(AcceptorBench.learner(0), true);
        register(AcceptorBench.client(40), false);
        bench.pass(2_000_000_000L);
        register(AcceptorBench.learner(0), false);
        bench.pass(1_500_000_000L);

        assertThat(bench.view().registered())
                .containsExactly(new AcceptorView.Registered("learner-0", false));
    }

    @Test
    void theNumberOfClientsIsBoundedAndLearnersAlwaysFit() {
        AcceptorBench small = new AcceptorBench(AcceptorBench.SETTINGS.withClientsMax(2));
        for (long client = 1; client <= 5; client++) {
            List<Outgoing> said =
                    small.give(AcceptorBench.client(client), new RegisterLearner(LogId.UNKNOWN, 0, true, false));
            assertThat(said).hasSize(client <= 2 ? 1 : 0);
        }
        small.give(AcceptorBench.learner(2), new RegisterLearner(LogId.UNKNOWN, 0, true, false));
        assertThat(small.view().registered()).extracting(AcceptorView.Registered::node).containsExactly("client-1",
                "client-2", "learner-2");
        assertThat(small.view().counters().unregistered()).isEqualTo(3);

        small.give(AcceptorBench.client(1), new DeregisterLearner());
        assertThat(small.give(AcceptorBench.client(3), new RegisterLearner(LogId.UNKNOWN, 0, true, false))).hasSize(1);
    }

    @Test
    void aClientOfAnotherLogIsToldSoAndSentNothing() {
        assertThat(bench.give(AcceptorBench.client(4), new RegisterLearner(new LogId(3), 7, true, false)))
                .containsExactly(
                        new Outgoing(NodeId.client(4), new LearnerRegistered(AcceptorBench.LOG, 0, 0, false), false));
        assertThat(bench.view().registered()).isEmpty();
        assertThat(bench.view().counters().foreign()).isEqualTo(1);
    }

    @Test
    void aWatermarkIsTakenFromLeadersAndConfiguredLearnersAndNeverFalls() {
        bench.give(AcceptorBench.proposerOf(BALLOT), new Heartbeat(AcceptorBench.LOG, BALLOT, 10));
        bench.give(AcceptorBench.proposerOf(BALLOT), new Heartbeat(AcceptorBench.LOG, BALLOT, 4));
        assertThat(bench.view().watermark()).isEqualTo(10);
        bench.give(AcceptorBench.client(4), new RegisterLearner(AcceptorBench.LOG, 1_000, true, false));
        assertThat(bench.view().watermark()).isEqualTo(10);

        assertThat(bench.give(AcceptorBench.learner(1), new RegisterLearner(AcceptorBench.LOG, 15, true, false)))
                .containsExactly(
                        new Outgoing(AcceptorBench.LAYOUT.learner(1),
                                new LearnerRegistered(AcceptorBench.LOG, 0, 15, true), false));
    }

    @Test
    void f18AResendRequestForAnEnormousRangeIsAnsweredInBoundedParts() {
        AcceptorSettings settings = AcceptorBench.SETTINGS.withCachedBytes(64 << 20);
        AcceptorBench bench = new AcceptorBench(settings);
        for (long instance = 1; instance <= 20_000; instance++) {
            bench.accept(BALLOT, instance, Bytes.wrap(new byte[64]));
        }

        List<Outgoing> votes = bench.give(AcceptorBench.client(3), new ResendRequest(1, Long.MAX_VALUE, false, false));
        assertThat(votes).hasSize(settings.replyBytesMax() / MessageSize.of(votes.getFirst().message()) + 1);
        List<Outgoing> values = bench.give(AcceptorBench.client(3), new ResendRequest(1, Long.MAX_VALUE, true, false));
        assertThat(values).hasSize(settings.replyBytesMax() / MessageSize.of(values.getFirst().message()) + 1);
        assertThat(values).extracting(outgoing -> ((Accepted) outgoing.message()).instance()).startsWith(1L, 2L, 3L);
        assertThat(bench.view().counters().repeats()).isEqualTo(2);
    }

    /** So that a short question does not make it read for long. */
    @Test
    void f18AVoteThatIsReadBackCountsAsItsBatch() {
        for (long instance = 1; instance <= 1_000; instance++) {
            bench.accept(BALLOT, instance, Bytes.wrap(new byte[1_000]));
        }
        int votes = bench.give(AcceptorBench.client(3), new ResendRequest(1, Long.MAX_VALUE, false, false)).size();
        assertThat(votes).isBetween(100, 200)
                .isEqualTo(
                        bench.give(AcceptorBench.client(3), new ResendRequest(1, Long.MAX_VALUE, true, false)).size());
    }

    @Test
    void f18AResendRequestForOddRangesIsHarmless() {
        bench.accept(BALLOT, 5, VALUE);
        long[] edges = {Long.MIN_VALUE, -1, 0, 1, 4, 5, 6, Long.MAX_VALUE};
        int answers = 0;
        for (long first : edges) {
            for (long last : edges) {
                List<Message> said =
                        bench.give(AcceptorBench.client(3), new ResendRequest(first, last, true, false)).stream()
                                .map(Outgoing::message).filter(Accepted.class::isInstance).toList();
                assertThat(said).hasSize(first <= 5 && last >= 5 ? 1 : 0);
                answers += said.size();
            }
        }
        assertThat(answers).isEqualTo(18);
    }

    @Test
    void whatIsTrimmedIsAnsweredByTrimmedAndTheRestByWhatThereIs() {
        for (long instance = 1; instance <= 4; instance++) {
            bench.accept(BALLOT, instance, VALUE);
        }
        bench.give(AcceptorBench.learner(0), new TrimRequest(AcceptorBench.LOG, 2, List.of(), 0));
        for (int learner = 0; learner < 3; learner++) {
            bench.report(learner, 1, 3);
        }

        assertThat(bench.give(AcceptorBench.learner(2), new ResendRequest(1, 3, false, false)))
                .extracting(Outgoing::message)
                .containsExactly(new Trimmed(2), new Accepted(BALLOT, 3, VALUE.checksum(), null));
    }

    @Test
    void aTrimIsRefusedNamingWhatEachLearnerHasAndContinuesWithLaterReports() {
        for (long instance = 1; instance <= 9; instance++) {
            bench.accept(BALLOT, instance, VALUE);
        }
        bench.report(0, 1, 9);
        bench.report(1, 1, 9);
        assertThat(bench.give(AcceptorBench.learner(0), new TrimRequest(AcceptorBench.LOG, 6, List.of(), 0)))
                .extracting(Outgoing::message)
                .containsExactly(new TrimState(6, 0, List.of(), List.of(9L, 9L, 0L)));
        assertThat(bench.effects.writes()).isEmpty();

        bench.report(2, 1, 4);
        assertThat(bench.effects.writes()).containsExactly(new AcceptorWrite.TrimAdvanced(4));
        bench.report(2, 1, 8);
        assertThat(bench.view().trimPoint()).isEqualTo(6);
        assertThat(bench.view().storedInstances()).isEqualTo(3);
    }

    /**
     * S9: a learner that lost something reports less under the next generation, and an older report that comes later
     * changes nothing.
     */
    @Test
    void s9AReportThatIsOvertakenByOneOfTheNextGenerationDoesNotCount() {
        for (long instance = 1; instance <= 9; instance++) {
            bench.accept(BALLOT, instance, VALUE);
        }
        bench.report(1, 1, 9);
        bench.report(2, 1, 9);
        Sender damaged = AcceptorBench.learner(0);
        bench.report(damaged, new StorageId(1, 7), 2);
        bench.report(damaged, new StorageId(2, 8), 4);
        bench.report(damaged, new StorageId(1, 7), 9);
        assertThat(trim(new TrimRequest(AcceptorBench.LOG, 9, List.of(), 0)))
                .isEqualTo(new TrimState(9, 4, List.of(), List.of(4L, 9L, 9L)));

        Sender nextLife = new Sender(damaged.node(), damaged.incarnation() + 1);
        bench.report(nextLife, new StorageId(1, 9), 6);
        assertThat(bench.view().trimPoint()).as("generations are compared only within one incarnation").isEqualTo(6);
    }

    /** Returns an acceptor that has nine instances, and trims when two of three learners hold them. */
    private static AcceptorBench withMajorityTrims() {
        AcceptorBench filled = new AcceptorBench(AcceptorBench.SETTINGS.withTrimQuorum(2, 1));
        for (long instance = 1; instance <= 9; instance++) {
            filled.accept(BALLOT, instance, VALUE);
        }
        filled.give(AcceptorBench.learner(1), new TrimRequest(AcceptorBench.LOG, 9, List.of(), 0));
        return filled;
    }

    private static void reportFromMemory(AcceptorBench to, int learner, long held) {
        to.report(AcceptorBench.learner(learner), new StorageId(1, learner).inMemory(), held);
    }

    @Test
    void s9LearnersInMemoryAllowNoTrimBeyondTheDisks() {
        AcceptorBench mixed = withMajorityTrims();
        reportFromMemory(mixed, 1, 9);
        reportFromMemory(mixed, 2, 9);
        assertThat(mixed.view().trimPoint()).as("a learner that was not heard may have a disk").isZero();

        mixed.report(0, 1, 4);
        assertThat(mixed.view().trimPoint()).isEqualTo(4);
    }

    @Test
    void s9LearnersInMemoryFormTheTrimQuorumIfNoLearnerHasADisk() {
        AcceptorBench diskless = withMajorityTrims();
        reportFromMemory(diskless, 0, 2);
        reportFromMemory(diskless, 1, 9);
        reportFromMemory(diskless, 2, 7);

        assertThat(diskless.view().trimPoint()).isEqualTo(7);
    }

    /** S9: a learner that was silent for so long is not waited for; once it speaks, it is. */
    @Test
    void s9OnlyALearnerThatIsGoneIsLeftOutOfTheTrimQuorumAndOnlyUntilItSpeaks() {
        for (long instance = 1; instance <= 9; instance++) {
            bench.accept(BALLOT, instance, VALUE);
        }
        bench.report(0, 1, 9);
        bench.report(1, 1, 4);
        bench.report(2, 1, 9);
        long gone = 2 * AcceptorBench.SETTINGS.leaseNanos();
        TrimRequest request = new TrimRequest(AcceptorBench.LOG, 8, List.of(1), gone);
        assertThat(trim(request)).isEqualTo(new TrimState(8, 4, List.of(), List.of(9L, 4L, 9L)));
        bench.pass(gone - 1);
        assertThat(trim(request).trimPoint()).as("a nanosecond too soon").isEqualTo(4);
        bench.pass(1);
        assertThat(trim(request)).isEqualTo(new TrimState(8, 8, List.of(1), List.of(9L, 4L, 9L)));
        assertThat(bench.view().trimExcluded()).containsExactly(1);
        bench.report(1, 1, 5);
        assertThat(bench.view().trimExcluded()).isEmpty();
        assertThat(trim(new TrimRequest(AcceptorBench.LOG, 9, List.of(), 0)).trimPoint()).as("it is back").isEqualTo(8);
    }

    /** S9: without a learner that has it nothing is trimmed, and the lease is the shortest silence that counts. */
    @Test
    void s9WhenAllLearnersAreGoneNothingIsTrimmedAndTheLeaseIsTheLeast() {
        bench.accept(BALLOT, 1, VALUE);
        for (int learner = 0; learner < 3; learner++) {
            bench.report(learner, 1, learner == 0 ? 1 : 0);
        }
        TrimRequest request = new TrimRequest(AcceptorBench.LOG, 1, List.of(1, 2, 7), 1);
        bench.pass(AcceptorBench.SETTINGS.leaseNanos() - 1);
        assertThat(trim(request).excluded()).isEmpty();
        bench.pass(1);
        assertThat(trim(request)).isEqualTo(new TrimState(1, 1, List.of(1, 2), List.of(1L, 0L, 0L)));
    }

    /** S9: learners that are down or slow cannot fill an acceptor while one has the log and asks for trims. */
    @Test
    void s9AnAcceptorThatIsNearlyFullTrimsWhatTheSmallerQuorumHas() {
        AcceptorBench full = new AcceptorBench(AcceptorBench.SETTINGS.withStored(100, 1 << 20));
        for (long instance = 1; instance <= 75; instance++) {
            full.accept(BALLOT, instance, VALUE);
        }
        full.report(0, 1, 70);
        full.report(1, 1, 9);
        full.give(AcceptorBench.learner(0), new TrimRequest(AcceptorBench.LOG, 60, List.of(), 0));
        assertThat(full.pass(0)).isEmpty();
        assertThat(full.view().trimPoint()).as("not nearly full yet, and learner 2 has nothing").isZero();
        assertThat(full.view().used()).isEqualTo(0.75);

        full.accept(BALLOT, 76, VALUE);
        full.pass(0);
        assertThat(full.effects.writes()).as("until half is free").contains(new AcceptorWrite.TrimAdvanced(26));
        assertThat(full.view().leftOut()).as("one that has not reported is given a lease").containsExactly(1);
        full.pass(AcceptorBench.SETTINGS.leaseNanos());
        assertThat(full.view().leftOut()).containsExactly(1, 2);
        full.report(1, 1, 26);
        assertThat(full.view().leftOut()).containsExactly(2);
    }

    /** Learner 0 has a disk and all instances, and the others have reported that they hold nothing. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            # learners in memory, trim quorum, chosen trim-min, copies that a trim needs
            0, 2, 0, 2
            0, 3, 0, 2
            1, 2, 0, 1
            0, 1, 0, 1
            0, 2, 1, 1
            """)
    void s9ByDefaultThreeDisksKeepTwoCopiesOfWhatANearlyFullAcceptorTrims(int inMemory, int quorum, int min,
            int copies) {
        AcceptorBench full = new AcceptorBench(AcceptorBench.SETTINGS.withTrimQuorum(quorum, min));
        for (long instance = 1; instance <= 9; instance++) {
            full.accept(BALLOT, instance, VALUE);
        }
        full.report(0, 1, 9);
        full.report(1, 1, 0);
        if (inMemory == 1) {
            reportFromMemory(full, 2, 0);
        }
        full.give(AcceptorBench.learner(0), new TrimRequest(AcceptorBench.LOG, 8, List.of(), 0));
        full.acceptor.diskNearlyFull(true);
        full.pass(0);
        assertThat(full.view().trimPoint()).isEqualTo(copies == 1 ? 8 : 0);

        full.report(1, 1, 9);
        assertThat(full.view().trimPoint()).as("learner 2 is never waited for").isEqualTo(8);
    }

    /** S9: a disk that is nearly full is a store that is. */
    @Test
    void s9ADiskThatIsNearlyFullCountsToo() {
        for (long instance = 1; instance <= 9; instance++) {
            bench.accept(BALLOT, instance, VALUE);
        }
        bench.report(0, 1, 9);
        bench.give(AcceptorBench.learner(0), new TrimRequest(AcceptorBench.LOG, 8, List.of(), 0));
        bench.acceptor.diskNearlyFull(true);
        bench.pass(0);
        assertThat(bench.view().trimPoint()).isEqualTo(8);
    }

    private TrimState trim(TrimRequest request) {
        return bench.give(AcceptorBench.learner(0), request).stream().map(Outgoing::message)
                .filter(TrimState.class::isInstance).map(TrimState.class::cast).findFirst().orElseThrow();
    }

    @Test
    void aNewStorageIdVoidsTheOldReport() {
        bench.accept(BALLOT, 1, VALUE);
        for (int learner = 0; learner < 3; learner++) {
            bench.report(learner, 1, 9);
        }
        bench.report(1, 2, 3);
        assertThat(bench.view().held()).containsExactly(9L, 3L, 9L);
        bench.report(1, 2, 2);
        assertThat(bench.view().held()).as("an older report that was overtaken").containsExactly(9L, 3L, 9L);
    }

    @Test
    void aReportOfAFormerIncarnationCountsNoMoreOnceTheNewOneRegisters() {
        bench.report(1, 1, 9);
        bench.give(new Sender(AcceptorBench.LAYOUT.learner(1), 1_234),
                new RegisterLearner(LogId.UNKNOWN, 0, true, false));

        assertThat(bench.view().held()).containsExactly(0L, 0L, 0L);
    }

    @Test
    void reportsOfAnotherLogOrOfNobodyAreDropped() {
        bench.give(AcceptorBench.learner(1), new Report(new StorageId(1, 1), new LogId(2), 9, List.of()));
        bench.give(AcceptorBench.client(1), new Report(new StorageId(1, 1), AcceptorBench.LOG, 9, List.of()));
        bench.give(new Sender(NodeId.of(NodeType.LEARNER, 17), 3),
                new Report(new StorageId(1, 1), AcceptorBench.LOG, 9, List.of()));
        bench.give(AcceptorBench.client(1), new TrimRequest(AcceptorBench.LOG, 3, List.of(), 0));

        assertThat(bench.view().held()).containsExactly(0L, 0L, 0L);
        assertThat(bench.view().trimAsked()).isZero();
        assertThat(bench.view().counters().foreign()).isEqualTo(1);
        assertThat(bench.view().counters().misdirected()).isEqualTo(3);
    }

    @Test
    void beaconsGoToProposersLearnersAndClientsOncePerInterval() {
        register(AcceptorBench.client(40), true);
        register(AcceptorBench.learner(0), true);
        bench.give(AcceptorBench.proposerOf(BALLOT), new Heartbeat(AcceptorBench.LOG, BALLOT, 3));
        bench.pass(50_000_000);

        assertThat(bench.effects.now()).extracting(Outgoing::to).containsExactly(AcceptorBench.LAYOUT.proposer(0),
                AcceptorBench.LAYOUT.proposer(1), AcceptorBench.LAYOUT.learner(0), AcceptorBench.LAYOUT.learner(1),
                AcceptorBench.LAYOUT.learner(2), NodeId.client(40));
        assertThat(bench.effects.now().getFirst().message()).isEqualTo(new AcceptorBeacon(AcceptorBench.STORAGE,
                AcceptorBench.LOG, AcceptorBeacon.Status.VOTING, Ballot.NONE, BALLOT, 50_000, 0, 3, 0, 0, false));
        assertThat(bench.pass(49_999_999)).isEmpty();
        assertThat(bench.pass(1)).hasSize(6);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 13, 25, 38, 49})
    void beaconsFallInStepWithHeartbeats(long firstHeartbeatMillis) {
        bench.pass(firstHeartbeatMillis * 1_000_000);
        Heartbeat heartbeat = new Heartbeat(AcceptorBench.LOG, BALLOT, 0);
        for (int beat = 0; beat < 20; beat++) {
            bench.give(AcceptorBench.proposerOf(BALLOT), heartbeat);
            boolean answers = !bench.pass(0).isEmpty();
            boolean wakes = IntStream.range(0, 49).map(millis -> bench.pass(1_000_000).size()).sum() > 0;
            bench.nowNanos += 1_000_000;
            if (beat >= 10) {
                assertThat(answers).as("heartbeat %d is answered", beat).isTrue();
                assertThat(wakes).as("the timer fires after heartbeat %d", beat).isFalse();
            }
        }
    }

    @Test
    void heartbeatsPreparesAndAcceptsAllCountAsHearingTheLeader() {
        assertThat(bench.view().leaderSilentMicros()).isEqualTo(Long.MAX_VALUE);
        List<Message> leading =
                List.of(new Heartbeat(AcceptorBench.LOG, BALLOT, 0), new Prepare(BALLOT, 1, AcceptorBench.LOG),
                        new Accept(BALLOT, 1, VALUE));
        for (Message message : leading) {
            bench.nowNanos += 7_000_000;
            bench.give(AcceptorBench.proposerOf(BALLOT), message);
            assertThat(bench.view().leader()).isEqualTo(BALLOT);
            assertThat(bench.view().leaderSilentMicros()).isZero();
        }
    }

    @Test
    void oneThatWasPreemptedHereIsNoLeader() {
        Ballot higher = new Ballot(2, 1, 6);
        bench.prepare(higher, 1);
        bench.pass(0);
        bench.nowNanos += 1_000_000;
        bench.give(AcceptorBench.proposerOf(BALLOT), new Heartbeat(AcceptorBench.LOG, BALLOT, 12));
        bench.accept(BALLOT, 1, VALUE);

        assertThat(bench.view().leader()).isEqualTo(higher);
        assertThat(bench.view().leaderSilentMicros()).isEqualTo(1_000);
        assertThat(bench.view().watermark()).isEqualTo(12);
    }

    @Test
    void aPrepareForAnotherLogIsDropped() {
        assertThat(bench.give(AcceptorBench.proposerOf(BALLOT), new Prepare(BALLOT, 1, new LogId(2)))).isEmpty();
        assertThat(bench.view().counters().foreign()).isEqualTo(1);
        assertThat(bench.view().promised()).isEqualTo(Ballot.NONE);
    }
}
