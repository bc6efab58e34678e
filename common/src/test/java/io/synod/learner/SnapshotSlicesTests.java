package io.synod.learner;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.setup.LearnerSettings;
import io.synod.learner.state.LogState;
import io.synod.protocol.Bytes;
import io.synod.protocol.SessionId;
import io.synod.protocol.SessionLimits;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A snapshot of much state, which one round could not write without holding up the loop. */
class SnapshotSlicesTests {

    private static final int SLICE_BYTES = 1_000;
    private static final int KEYS = 300;
    private static final int SNAPSHOT_AT = 3;
    private static final SessionId SESSION = new SessionId(1, 1);

    private static List<Bytes> log() {
        Batches keys = Batches.batch();
        for (int number = 1; number <= KEYS; number++) {
            keys.keyed(SESSION, number, "key " + number, "value");
        }
        Batches sessions = Batches.batch();
        for (int nonce = 100; nonce < 200; nonce++) {
            sessions.open(nonce, 9);
        }
        return List.of(
                Batches.batch().genesis(new SessionLimits(1_000, 1_000, 1_000, 1_000)).open(7, 1_000).bytes(),
                keys.bytes(),
                sessions.values(SESSION, KEYS + 10, "early").bytes(),
                Batches.batch().keyed(SESSION, KEYS + 1, "key 1", "value").bytes());
    }

    @Test
    void aRoundWritesOneSliceAndDeliveryContinuesAfterTheLast() {
        LearnerHarness harness = new LearnerHarness(LearnerHarness.settings(3, 1).withStoring(
                new LearnerSettings.Storing(false, SNAPSHOT_AT, 1 << 20, SLICE_BYTES, 65_536, 32L << 20)))
                .start().register(0);
        List<Bytes> log = log();
        LogState expected = LogState.empty();
        for (int instance = 1; instance <= log.size(); instance++) {
            harness.decide(instance, log.get(instance - 1));
            if (instance <= SNAPSHOT_AT) {
                expected.apply(instance, log.get(instance - 1).checksum(), log.get(instance - 1));
            }
        }
        LearnerSnapshot whole = expected.snapshot(LearnerHarness.LOG);

        List<Integer> rounds = new ArrayList<>();
        while (harness.outputs(LearnerSnapshot.class).isEmpty()) {
            harness.round();
            rounds.add(harness.deliveredInstances().size());
            assertThat(rounds).hasSizeLessThan(whole.length());
        }
        assertThat(rounds).as("rounds that it took").hasSizeGreaterThan(whole.length() / SLICE_BYTES / 2);
        assertThat(rounds.subList(0, rounds.size() - 1)).containsOnly(SNAPSHOT_AT);
        assertThat(harness.outputs(LearnerSnapshot.class)).containsExactly(whole);
        assertThat(harness.deliveredInstances()).containsExactly(1L, 2L, 3L, 4L);
    }

    @Test
    void theNextRoundIsDueAtOnceUntilItIsComplete() {
        LearnerHarness harness = new LearnerHarness(LearnerHarness.settings(3, 1).withStoring(
                new LearnerSettings.Storing(false, 2, 1 << 20, SLICE_BYTES, 65_536, 32L << 20)))
                .start().register(0);
        harness.decide(1, log().get(0)).decide(2, log().get(1)).round();
        while (harness.outputs(LearnerSnapshot.class).isEmpty()) {
            assertThat(harness.learner().nextDeadlineNanos()).isLessThanOrEqualTo(harness.now);
            harness.round();
        }
        assertThat(harness.learner().nextDeadlineNanos()).isGreaterThan(harness.now);
    }
}
