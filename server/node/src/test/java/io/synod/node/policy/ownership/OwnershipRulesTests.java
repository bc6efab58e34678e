package io.synod.node.policy.ownership;

import static io.synod.node.policy.ownership.OwnedLog.LEASE_MILLIS;
import static io.synod.node.policy.ownership.OwnedLog.appendOf;
import static io.synod.node.policy.ownership.OwnedLog.at;
import static io.synod.node.policy.ownership.OwnedLog.faultAt;
import static io.synod.protocol.LogPosition.NOWHERE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.learner.session.ConsumerState;
import io.synod.learner.session.OwnershipTable;
import io.synod.learner.state.LogState;
import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.AtomicAppend.Move;
import io.synod.protocol.stream.ConsumerCommand;
import io.synod.protocol.stream.ConsumerFault;
import io.synod.protocol.stream.Labels;
import io.synod.protocol.stream.PseudoConsumers;
import io.synod.protocol.stream.StreamLimits;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The rules W1 to W7 of {@code docs/protocol/consumers.md}, and the bounds of the table. */
class OwnershipRulesTests {

    private final OwnedLog log = new OwnedLog(Levels.OWNERSHIP);

    @Test
    void w1EpochsRiseThroughADeletionAndWhileTheLogsTimeGoesBack() {
        long first = log.claim("a");
        log.millis = 1;
        log.succeed(OperatorCalls.reset(NOWHERE));
        log.succeed(OwnerCalls.release("a", first, null));
        assertThat(log.state.consumers()).isEmpty();
        log.state = LogState.of(log.state.snapshot(OwnedLog.ID));

        assertThat(List.of(first, log.claim("b"))).containsExactly(101L, 103L);
    }

    @Test
    void w1AnAbsurdTimeLeavesRoomForFurtherEpochs() {
        log.millis = Long.MAX_VALUE / 2;
        assertThat(log.claim("a")).isEqualTo(PseudoConsumers.EPOCH_MAX / 2 + 1);
    }

    @Test
    void w1ADroppedEntryDoesNotGiveItsEpochsAgain() {
        long first = log.claim("a");
        log.succeed(OwnerCalls.release("a", first, null));
        log.millis = 200;
        for (int i = 0; i < 2 * StreamLimits.CONSUMERS_MAX; i++) {
            log.decide(new ConsumerCommand("other" + i, new ConsumerCommand.Reset()).toAppend(List.of()));
        }
        assertThat(log.seen().epoch()).isZero();
        log.millis = 1;
        log.state = LogState.of(log.state.snapshot(OwnedLog.ID));

        assertThat(log.claim("b")).isGreaterThan(first);
    }

    @Test
    void w2OnlyAMoveWithThePresentEpochSucceeds() {
        long former = log.claim("a");
        assertThat(log.move(at(1), former)).isTrue();
        log.pass(LEASE_MILLIS);
        long present = log.claim("b");

        assertThat(List.of(0L, former, present + 1)).noneMatch(epoch -> log.move(at(2), epoch));
        assertThat(log.move(at(2), present)).isTrue();
        log.succeed(OwnerCalls.release("b", present, null));
        assertThat(log.move(at(3), present)).isFalse();
        assertThat(log.move(at(3), 0)).isTrue();
    }

    @Test
    void w2AClaimBeginsWhereTheFormerOwnerHasMovedBeforeTheFence() {
        long former = log.claim("a");
        log.pass(LEASE_MILLIS);
        ConsumerCall claim = log.claimBy("b");
        log.decide(log.submitted(claim, false));
        AtomicAppend fence = log.submitted(claim, true);
        assertThat(log.move(at(2), former)).isTrue();

        assertThat(log.decide(fence)).isFalse();
        assertThat(log.decide(log.submitted(claim, true))).isTrue();
        assertThat(log.step(claim, true)).isEqualTo(new ConsumerCall.Done());
        assertThat(log.seen().position()).isEqualTo(at(2));
    }

    @Test
    void w2ALateFenceRevivesNoEpochThatWasGranted() {
        ConsumerCall slow = log.claimBy("a");
        log.decide(log.submitted(slow, false));
        AtomicAppend lateFence = log.submitted(slow, true);
        long granted = log.claim("a");
        log.succeed(OwnerCalls.release("a", granted, null));
        log.decide(lateFence);

        assertThat(log.move(at(1), granted)).isFalse();
        log.succeed(OwnerCalls.expire());
        assertThat(log.move(at(1), 0)).isTrue();
    }

    @Test
    void w2TheFenceComesOffForAReaderWithoutEpochsOnlyAfterTheLease() {
        long epoch = log.claim("a");
        log.succeed(OwnerCalls.expire());
        assertThat(log.move(at(1), 0)).isFalse();
        log.pass(LEASE_MILLIS);
        log.succeed(OwnerCalls.expire());

        assertThat(log.run(OwnerCalls.renew(epoch, null))).isEqualTo(Refusal.FENCED);
        assertThat(log.move(at(1), 0)).isTrue();
    }

    @Test
    void w2AFailedResultShowsThatAWriterWantsTheFenceOffButMakesNoOwnerYield() {
        long epoch = log.claim("a");
        AtomicAppend.Move move = new AtomicAppend.Move(log.seen().name(), NOWHERE, at(1));
        var owners = Objects.requireNonNull(log.state.sessions().streams()).ownerships();
        assertThat(owners.hasSeenFail(move)).isFalse();

        assertThat(log.decide(AtomicAppend.of(false,
                List.of(new AtomicAppend.Value(new Labels(List.of("results"), Map.of()), Bytes.EMPTY)), List.of(move),
                List.of()))).isFalse();

        assertThat(owners.hasSeenFail(move)).isTrue();
        assertThat(owners.hasRefused(move)).isFalse();
        assertThat(log.move(at(2), epoch)).isTrue();
        assertThat(owners.hasSeenFail(move)).isFalse();
    }

    @Test
    void w3AStandbyWritesNothingUntilTheLeaseEnds() {
        long epoch = log.claim("a");
        log.pass(LEASE_MILLIS - 1);
        assertThat(log.step(log.claimBy("b"), false)).isInstanceOf(ConsumerCall.Refuse.class);
        log.pass(0);
        assertThat(log.claim("b")).isGreaterThan(epoch);
    }

    @Test
    void w3ALateRenewalVoidsAClaimAndAnExpiryThatAreOnTheirWay() {
        long epoch = log.claim("a");
        log.pass(LEASE_MILLIS);
        List<AtomicAppend> late =
                List.of(log.submitted(log.claimBy("b"), false), log.submitted(OwnerCalls.expire(), false));
        log.succeed(OwnerCalls.renew(epoch, null));
        late.forEach(log::decide);

        assertThat(log.seen().isOwnedAt(epoch)).isTrue();
        assertThat(log.run(log.claimBy("b"))).isEqualTo(Refusal.OWNED);
    }

    @Test
    void w3ALearnerThatPausesBetweenItsClockAndItsSocketShortensNoLease() {
        long roundNanos = log.nowNanos;
        log.nowNanos += TimeUnit.MINUTES.toNanos(1);
        log.claim("a");
        log.leases.onRound(log.state.sessions().streams(), roundNanos);
        log.leases.onRound(log.state.sessions().streams(), roundNanos);
        log.pass(0);

        assertThat(log.run(log.claimBy("b"))).isEqualTo(Refusal.OWNED);
    }

    @Test
    void w3ARepeatedClaimGetsItsEpochAgainAndTheLeaseThatItAsksFor() {
        long epoch = log.claim("a");
        log.pass(LEASE_MILLIS);
        assertThat(log.claim("a")).isEqualTo(epoch);
        assertThat(log.run(log.claimBy("b"))).isEqualTo(Refusal.OWNED);

        log.succeed(OwnerCalls.claim("a", 3 * LEASE_MILLIS, -1));
        log.pass(2L * LEASE_MILLIS);
        assertThat(log.run(log.claimBy("b"))).isEqualTo(Refusal.OWNED);
    }

    @Test
    void aClaimYieldsToItsRepeat() {
        ConsumerCall first = log.claimBy("a");
        log.decide(log.submitted(first, false));
        log.decide(log.submitted(log.claimBy("a"), false));

        assertThat(log.step(first, true)).isInstanceOf(ConsumerCall.Refuse.class);
    }

    @Test
    void w4ReadsSeeTheHigherEpochBeforeItsFenceAndAfterADeletion() {
        long epoch = log.claim("a");
        OwnershipTable table = Objects.requireNonNull(log.state.sessions().streams()).ownerships();
        log.pass(LEASE_MILLIS);
        log.decide(log.submitted(log.claimBy("b"), false));
        assertThat(table.epochOf("c")).isEqualTo(epoch + 1);
        log.succeed(OperatorCalls.reset(NOWHERE));
        assertThat(table.epochOf("c")).isEqualTo(epoch + 2);
    }

    @Test
    void w5AResetEndsTheEpochAtOnceButNotTheLease() {
        long epoch = log.claim("a");
        log.move(at(2), epoch);
        log.succeed(OperatorCalls.reset(at(2)));

        assertThat(log.move(at(3), epoch)).isFalse();
        assertThat(log.run(OwnerCalls.renew(epoch, null))).isEqualTo(Refusal.FENCED);
        assertThat(log.run(log.claimBy("b"))).isEqualTo(Refusal.OWNED);
        log.succeed(OwnerCalls.release("a", epoch, faultAt(2)));
        log.claim("b");
        assertThat(log.seen().generation()).isEqualTo(epoch + 1);
        assertThat(log.seen().origin()).isEqualTo(at(2));
        assertThat(log.seen().failure()).isNull();
    }

    @Test
    void w5MovesWithoutAnEpochBeginOneGenerationAndATakeoverBeginsNone() {
        log.claim("a");
        long generation = log.seen().generation();
        log.pass(LEASE_MILLIS);
        long epoch = log.claim("b");
        log.succeed(OwnerCalls.release("b", 0, null));
        assertThat(log.seen().generation()).isEqualTo(generation);
        log.move(at(1), 0);
        log.move(at(2), 0);

        assertThat(log.seen().generation()).isEqualTo(epoch + 1);
        assertThat(log.seen().origin()).isEqualTo(at(2));
    }

    @Test
    void w5AMoveWithoutAnEpochResetsAnOwnedConsumerOnlyBackwards() {
        for (LogPosition target : List.of(at(1), NOWHERE)) {
            long epoch = log.claim("a");
            log.move(at(2), epoch);
            assertThat(List.of(new Move("c", at(2), at(3)), new Move("c", at(2), at(2)), new Move("c", at(3), target),
                    new Move("c", at(2), target, epoch - 1))).noneMatch(move -> log.decide(appendOf(move)));
            assertThat(log.seen().isOwnedAt(epoch)).isTrue();

            assertThat(log.move(target, 0)).isFalse();
            log.succeed(OwnerCalls.expire());
            assertThat(log.move(target, 0)).isTrue();
            assertThat(log.seen().generation()).isGreaterThan(epoch);
            assertThat(log.run(log.claimBy("b"))).isEqualTo(Refusal.OWNED);
        }
    }

    @Test
    void w5ClaimsWaitForTheNextAttemptOfAMoveBackwards() {
        long epoch = log.claim("a");
        log.move(at(2), epoch);
        log.pass(0);
        assertThat(log.move(at(1), 0)).isFalse();
        log.succeed(OwnerCalls.release("a", epoch, null));
        assertThat(log.run(log.claimBy("a"))).isEqualTo(Refusal.OWNED);
        assertThat(log.run(log.claimBy("b"))).isEqualTo(Refusal.OWNED);

        assertThat(log.move(at(1), 0)).isTrue();
        log.claim("b");
        assertThat(log.seen().origin()).isEqualTo(at(1));
    }

    @Test
    void w5ClaimsWaitOnlyASecondForAnAttemptThatNeverComes() {
        log.move(at(2), log.claim("a"));
        for (int round = 0; round < 2; round++) {
            log.pass(0);
            assertThat(log.move(at(1), 0)).isFalse();
            log.pass(800);
            log.succeed(OwnerCalls.release("a", 0, null));
            log.pass(100);
            assertThat(log.run(log.claimBy("a"))).isEqualTo(Refusal.OWNED);
            log.pass(0);
            log.claim("a");
        }
        assertThat(log.seen().position()).isEqualTo(at(2));
    }

    @Test
    void w5AClaimThatHoldsTheLeaseDoesNotWaitForAReset() {
        long epoch = log.claim("a");
        log.move(at(2), epoch);
        log.pass(0);
        assertThat(log.move(at(1), 0)).isFalse();

        assertThat(log.claim("a")).isGreaterThan(epoch);
    }

    @Test
    void w5AMoveBackwardsWhoseConditionFailsLeavesTheOwnerAlone() {
        long epoch = log.claim("a");
        log.move(at(2), epoch);

        assertThat(log.decide(new AtomicAppend(false, List.of(), List.of(new Move("c", at(2), at(1))),
                List.of(new AtomicAppend.Condition("forgotten", at(1)))))).isFalse();
        assertThat(log.seen().isOwnedAt(epoch)).isTrue();
    }

    @Test
    void w5AMoveBackwardsEndsAnEpochWhoseFenceHasNotCome() {
        log.move(at(2), log.claim("a"));
        log.pass(LEASE_MILLIS);
        log.decide(log.submitted(log.claimBy("b"), false));

        assertThat(log.move(at(1), 0)).isFalse();
        log.succeed(OwnerCalls.expire());
        assertThat(log.move(at(1), 0)).isTrue();
    }

    @Test
    void w6ASkipPassesOnlyTheValueAtWhichTheConsumerIsStuck() {
        long epoch = log.claim("a");
        long generation = log.seen().generation();
        log.succeed(OwnerCalls.renew(epoch, faultAt(2)));
        assertThat(log.run(OperatorCalls.skip(at(3)))).isEqualTo(Refusal.CONFLICT);
        log.succeed(OwnerCalls.renew(epoch, null));
        assertThat(log.run(OperatorCalls.skip(at(2)))).isEqualTo(Refusal.CONFLICT);
        log.succeed(OwnerCalls.release("a", epoch, faultAt(2)));
        log.succeed(OperatorCalls.skip(at(2)));
        log.succeed(OperatorCalls.skip(at(2)));

        assertThat(log.seen().position()).isEqualTo(new LogPosition(2, 1));
        assertThat(log.seen().epoch()).isEqualTo(epoch + 1);
        assertThat(log.seen().generation()).isEqualTo(generation);
        assertThat(log.seen().fault()).isNull();
    }

    @Test
    void w6ParkedValuesStayUntilTheyAreHandledSkippedOrReadAgain() {
        long epoch = log.claim("a");
        LongStream.rangeClosed(1, 4).forEach(instance -> log.succeed(OwnerCalls.park(epoch, faultAt(instance))));
        log.succeed(OperatorCalls.retry(at(2)));
        assertThat(log.seen().parked()).map(ConsumerState.Parked::isDue).containsExactly(false, true, false, false);
        List<AtomicAppend> late = List.of(log.submitted(OwnerCalls.unpark(epoch, at(1)), false),
                log.submitted(OwnerCalls.park(epoch, faultAt(5)), false));
        log.succeed(OwnerCalls.unpark(epoch, at(2)));
        log.succeed(OperatorCalls.skip(at(3)));
        log.succeed(OperatorCalls.reset(at(4)));
        late.forEach(log::decide);

        assertThat(log.seen().parked()).map(ConsumerState.Parked::fault).containsExactly(faultAt(1));
    }

    @Test
    void w7AFaultTakesNoTextOfSeveralLinesOrOfAnyLength() {
        for (String error : List.of("E\n at", "e".repeat(256))) {
            assertThatThrownBy(() -> new ConsumerFault(at(1), "s", error, false, 1))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void w9AStuckOwnerYieldsAtOnceToAMovePastItsValueAndKeepsItsGeneration() {
        long epoch = log.claim("a");
        log.move(at(1), epoch);
        log.succeed(OwnerCalls.renew(epoch, faultAt(2)));
        long generation = log.seen().generation();
        log.succeed(OperatorCalls.makeWay(new Move("c", at(1), at(2)), 0));
        assertThat(log.seen().isOwnedAt(epoch)).isTrue();

        log.succeed(OperatorCalls.makeWay(new Move("c", at(1), at(3)), 0));
        assertThat(log.move(at(2), epoch)).isFalse();
        assertThat(log.seen().generation()).isEqualTo(generation);
        assertThat(log.seen().position()).isEqualTo(at(1));
        log.succeed(OwnerCalls.release("a", epoch, null));
        log.pass(0);
        assertThat(log.run(log.claimBy("b"))).isEqualTo(Refusal.OWNED);
        assertThat(log.move(at(3), 0)).isTrue();
        log.claim("b");
    }

    @Test
    void w9AnOwnerThatIsIdleOrMovesInTimeDoesNotYield() {
        long epoch = log.claim("a");
        long graceNanos = TimeUnit.SECONDS.toNanos(3);
        Move pastAValue = new Move("c", NOWHERE, new LogPosition(2, 1));
        log.succeed(OperatorCalls.makeWay(new Move("c", NOWHERE, at(3)), graceNanos));
        log.succeed(OperatorCalls.makeWay(pastAValue, graceNanos - 1));
        AtomicAppend late = log.submitted(OperatorCalls.makeWay(pastAValue, graceNanos), false);
        log.move(at(2), epoch);
        log.decide(late);
        log.succeed(OperatorCalls.makeWay(pastAValue, graceNanos));

        assertThat(log.seen().isOwnedAt(epoch)).isTrue();
    }

    @Test
    void parkingIsBoundedForAConsumerAndForTheLog() {
        for (int full = 0; full < StreamLimits.PARKED_MAX / StreamLimits.PARKED_A_CONSUMER_MAX; full++) {
            log.consumer = "c" + full;
            long epoch = log.claim("a");
            for (int i = 1; i <= StreamLimits.PARKED_A_CONSUMER_MAX; i++) {
                log.decide(new ConsumerCommand(log.consumer, new ConsumerCommand.Park(epoch, faultAt(i)))
                        .toAppend(List.of()));
            }
            assertThat(log.run(OwnerCalls.park(epoch, faultAt(5_000)))).isEqualTo(Refusal.CONFLICT);
            log.succeed(OwnerCalls.park(epoch, faultAt(1)));
        }
        AtomicAppend deletion = log.submitted(OperatorCalls.reset(NOWHERE), false);
        log.state = LogState.of(log.state.snapshot(OwnedLog.ID));
        log.consumer = "last";
        ConsumerCall parking = OwnerCalls.park(log.claim("a"), faultAt(1));

        assertThat(log.run(parking)).isEqualTo(Refusal.CONFLICT);
        log.decide(deletion);
        log.succeed(parking);
    }

    @Test
    void aFullLogTakesClaimsOnlyOfTheConsumersThatItHas() {
        for (int i = 0; i < StreamLimits.CONSUMERS_MAX; i++) {
            log.decide(appendOf(new Move("c" + i, NOWHERE, at(1))));
        }
        assertThat(log.run(log.claimBy("a"))).isEqualTo(Refusal.TOO_MANY_CONSUMERS);
        assertThat(log.run(OperatorCalls.reset(at(1)))).isEqualTo(Refusal.TOO_MANY_CONSUMERS);
        log.consumer = "c0";
        assertThat(log.move(at(2), log.claim("a"))).isTrue();
    }
}
