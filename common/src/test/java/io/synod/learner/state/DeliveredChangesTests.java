package io.synod.learner.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.learner.LearnerHarness;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.setup.LearnerRecovery;
import io.synod.learner.setup.LearnerRules;
import io.synod.learner.setup.LearnerSettings;
import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.StorageId;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.membership.Continuation;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.RegisterLearner;
import io.synod.protocol.message.Report;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeliveredChangesTests {

    private static final int DISTANCE = 5;
    private static final LearnerSettings SETTINGS = LearnerHarness.settings(3, 1)
            .withStoring(new LearnerSettings.Storing(true, 4, 1 << 20, 2, 1 << 20, 1 << 20));
    private static final Membership FIRST = Membership
            .configured(Levels.OLDEST, SETTINGS.layout(), SETTINGS.quorums(), 1)
            .formed(List.of(new StorageId(1, 1), new StorageId(1, 2), new StorageId(1, 3)));
    private static final Memberships FORMED = Memberships.formed(FIRST, null);

    private static Membership membership(int number) {
        return new Membership(number, FIRST.level(), FIRST.replicas(), FIRST.quorums(), FIRST.trimQuorum(),
                FIRST.acceptors(), FIRST.proposers(), FIRST.learners());
    }

    private static Bytes change(int number) {
        return new LogEntry.Members(DISTANCE, membership(number)).toBatch();
    }

    private static LearnerHarness restarted(Bytes... log) {
        return new LearnerHarness(SETTINGS,
                new LearnerRecovery(LearnerHarness.STORE, FORMED.logId(), null, List.of(log), null, null),
                new LearnerRules()).start();
    }

    private static void tell(LearnerHarness harness, Memberships known) {
        harness.service(effects -> harness.learner().onMemberships(known, harness.now, effects));
    }

    /** When all processes are killed at once, acceptors may remember less than a learner has delivered. */
    @Test
    void m1AfterARestartALearnerKnowsTheMembersThatItDelivered() {
        LearnerHarness harness = restarted(Bytes.EMPTY, change(2), change(2), Bytes.EMPTY, Bytes.EMPTY, Bytes.EMPTY,
                change(3));
        tell(harness, FORMED);
        Memberships second = FORMED.decided(membership(2), DISTANCE, 2);
        assertThat(harness.adopted).isEqualTo(second.decided(membership(3), DISTANCE, 7));
    }

    @Test
    void whatItCannotAddToWhatIsKnownIsKeptUntilMoreIs() {
        LearnerHarness harness = restarted(Bytes.EMPTY, Bytes.EMPTY, Bytes.EMPTY, Bytes.EMPTY, Bytes.EMPTY, change(3));
        tell(harness, FORMED);
        assertThat(harness.adopted).isNull();
        Memberships second = FORMED.decided(membership(2), DISTANCE, 1);
        tell(harness, second);
        assertThat(harness.adopted).isEqualTo(second.decided(membership(3), DISTANCE, 6));
    }

    /** Whoever heard of instance 3 would take what stands before it for known, and could decide other members. */
    @Test
    void m3NobodyIsToldOfWhatFollowsAChangeBeforeItIsKnownHere() {
        LearnerHarness harness = restarted(Bytes.EMPTY, change(2), Bytes.EMPTY);
        assertThat(harness.sentToAcceptor(0, RegisterLearner.class).getLast().delivered()).isEqualTo(1);
        tell(harness, FORMED);
        harness.pass(LearnerHarness.MILLIS);
        assertThat(harness.learner().delivered()).isEqualTo(3);
        harness.register(3);
        assertThat(harness.pass(1_000 * LearnerHarness.MILLIS).sentToAcceptor(0, Report.class).getLast().held())
                .isEqualTo(3);
    }

    /** The acceptors of the former log are lost, and their members with them. */
    @Test
    void changesOfALogThatThisOneContinuesSayNothingOfItsMembers() {
        Continuation continuation = new Continuation(FORMED.logId(), 3);
        Memberships anew = Memberships.formed(FIRST, continuation);
        LearnerHarness harness = new LearnerHarness(SETTINGS, new LearnerRecovery(LearnerHarness.STORE, anew.logId(),
                null, List.of(Bytes.EMPTY, change(2), Bytes.EMPTY, change(2)), null, null), new LearnerRules()).start();
        tell(harness, anew);
        assertThat(harness.adopted).isEqualTo(anew.decided(membership(2), DISTANCE, 4));
    }

    /** Whoever begins from a snapshot in between would not find the change again. */
    @Test
    void noSnapshotIsTakenBetweenAChangeAndItsStart() {
        LearnerHarness harness = new LearnerHarness(SETTINGS).start().register(0);
        harness.decide(1, change(2)).round();
        for (long instance = 2; instance <= 8; instance++) {
            harness.decide(instance, Bytes.EMPTY).round();
            harness.service(_ -> harness.learner().stored(harness.learner().delivered()));
        }
        assertThat(harness.outputs(LearnerSnapshot.class)).extracting(LearnerSnapshot::instance).first()
                .isEqualTo(1L + DISTANCE);
    }
}
