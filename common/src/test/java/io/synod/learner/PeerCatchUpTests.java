package io.synod.learner;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.learner.setup.LearnerRecovery;
import io.synod.learner.setup.LearnerRules;
import io.synod.learner.setup.LearnerSettings;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a learner takes from another one. */
class PeerCatchUpTests {

    private static final LearnerSettings SETTINGS = LearnerHarness.settings(3, 1).withCatchUp(true);

    /** S7: whatever the checksum is that the peer's batch has, it must be the one that a quorum has voted for. */
    @Test
    void s7ABatchThatAcceptorsDidNotDecideIsRefused() {
        LearnerHarness harness =
                new LearnerHarness(SETTINGS, LearnerRecovery.empty(LearnerHarness.STORE), new LearnerRules()).start()
                        .register(0);
        Bytes decided = Batches.batch().genesis(10, 10, 1_000).open(5, 10).bytes();
        Bytes other = Batches.batch().genesis(10, 10, 1_000).open(6, 10).bytes();
        harness.vote(0, 1, 1, decided).vote(1, 1, 1, decided);
        harness.service(effects -> assertThat(
                harness.learner().learn(LearnerHarness.LOG, 1, List.of(other), harness.now, effects).accepted())
                .isFalse());
        assertThat(harness.deliveredInstances()).isEmpty();
        harness.service(effects -> assertThat(
                harness.learner().learn(LearnerHarness.LOG, 1, List.of(decided), harness.now, effects).accepted())
                .isTrue());
        assertThat(harness.deliveredInstances()).containsExactly(1L);
    }

    /** After a recovery, a learner that went back to nothing has a remnant before acceptors have named the log. */
    @Test
    void nothingIsTakenBeforeTheLogIsKnown() {
        LearnerHarness harness =
                new LearnerHarness(SETTINGS, LearnerRecovery.empty(LearnerHarness.STORE), new LearnerRules()).start();
        List<Bytes> batches = List.of(Batches.batch().genesis(10, 10, 1_000).bytes());

        harness.service(effects -> assertThat(
                harness.learner().learn(LogId.UNKNOWN, 1, batches, harness.now, effects).accepted()).isFalse());

        assertThat(harness.deliveredInstances()).isEmpty();
        harness.register(0).service(effects -> assertThat(
                harness.learner().learn(LearnerHarness.LOG, 1, batches, harness.now, effects).accepted()).isTrue());
        assertThat(harness.deliveredInstances()).containsExactly(1L);
    }
}
