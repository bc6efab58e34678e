package io.synod.learner.decision;

import static io.synod.learner.LearnerHarness.MILLIS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.synod.learner.Batches;
import io.synod.learner.LearnerHarness;
import io.synod.learner.output.LearnerNotice;
import io.synod.learner.output.LearnerStopped;
import io.synod.learner.view.LearnerView;
import io.synod.protocol.Ballot;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.StorageId;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.protocol.message.Heartbeat;
import io.synod.protocol.message.LearnerRegistered;
import io.synod.protocol.message.Repropose;
import io.synod.protocol.message.ResendRequest;
import io.synod.protocol.message.Trimmed;
import io.synod.role.ScriptedLink;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RepairTests {

    private static final Bytes VALUE = Batches.of("x");
    private static final Bytes QUARTER_ANSWER = Batches.of("y".repeat(ResendRequest.LINK_ANSWER_BYTES / 4));

    private final LearnerHarness harness = LearnerHarness.registered();

    private void heartbeat(long watermark) {
        harness.from(
                harness.settings.layout().proposer(0), 55,
                new Heartbeat(LearnerHarness.LOG, LearnerHarness.ballot(1), watermark));
        harness.round();
    }

    @Test
    void f12TheLastOfABurstIsAskedForWithinMillisecondsOfTheNextHeartbeat() {
        harness.decide(1, VALUE).round();
        harness.pass(40 * MILLIS).forget();
        heartbeat(2);
        harness.pass(3 * MILLIS);
        assertThat(harness.sent(ResendRequest.class)).hasSize(3)
                .allMatch(request -> request.first() == 2 && request.last() == 2);
        assertThat(harness.sent(ResendRequest.class)).filteredOn(ResendRequest::values).hasSize(1);
        harness.decide(2, VALUE).round();
        assertThat(harness.deliveredInstances()).containsExactly(2L);
        assertThat(harness.outputs(LearnerNotice.GapRepaired.class)).hasSize(1);
        harness.forget();
        harness.pass(100 * MILLIS);
        assertThat(harness.sent(ResendRequest.class)).isEmpty();
    }

    @Test
    void aGapBelowALaterDecisionIsAskedFor() {
        harness.decide(1, VALUE).decide(4, VALUE).round();
        harness.pass(3 * MILLIS);
        assertThat(harness.sentToAcceptor(2, ResendRequest.class))
                .extracting(ResendRequest::first, ResendRequest::last)
                .containsExactly(tuple(2L, 3L));
    }

    @Test
    void aGapThatClosesByItselfInTimeIsNotAskedFor() {
        harness.decide(2, VALUE).round();
        harness.pass(MILLIS / 2);
        harness.decide(1, VALUE).round();
        harness.pass(100 * MILLIS);
        assertThat(harness.deliveredInstances()).containsExactly(1L, 2L);
        assertThat(harness.sent(ResendRequest.class)).isEmpty();
    }

    @Test
    void theRepairDelayFollowsHowLongGapsTakeToCloseByThemselves() {
        long before = harness.learner().view(harness.now).patienceMicros();
        for (long instance = 1; instance <= 400; instance += 2) {
            harness.decide(instance + 1, VALUE).round();
            harness.pass(9 * MILLIS / 10);
            harness.decide(instance, VALUE).round();
        }
        assertThat(harness.sent(ResendRequest.class)).isEmpty();
        assertThat(harness.learner().view(harness.now).patienceMicros()).isGreaterThan(before + 800);
    }

    @Test
    void theRepairDelayGrowsWhenRequestsProveNeedless() {
        // The stream is regular, and later than the learner's first repair delay.
        for (long instance = 1; instance <= 200; instance += 2) {
            harness.decide(instance + 1, VALUE).round();
            harness.pass(4 * MILLIS);
            boolean asked = !harness.sent(ResendRequest.class).isEmpty();
            harness.decide(instance, VALUE).round();
            if (asked) {
                harness.value(2, instance, 1, VALUE).round();
            }
            harness.forget();
        }
        harness.decide(202, VALUE).round();
        harness.pass(4 * MILLIS);
        assertThat(harness.sent(ResendRequest.class)).isEmpty();
    }

    @Test
    void gapsThatLossLeavesOpenForLongDoNotRaiseTheRepairDelay() {
        for (long instance = 1; instance <= 200; instance += 2) {
            harness.decide(instance + 1, VALUE).round();
            // Asked for in vain, and sent again by the leader in the end.
            harness.pass(60 * MILLIS);
            harness.decide(instance, VALUE).round();
        }
        assertThat(harness.learner().view(harness.now).patienceMicros()).isLessThan(3_000);
    }

    @Test
    void aMissingBatchIsAskedForFromOneAcceptorAndThenFromTheNext() {
        harness.vote(0, 1, 1, VALUE).vote(1, 1, 1, VALUE).round();
        harness.pass(2 * MILLIS);
        assertThat(harness.sent(ResendRequest.class)).containsExactly(new ResendRequest(1, 1, true, false));
        harness.pass(30 * MILLIS);
        for (int acceptor = 0; acceptor < 3; acceptor++) {
            assertThat(harness.sentToAcceptor(acceptor, ResendRequest.class)).isNotEmpty();
        }
        assertThat(harness.sent(ResendRequest.class)).allMatch(ResendRequest::values);
    }

    @Test
    void theWaitGrowsWhileNobodyAnswers() {
        heartbeat(1);
        harness.pass(1_000 * MILLIS);
        // Doubling from a millisecond to a tenth of a second: some ten requests in the second, to each acceptor.
        assertThat(harness.sentToAcceptor(0, ResendRequest.class)).hasSizeBetween(8, 20);
        harness.forget();
        harness.pass(1_000 * MILLIS);
        assertThat(harness.sentToAcceptor(0, ResendRequest.class)).hasSizeBetween(8, 12);
    }

    @Test
    void aLateLearnerAsksInBoundedRangesAndContinuesAtOnce() {
        heartbeat(5_000);
        long start = harness.now;
        long asked = 0;
        while (harness.learner().delivered() < 5_000) {
            harness.pass(MILLIS / 10);
            List<ResendRequest> requests = List.copyOf(harness.sentToAcceptor(1, ResendRequest.class));
            harness.forget();
            for (ResendRequest request : requests) {
                asked++;
                assertThat(request.last() - request.first()).isBetween(0L, 1_023L);
                for (long instance = request.first(); instance <= request.last(); instance++) {
                    harness.decide(instance, VALUE);
                }
                harness.round();
            }
            assertThat(harness.now - start).isLessThan(500 * MILLIS);
        }
        assertThat(asked).isLessThan(60);
        assertThat(harness.learner().view(harness.now).counters().droppedVotes()).isZero();
    }

    @Test
    void afterAFullAnswerTheRestIsAskedForAtOnceAndNotFromASourceThatLacksIt() {
        int source = withTwelveVotedByOthersThanTheSource();
        int other = (source + 1) % 3;
        harness.value(source, 13, 1, QUARTER_ANSWER).round();
        while (harness.sentToAcceptor(other, ResendRequest.class).isEmpty()) {
            assertThat(harness.pass(MILLIS).now).isLessThan(60_000 * MILLIS);
        }

        for (long first = 1; first <= 5; first += 4) {
            harness.forget();
            for (long instance = first; instance < first + 4; instance++) {
                assertThat(harness.sent(ResendRequest.class)).as("while the answer arrives").isEmpty();
                harness.value(other, instance, 1, QUARTER_ANSWER).round();
            }
            assertThat(harness.sent(ResendRequest.class)).containsExactly(new ResendRequest(first + 4, 12, true, false))
                    .isEqualTo(harness.sentToAcceptor(other, ResendRequest.class));
        }
    }

    @Test
    void theBatchesOfASourceThatLagsAreNotTakenForAnAnswer() {
        int source = withTwelveVotedByOthersThanTheSource();
        while (harness.sent(ResendRequest.class).isEmpty()) {
            assertThat(harness.pass(MILLIS).now).isLessThan(60_000 * MILLIS);
        }
        harness.forget();

        for (long instance = 1; instance <= 8; instance++) {
            harness.value(source, instance, 1, QUARTER_ANSWER).round();
        }
        assertThat(harness.sent(ResendRequest.class)).isEmpty();
    }

    /** Returns the source. */
    private int withTwelveVotedByOthersThanTheSource() {
        harness.learner().useLinks(ScriptedLink.links(unused -> new ScriptedLink()));
        int source = harness.learner().view(harness.now).valueSource();
        for (long instance = 1; instance <= 12; instance++) {
            harness.vote((source + 1) % 3, instance, 1, QUARTER_ANSWER);
            harness.vote((source + 2) % 3, instance, 1, QUARTER_ANSWER);
        }
        harness.forget();
        return source;
    }

    @Test
    void whenAllHaveVotedAndNoBallotHasAQuorumTheProposersAreAsked() {
        heartbeat(1);
        harness.value(0, 1, 1, VALUE).value(1, 1, 2, VALUE).value(2, 1, 3, VALUE).round();
        for (int i = 0; i < 5; i++) {
            harness.pass(10 * MILLIS);
            for (int acceptor = 0; acceptor < 3; acceptor++) {
                harness.beacon(acceptor, 1, 0);
            }
        }
        assertThat(harness.sent(Repropose.class)).isNotEmpty().allMatch(ask -> ask.first() == 1 && ask.last() == 1);
        harness.value(0, 1, 4, VALUE).value(1, 1, 4, VALUE).round();
        assertThat(harness.deliveredInstances()).containsExactly(1L);
    }

    /** Acceptor 0 was down while the instances were decided, and acceptor 2 is down now, as in a rolling restart. */
    @Test
    void aLongRunThatOnlyOneReachableAcceptorHasIsProposedAgainInGrowingRanges() {
        heartbeat(1_000);
        for (int millis = 0; millis < 2_000; millis += 5) {
            harness.beacon(0, 1_000, 0).beacon(1, 1_000, 0).pass(5 * MILLIS);
            List<ResendRequest> resends = harness.sentToAcceptor(1, ResendRequest.class);
            List<Repropose> reproposals = harness.sentTo(harness.settings.layout().proposer(0), Repropose.class);
            harness.forget();
            resends.forEach(ask -> LongStream.rangeClosed(ask.first(), ask.last())
                    .forEach(instance -> harness.value(1, instance, 1, VALUE)));
            reproposals.forEach(ask -> LongStream.rangeClosed(ask.first(), ask.last())
                    .forEach(instance -> harness.value(0, instance, 2, VALUE).vote(1, instance, 2, VALUE)));
            harness.round();
        }
        assertThat(harness.delivered()).isEqualTo(1_000);
    }

    @Test
    void anInstanceAboveTheWatermarkIsNotAskedToBeProposedAgain() {
        harness.vote(0, 1, 1, VALUE).vote(1, 1, 2, VALUE).vote(2, 1, 3, VALUE).decide(2, VALUE).round();
        harness.pass(300 * MILLIS);
        assertThat(harness.sent(ResendRequest.class)).isNotEmpty();
        assertThat(harness.sent(Repropose.class)).isEmpty();
    }

    @Test
    void s12TheLearnerStopsWhenNoQuorumCanShowTheNextInstance() {
        harness.decide(1, VALUE).round();
        harness.say(0, new Trimmed(10)).round();
        assertThat(harness.outputs(LearnerStopped.class)).isEmpty();
        harness.beacon(1, 12, 11).round();
        assertThat(harness.outputs(LearnerStopped.class))
                .extracting(LearnerStopped::reason, LearnerStopped::delivered)
                .containsExactly(tuple(LearnerStopped.Reason.BELOW_TRIM, 1L));
        assertThat(harness.learner().view(harness.now).state()).isEqualTo(LearnerView.State.BELOW_TRIM);
        harness.decide(2, VALUE).round();
        assertThat(harness.deliveredInstances()).containsExactly(1L);
    }

    /** L1: with catch-up there are others to turn to; the votes of an acceptor that comes back count nevertheless. */
    @Test
    void aLearnerThatCanTurnToOthersDoesNotWaitForAnAcceptorThatIsSilent() {
        LearnerHarness waiting =
                new LearnerHarness(LearnerHarness.settings(3, 2).withCatchUp(true)).start();
        waiting.say(0, new LearnerRegistered(LearnerHarness.LOG, 12, 12, false))
                .say(1, new LearnerRegistered(LearnerHarness.LOG, 0, 12, false)).round();
        for (int i = 0; i < 20; i++) {
            waiting.beacon(0, 12, 12).beacon(1, 12, 0).vote(1, 1, 1, VALUE).round().pass(500 * MILLIS);
        }
        assertThat(waiting.outputs(LearnerNotice.PeerNeeded.class)).extracting(LearnerNotice.PeerNeeded::next)
                .containsExactly(1L);
        waiting.say(2, new LearnerRegistered(LearnerHarness.LOG, 0, 12, false)).value(2, 1, 1, VALUE).round();
        assertThat(waiting.deliveredInstances()).containsExactly(1L);
    }

    @Test
    void aLearnerTurnsToAPeerIfOnlyASilentAcceptorHasTheDecidedBatch() {
        LearnerHarness waiting =
                withoutBatchOfAcceptorZero(new LearnerHarness(LearnerHarness.settings(3, 2).withCatchUp(true)), false);

        assertThat(waiting.outputs(LearnerNotice.PeerNeeded.class)).extracting(LearnerNotice.PeerNeeded::next)
                .containsExactly(1L);
    }

    @Test
    void aClientGivesUpIfOnlyASilentAcceptorHasTheDecidedBatch() {
        LearnerHarness waiting = withoutBatchOfAcceptorZero(LearnerHarness.ofClient(), false);

        assertThat(waiting.outputs(LearnerStopped.class)).extracting(LearnerStopped::reason)
                .containsExactly(LearnerStopped.Reason.BELOW_TRIM);
    }

    @Test
    void theDecidedBatchIsAwaitedIfItsAcceptorSpeaksOrNobodyElseCanSupplyIt() {
        for (LearnerHarness waiting : List.of(withoutBatchOfAcceptorZero(LearnerHarness.ofClient(), true),
                withoutBatchOfAcceptorZero(new LearnerHarness(LearnerHarness.settings(3, 1)), false))) {
            waiting.value(0, 1, 1, VALUE).round();

            assertThat(waiting.outputs(LearnerStopped.class)).isEmpty();
            assertThat(waiting.delivered()).isEqualTo(1);
        }
    }

    /** Acceptors 0 and 2 decide instance 1, whose batch does not arrive. Acceptors 1 and 2 then trim the instance. */
    private static LearnerHarness withoutBatchOfAcceptorZero(LearnerHarness waiting, boolean zeroSpeaks) {
        waiting.start().register(0);
        waiting.vote(0, 1, 1, VALUE).vote(2, 1, 1, VALUE).round();
        for (int i = 0; i < 200; i++) {
            if (zeroSpeaks) {
                waiting.beacon(0, 1, 0);
            }
            waiting.beacon(1, 1, 1).beacon(2, 1, 1).round().pass(50 * MILLIS);
        }
        return waiting;
    }

    @Test
    void anAcceptorThatLostItsStoreShowsNothing() {
        harness.from(
                harness.settings.layout().acceptor(0),
                999,
                new AcceptorBeacon(
                        new StorageId(2, 4),
                        LogId.UNKNOWN,
                        AcceptorBeacon.Status.OUT,
                        Ballot.NONE,
                        Ballot.NONE,
                        Long.MAX_VALUE,
                        0,
                        0,
                        0,
                        0,
                        false));
        harness.round();
        assertThat(harness.outputs(LearnerStopped.class)).isEmpty();
        harness.beacon(1, 9, 8).round();
        assertThat(harness.outputs(LearnerStopped.class)).hasSize(1);
    }

    @Test
    void votesThatCameBeforeATrimStillCount() {
        harness.vote(0, 1, 1, VALUE).round();
        harness.say(0, new Trimmed(1)).say(1, new Trimmed(1)).round();
        assertThat(harness.outputs(LearnerStopped.class)).isEmpty();
        harness.value(2, 1, 1, VALUE).round();
        assertThat(harness.deliveredInstances()).containsExactly(1L);
    }

    @Test
    void aDecidedInstanceWhoseBatchNobodyHasStopsTheLearner() {
        harness.vote(0, 1, 1, VALUE).vote(1, 1, 1, VALUE).round();
        harness.say(0, new Trimmed(1)).say(1, new Trimmed(1)).round();
        assertThat(harness.outputs(LearnerStopped.class)).isEmpty();
        harness.say(2, new Trimmed(1)).round();
        assertThat(harness.outputs(LearnerStopped.class)).hasSize(1);
    }

    @Test
    void bytesBeyondTheWindowsBoundAreNotKeptAndAskedForInTheirTurn() {
        Bytes large = Batches.of("y".repeat(600));
        LearnerHarness small = new LearnerHarness(LearnerHarness.settings(3, 1).withWindow(64, 1_000))
                .start()
                .register(0);
        small.decide(2, large).decide(3, large).round();
        assertThat(small.learner().view(small.now).windowBytes()).isLessThanOrEqualTo(1_000);
        small.decide(1, large).round();
        assertThat(small.deliveredInstances()).containsExactly(1L, 2L);
        small.pass(3 * MILLIS);
        assertThat(small.sent(ResendRequest.class)).contains(new ResendRequest(3, 3, true, false));
        small.decide(3, large).round();
        assertThat(small.deliveredInstances()).containsExactly(1L, 2L, 3L);
    }

    /** Otherwise each answer to a request would bring one instance, however many it has. */
    @Test
    void batchesFarAheadMakeRoomForTheBatchesOfAGap() {
        Bytes large = Batches.of("y".repeat(600));
        long room = 10L * large.length();
        LearnerHarness small = new LearnerHarness(LearnerHarness.settings(3, 1).withWindow(64, room))
                .start()
                .register(0);
        for (long instance = 21; instance <= 30; instance++) {
            small.decide(instance, large);
        }
        for (long instance = 1; instance <= 6; instance++) {
            small.decide(instance, large);
        }
        assertThat(small.learner().view(small.now).windowBytes()).isEqualTo(room);
        small.round();
        assertThat(small.learner().delivered()).isEqualTo(6);

        for (long instance = 7; instance <= 20; instance++) {
            small.decide(instance, large).round();
        }
        assertThat(small.learner().delivered()).as("the nearest of the batches ahead have stayed").isEqualTo(24);
        small.forget();
        small.pass(30 * MILLIS);
        assertThat(small.sent(ResendRequest.class)).contains(new ResendRequest(25, 30, true, false));
    }

    @Test
    void neitherTheNextBatchNorOneThatCanNeverFitDisplacesALaterOne() {
        Bytes large = Batches.of("y".repeat(600));
        Bytes tooLarge = Batches.of("z".repeat(2_000));
        LearnerHarness small = new LearnerHarness(LearnerHarness.settings(3, 1).withWindow(64, 1_000))
                .start()
                .register(0);
        small.decide(3, large).decide(2, tooLarge).decide(1, large).round();
        small.decide(2, tooLarge).round();

        assertThat(small.deliveredInstances()).containsExactly(1L, 2L, 3L);
    }

    @Test
    void whatLiesBeyondTheWindowIsDroppedAndAskedForLater() {
        LearnerHarness small = new LearnerHarness(LearnerHarness.settings(3, 1).withWindow(8, 1_000))
                .start()
                .register(0);
        for (long instance = 2; instance <= 20; instance++) {
            small.decide(instance, VALUE);
        }
        small.decide(1, VALUE).round();
        assertThat(small.learner().delivered()).isEqualTo(8);
        small.beacon(0, 20, 0).round();
        small.pass(3 * MILLIS);
        assertThat(small.sent(ResendRequest.class)).hasSize(3).allMatch(ask -> ask.first() == 9 && ask.last() == 16);
    }
}
