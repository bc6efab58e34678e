package io.synod.learner.decision;

import static io.synod.learner.LearnerHarness.LOG;
import static io.synod.learner.LearnerHarness.MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.learner.Batches;
import io.synod.learner.LearnerHarness;
import io.synod.learner.output.LearnerNotice;
import io.synod.learner.output.LearnerStarted;
import io.synod.learner.output.LearnerStopped;
import io.synod.learner.setup.LearnerSettings;
import io.synod.learner.view.LearnerView;
import io.synod.protocol.Bytes;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.Quorums;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.DeregisterLearner;
import io.synod.protocol.message.Heartbeat;
import io.synod.protocol.message.LearnerRegistered;
import io.synod.protocol.message.Message;
import io.synod.protocol.message.RegisterLearner;
import io.synod.protocol.message.Trimmed;
import io.synod.role.Effects;
import io.synod.role.LinkState;
import io.synod.role.Links;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class AcceptorTrackerTests {

    private static final Bytes VALUE = Batches.of("x");

    private final LearnerHarness harness = new LearnerHarness(LearnerHarness.settings(3, 1)).start();

    private int source() {
        return harness.learner().view(harness.now).valueSource();
    }

    /** Time passes while acceptors send beacons and register the learner. */
    private void live(long nanos, Integer... acceptors) {
        for (long passed = 0; passed < nanos; passed += 50 * MILLIS) {
            harness.pass(50 * MILLIS);
            for (int acceptor : acceptors) {
                harness.beacon(acceptor, 0, 0);
            }
            answer(acceptors);
        }
    }

    private void answer(Integer... acceptors) {
        List<Effects.Outgoing> sent = List.copyOf(harness.sent);
        harness.sent.clear();
        for (Effects.Outgoing outgoing : sent) {
            if (outgoing.message() instanceof RegisterLearner register
                    && List.of(acceptors).contains(outgoing.to().id())) {
                harness.say(outgoing.to().id(), new LearnerRegistered(LOG, 0, 0, register.values()));
            }
        }
    }

    @Test
    void itRegistersAtAllAndAsksOneForBatches() {
        assertThat(harness.sent(RegisterLearner.class)).hasSize(3);
        assertThat(harness.sent(RegisterLearner.class)).filteredOn(RegisterLearner::values).hasSize(1);
        assertThat(harness.sentToAcceptor(source(), RegisterLearner.class))
                .containsExactly(new RegisterLearner(LogId.UNKNOWN, 0, true, false));
    }

    @Test
    void aRegistrationThatIsNotAnsweredIsRepeated() {
        harness.forget();
        harness.pass(120 * MILLIS);
        assertThat(harness.sentToAcceptor(0, RegisterLearner.class)).isNotEmpty();
    }

    @Test
    void theLeaseIsRenewedAfterAThirdOfIt() {
        answer(0, 1, 2);
        harness.forget();
        harness.pass(990 * MILLIS);
        assertThat(harness.sentToAcceptor(0, RegisterLearner.class)).isEmpty();
        harness.pass(20 * MILLIS);
        assertThat(harness.sentToAcceptor(0, RegisterLearner.class)).hasSize(1);
    }

    @Test
    void itRegistersAtOnceAtAnAcceptorThatHasRestarted() {
        answer(0, 1, 2);
        harness.forget();
        harness.from(harness.settings.layout().acceptor(1), 999, LearnerHarness.beaconOf(LOG, 0, 0));
        harness.round();
        assertThat(harness.sentToAcceptor(1, RegisterLearner.class)).hasSize(1);
        assertThat(harness.sent(RegisterLearner.class)).hasSize(1);
    }

    @Test
    void aSilentSourceIsReplacedByOneThatSpeaks() {
        live(1_000 * MILLIS, 0, 1, 2);
        int first = source();
        int second = (first + 1) % 3;
        int third = (first + 2) % 3;
        harness.forget();
        live(500 * MILLIS, third);
        assertThat(source()).isEqualTo(third);
        assertThat(harness.outputs(LearnerNotice.SourceChanged.class))
                .containsExactly(new LearnerNotice.SourceChanged(first, third, "is silent"));
        assertThat(second).isNotEqualTo(source());
    }

    @Test
    void aSourceThatSendsNoVotesWhileOthersDoIsReplaced() {
        live(1_000 * MILLIS, 0, 1, 2);
        int first = source();
        for (long instance = 1; instance <= 10; instance++) {
            harness.vote((first + 1) % 3, instance, 1, VALUE).vote((first + 2) % 3, instance, 1, VALUE);
            live(50 * MILLIS, 0, 1, 2);
        }
        assertThat(source()).isNotEqualTo(first);
    }

    @Test
    void aSourceWhoseBatchIsStillArrivingIsKeptButNotForEver() {
        harness.learner().useLinks(new ReceivingLinks());
        live(1_000 * MILLIS, 0, 1, 2);
        int first = source();
        for (long instance = 1; instance <= 25; instance++) {
            harness.vote((first + 1) % 3, instance, 1, VALUE).vote((first + 2) % 3, instance, 1, VALUE);
            live(100 * MILLIS, 0, 1, 2);
            if (instance == 19) {
                assertThat(source()).isEqualTo(first);
            }
        }
        assertThat(source()).isNotEqualTo(first);
    }

    /** On each of these links, a message is always arriving. */
    private static final class ReceivingLinks implements Links, LinkState {

        @Override
        public boolean areUsed() {
            return true;
        }

        @Override
        public LinkState to(NodeId peer) {
            return this;
        }

        @Override
        public long timeoutNanos() {
            return 0;
        }

        @Override
        public int batchBytes() {
            return Integer.MAX_VALUE;
        }

        @Override
        public int backlogBytes() {
            return Integer.MAX_VALUE;
        }

        @Override
        public long nanosFor(long bytes, long nowNanos) {
            return 0;
        }

        @Override
        public boolean carries(long sentNanos, long nowNanos) {
            return false;
        }

        @Override
        public boolean isStalled(long nowNanos) {
            return false;
        }

        @Override
        public boolean isReceiving(long nowNanos) {
            return true;
        }
    }

    @Test
    void whenAllAreSilentTheSourceStays() {
        live(1_000 * MILLIS, 0, 1, 2);
        int first = source();
        live(3_000 * MILLIS);
        assertThat(source()).isEqualTo(first);
    }

    @Test
    void itSaysDelWhenItLeaves() {
        Effects effects = new Effects();
        harness.learner().onStop(harness.now, effects);
        assertThat(effects.now()).extracting(Effects.Outgoing::message).hasSize(3)
                .allMatch(DeregisterLearner.class::isInstance);
    }

    @Test
    void beforeTheFirstDeliveryItJoinsTheLogThatItsNodeChooses() {
        LogId other = new LogId(12);
        harness.say(0, new LearnerRegistered(other, 0, 0, false));
        harness.say(1, registered(LOG)).say(2, registered(LOG)).join(LOG);
        assertThat(harness.learner().logId()).isEqualTo(LOG);
        harness.value(1, 1, 1, VALUE).vote(2, 1, 1, VALUE).round();
        assertThat(harness.deliveredInstances()).containsExactly(1L);
    }

    @Test
    void positionsOfAnotherLogCountOnlyOnceItJoinsThat() {
        LogId other = new LogId(12);
        harness.say(0, registered(LOG)).say(1, registered(LOG));
        harness.say(2, LearnerHarness.beaconOf(other, 50, 40)).say(2, new Trimmed(41)).round();
        assertThat(harness.learner().view(harness.now).known()).isZero();
        harness.from(harness.settings.layout().acceptor(1), 999, LearnerHarness.beaconOf(other, 45, 40));
        harness.join(other);
        assertThat(harness.learner().logId()).isEqualTo(other);
        assertThat(harness.learner().view(harness.now).known()).isEqualTo(50);
    }

    @Test
    void whatWasLearntOfAFormerLogIsForgottenWhenItJoinsAnother() {
        LogId former = new LogId(12);
        harness.say(0, new LearnerRegistered(former, 500, 900, false)).round();
        assertThat(harness.learner().logId()).isEqualTo(former);
        harness.from(harness.settings.layout().proposer(0), 7,
                new Heartbeat(LearnerHarness.LOG, LearnerHarness.ballot(1), 950)).round();
        harness.say(0, registered(LOG)).say(1, registered(LOG)).say(2, registered(LOG)).join(LOG);
        assertThat(harness.learner().logId()).isEqualTo(LOG);
        LearnerView view = harness.learner().view(harness.now);
        assertThat(view.known()).isZero();
        assertThat(view.acceptors()).allMatch(acceptor -> acceptor.trimPoint() == 0);
        harness.decide(1, VALUE).round();
        assertThat(harness.deliveredInstances()).containsExactly(1L);
    }

    @Test
    void anAcceptorOfAnotherLogSaysNothingOfThisOne() {
        harness.say(0, registered(LOG)).say(1, registered(LOG)).round();
        harness.say(2, new LearnerRegistered(new LogId(12), 500, 900, false)).round();
        assertThat(harness.learner().view(harness.now).known()).isZero();
        assertThat(harness.learner().view(harness.now).acceptors().get(2).trimPoint()).isZero();
    }

    @Test
    void theTrimPointOfAFormerLogIsForgottenWithIt() {
        LogId former = new LogId(12);
        AcceptorTracker tracker = new AcceptorTracker(harness.settings, former, new SplittableRandom(1));
        tracker.onTrimmedElsewhere(former, 900);
        tracker.onRegistered(0, new LearnerRegistered(LOG, 0, 0, false), 0, new Effects());
        tracker.onRegistered(1, new LearnerRegistered(LOG, 0, 0, false), 0, new Effects());
        tracker.joinLog(LOG);
        assertThat(tracker.logId()).isEqualTo(LOG);
        assertThat(tracker.trimmedElsewhere()).isZero();
    }

    @Test
    void insideAClientAFormerLogDoesNotSayWhereThisOneIs() {
        LearnerHarness client = LearnerHarness.ofClient().start();
        client.say(0, new LearnerRegistered(new LogId(12), 0, 900, false)).round();
        client.from(client.settings.layout().proposer(0), 7,
                new Heartbeat(LearnerHarness.LOG, LearnerHarness.ballot(1), 950)).round();
        client.say(1, new LearnerRegistered(LOG, 0, 4, false)).say(2, new LearnerRegistered(LOG, 0, 5, false)).round();
        client.join(LOG);
        assertThat(client.outputs(LearnerStarted.class)).containsExactly(new LearnerStarted(LOG, 6));
    }

    /** Its node may have followed a single acceptor that runs on a wrong store. */
    @Test
    void afterADeliveryItCountsVotesByItsOwnMembersWhateverLogItsNodeChooses() {
        harness.say(0, registered(LOG)).say(1, registered(LOG)).decide(1, VALUE).round();
        Memberships lone = Memberships.configured(new LogId(12),
                Membership.configured(Levels.OLDEST, new ClusterLayout(1, 1, 1, false), Quorums.majority(1), 1));
        harness.service(effects -> harness.learner().onMemberships(lone, harness.now, effects));
        harness.say(0, registered(LOG)).value(0, 2, 1, VALUE).round();
        assertThat(harness.deliveredInstances()).containsExactly(1L);
        harness.vote(1, 2, 1, VALUE).round();
        assertThat(harness.deliveredInstances()).containsExactly(1L, 2L);
    }

    @Test
    void afterADeliveryAnotherLogStopsIt() {
        harness.say(0, registered(LOG)).say(1, registered(LOG)).decide(1, VALUE).round();
        LogId other = new LogId(12);
        harness.from(harness.settings.layout().acceptor(0), 998, registered(other));
        harness.round();
        assertThat(harness.outputs(LearnerStopped.class)).isEmpty();
        harness.from(harness.settings.layout().acceptor(1), 999, registered(other));
        harness.round();
        assertThat(harness.outputs(LearnerStopped.class))
                .extracting(LearnerStopped::reason)
                .containsExactly(LearnerStopped.Reason.OTHER_LOG);
    }

    @Test
    void insideAClientItStartsAtTheHighestWatermarkOfAQuorumThatItIsRegisteredAt() {
        LearnerHarness client = LearnerHarness.ofClient().start();
        client.say(0, new LearnerRegistered(LOG, 0, 41, false)).round();
        assertThat(client.outputs(LearnerStarted.class)).isEmpty();
        client.decide(42, VALUE).round();
        client.say(1, new LearnerRegistered(LOG, 0, 40, false)).round();
        assertThat(client.outputs(LearnerStarted.class)).containsExactly(new LearnerStarted(LOG, 42));
    }

    private static Message registered(LogId log) {
        return new LearnerRegistered(log, 0, 0, false);
    }

    @Test
    void aClientInTheProcessOfAReplicaAsksThatReplica() {
        for (int replica = 0; replica < 3; replica++) {
            LearnerSettings settings =
                    LearnerSettings.ofClientAt(replica, new ClusterLayout(3, 3, 3, true), Quorums.majority(3))
                            .withTiming(1_000_000, 1_000_000_000);
            assertThat(new AcceptorTracker(settings, LogId.UNKNOWN, new SplittableRandom(1)).source())
                    .isEqualTo(replica);
        }
    }

    @Test
    void aReplicaReturnsToItsOwnAcceptorAfterAWhile() {
        LearnerHarness replica = new LearnerHarness(
                LearnerSettings.of(0, new ClusterLayout(3, 3, 3, true), Quorums.majority(3))).start().register(0);

        assertThat(sourceAfterHearing(replica, 1, 1, 2)).isEqualTo(1);
        assertThat(sourceAfterHearing(replica, 2, 0, 1, 2)).isEqualTo(1);
        assertThat(sourceAfterHearing(replica, 3, 1, 2)).isEqualTo(1);
        assertThat(sourceAfterHearing(replica, 1, 0, 1, 2)).isZero();
    }

    private static int sourceAfterHearing(LearnerHarness replica, int seconds, int... acceptors) {
        for (int beat = 0; beat < 20 * seconds; beat++) {
            for (int acceptor : acceptors) {
                replica.beacon(acceptor, 0, 0);
            }
            replica.pass(50 * LearnerHarness.MILLIS);
        }
        return replica.learner().view(replica.now).valueSource();
    }

    @Test
    void aReplicaThatIsNoMemberYetAsksOneThatIs() {
        LearnerSettings settings = LearnerSettings.of(3, new ClusterLayout(3, 3, 3, true), Quorums.majority(3));
        assertThat(new AcceptorTracker(settings, LogId.UNKNOWN, new SplittableRandom(1)).source()).isBetween(0, 2);
    }
}
